/// @file outage_decision.hpp
/// Whether a host may recreate one of its containers while the API is down. Pure; uses the controller's rules.
#pragma once

#include "controllers/health_agent/settings.hpp"

namespace skidpad::controllers::health_agent {

/// What the agents have just answered.
struct Poll {
  std::size_t asked_count = 0;                 ///< including this host
  std::map<std::string, AgentReport> answers;  ///< by host, including this one
};

/// The counters of an audit line.
struct Census {
  std::int64_t requested = 0;
  std::int64_t created = 0;
  std::int64_t healthy = 0;
  std::int64_t unhealthy = 0;
  std::int64_t bad = 0;  ///< on a host that does not answer
  std::int64_t incomplete = 0;
};
Census take_census(const AssignedCheck& check, const Poll& poll);

/// These two conditions also make healthy members fail their checks, so a member needs time to recover once they are over.
inline constexpr std::string_view cut_off = "too few agents answer";
inline constexpr std::string_view below_quorum = "too few members are healthy";

/// Why the host must leave the target alone; "" if it may recreate it. The check must have an outage rule.
std::string_view reason_to_hold(const AssignedCheck& check, const AssignedTarget& target, const Poll& poll);

}  // namespace skidpad::controllers::health_agent
