/// @file status.hpp
/// The status of a HealthCheck: what users read, and everything that a new leader cannot observe in the cluster.
#pragma once

#include <map>
#include <vector>

#include "controllers/common/health/rules.hpp"
#include "controllers/health_checker/settings.hpp"

namespace skidpad::controllers::health_checker {

using health::Vote;

/// A status with this many members still fits into one etcd object.
inline constexpr std::size_t members_max = 2000;

enum class State {
  initializing,
  reinitializing,
  healthy,
  unhealthy
};
std::string_view to_text(State state);

struct Member {
  std::string uid;
  std::string node;
  std::string instance;
  State state = State::initializing;
  WallTime since{};
  std::map<std::string, Vote> reporters;
  std::optional<WallTime> unsettled_since;  ///< the last change of the votes, unless all are up or all are down
  std::string recovery;
  std::string symptom;  ///< what a reporter saw, while it is unhealthy; not read back
  bool operator==(const Member&) const = default;
};

enum class Method {
  restart,
  delete_pod
};

struct Replacement {
  /// `withdrawn`: the order was taken back, but the agent may have read it just before.
  enum class Step {
    removing,
    withdrawn,
    creating
  };
  std::int64_t number = 0;
  std::string member;  ///< from `creating` on, this and the UID are the successor's
  std::string uid;
  std::string node;
  std::string instance;  ///< the instance to kill
  Method method = Method::restart;
  Step step = Step::removing;
  WallTime since{};
  bool operator==(const Replacement&) const = default;
};

/// The reason and message of a condition or an Event.
struct Remark {
  std::string reason;
  std::string message;
  bool operator==(const Remark&) const = default;
};

/// Saved together with its step, so that a crash cannot lose the Event.
struct AuditLine {
  std::int64_t replacement = 0;
  Remark remark;
  WallTime time{};
  bool operator==(const AuditLine&) const = default;
};

/// Each created member is healthy, unhealthy or incomplete, or else bad. An unhealthy one can be bad too.
struct Counters {
  std::int64_t requested = 0;
  std::int64_t created = 0;
  std::int64_t healthy = 0;
  std::int64_t unhealthy = 0;
  std::int64_t bad = 0;         ///< its container does not run, or its host is lost
  std::int64_t incomplete = 0;  ///< initializing or reinitializing
  std::int64_t quorum = 0;
};

struct Status {
  std::string probe;  ///< identifies the probe settings that the members' states refer to
  std::map<std::string, Member> members;
  std::optional<Replacement> replacement;
  std::int64_t replacements = 0;
  std::int64_t storm_count = 0;  ///< replacements without a long pause between them
  WallTime last_replacement{};
  std::vector<AuditLine> audit;  ///< the latest

  // These are worked out anew each time, and not read back.
  Counters counters;
  std::optional<Remark> refusal;
  std::optional<Remark> hold;                ///< why no unhealthy member is being replaced
  std::string disagreement;                  ///< between reporters, if it lasts
  std::map<std::string, std::string> hosts;  ///< the states of the members' hosts that are not active
};

/// Parses what it can from any object. Times are capped at `now`: an earlier leader's clock must not prolong a wait.
Status status_of(const Json& check, WallTime now);
/// @param check  as it is stored, for its generation and the times of its conditions
Json to_json(const Status& status, const Json& check, WallTime now);

}  // namespace skidpad::controllers::health_checker
