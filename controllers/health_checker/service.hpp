/// @file service.hpp
/// The input for decisions. A service is the set of members of one HealthCheck.
#pragma once

#include "controllers/health_checker/status.hpp"

namespace skidpad::controllers::health_checker {

/// The time of a decision. It remembers the next deadline that it was asked about, which is when to decide again.
class Moment {
 public:
  explicit Moment(WallTime now) : now_(now) {}
  WallTime now() const { return now_; }
  bool has_reached(WallTime deadline) {
    if (deadline > now_) next_ = std::min(next_.value_or(deadline), deadline);
    return deadline <= now_;
  }
  std::optional<WallTime> next_deadline() const { return next_; }

 private:
  WallTime now_;
  std::optional<WallTime> next_;
};

enum class HostState {
  active,
  reconnecting,
  disconnected
};

struct Host {
  std::string address;
  HostState state = HostState::active;
  bool reports = false;  ///< its agent's last valid report is recent
  bool skipped = false;
  bool cordoned = false;
  bool ready = false;
  bool operator==(const Host&) const = default;
};
using Hosts = std::map<std::string, Host>;

struct Opinion {
  Vote vote = Vote::init;
  bool failing = false;  ///< its latest check failed
};

/// A container, or a host's service, as the API and the agents show it now.
struct Subject {
  std::string uid;
  std::string node;
  std::string address;
  std::string container;
  std::string instance;  ///< "" before its first start
  bool running = false;
  bool ready = false;    ///< whether its pod is Ready
  bool restarts = true;  ///< it is started again in place when it ends
  bool movable = false;  ///< a controller makes a new pod as soon as this one is being deleted
  bool host_network = false;
  std::string recovery;                     ///< why it must be left alone
  std::string symptom;                      ///< why an agent finds it down
  std::string order_error;                  ///< why its agent could not kill it
  std::map<std::string, Opinion> opinions;  ///< about this instance, by host
};

struct Service {
  std::string name;
  health::Spec spec;
  std::int64_t scale = 0;
  std::map<std::string, Subject> subjects;
  bool is_control_plane = false;
  bool agents_busy = false;  ///< the agents are still in a replacement that they began while the API was down
  Status status;
};

}  // namespace skidpad::controllers::health_checker
