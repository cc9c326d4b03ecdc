/// @file lagging_view.hpp
/// Serves lists and watches like an API server whose watch caches lag, separately for each resource.
/// Promise: every object comes from the real server. A list is stale only if the request accepts any resource version, and a watch never
/// skips an event without expiring.
/// Limits: watches in CBOR do not lag.
#pragma once

#include <list>
#include <set>

#include "harness/driver/proxy/passing_call.hpp"

namespace skidpad::driver::proxy {

struct Lag {
  std::string resource;  ///< "statefulsets.apps"; "" for all but Leases
  std::string revision;  ///< the revision that lists show; "" for the current one
  bool is_on = false;    ///< watches stall; see LaggingView::end()
  // The effects of the lag so far.
  std::size_t reads = 0, old_lists = 0, events = 0;
  Instant last_event{};
  std::set<std::string> terminating;  ///< UIDs, from any watch, whose deletion began during the lag and has not finished
  std::size_t expired = 0;            ///< expired watches that have not been reopened
  std::string failure;                ///< why a stale list could not be served
};

class LaggingView {
 public:
  enum class Withheld {
    delivered,
    lost
  };

  explicit LaggingView(runtime::Runtime& runtime) : runtime_(runtime) {}
  /// Call before the first request.
  Lag& add(std::string resource) { return lags_.emplace_back(Lag{.resource = std::move(resource)}); }
  void end(Lag& lag, Withheld events);

  Task<void> watch(const PassingCall& passing);
  /// False if no stale list was served, so the call still needs an answer.
  Task<bool> list(const PassingCall& passing);

 private:
  class Watch;

  runtime::Runtime& runtime_;
  std::list<Lag> lags_;
  std::vector<Watch*> watches_;
};

}  // namespace skidpad::driver::proxy
