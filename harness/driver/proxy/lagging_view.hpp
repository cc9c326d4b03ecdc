/// @file lagging_view.hpp
/// Serves lists and watches as an API server does whose watch caches lag, each resource by itself.
/// Promise: every object comes from the real server. A list is old only if it accepts any resource version, and a watch never skips an
/// event without expiring. Limits: watches in CBOR do not lag.
#pragma once

#include <list>
#include <set>

#include "harness/driver/proxy/passing_call.hpp"

namespace skidpad::driver::proxy {

struct Lag {
  std::string resource;  ///< "statefulsets.apps"; "" for all but Leases
  std::string revision;  ///< that lists show; "" for the present
  bool is_on = false;    ///< watches stall; see LaggingView::end()
  // What has come of it.
  std::size_t reads = 0, old_lists = 0, events = 0;
  Instant last_event{};
  std::set<std::string> terminating;  ///< UIDs, on any watch: their deletion has begun meanwhile, and not ended
  std::size_t expired = 0;            ///< watches that have not been opened again
  std::string failure;                ///< why a list could not be old
};

class LaggingView {
 public:
  enum class Withheld {
    delivered,
    lost
  };

  explicit LaggingView(runtime::Runtime& runtime) : runtime_(runtime) {}
  /// Before the first call.
  Lag& add(std::string resource) { return lags_.emplace_back(Lag{.resource = std::move(resource)}); }
  void end(Lag& lag, Withheld events);

  Task<void> watch(const PassingCall& passing);
  /// False if the list is not old, and still has to be answered.
  Task<bool> list(const PassingCall& passing);

 private:
  class Watch;

  runtime::Runtime& runtime_;
  std::list<Lag> lags_;
  std::vector<Watch*> watches_;
};

}  // namespace skidpad::driver::proxy
