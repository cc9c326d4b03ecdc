/// @file outage_watch.hpp
/// Recreates this host's members of etcd and the control plane while the API, and therefore the controller, is down.
/// Agents act one at a time without a lock: an agent first shows a claim in its reports, and then asks the others. If two claim at once, at
/// least one sees the other's claim, withdraws, and tries again after a random pause.
/// Limit: two hosts that each reach a majority, but not one another, can both recreate a member that is down anyway.
#pragma once

#include "controllers/health_agent/assignment_follower.hpp"
#include "controllers/health_agent/audit_log.hpp"

namespace skidpad::controllers::health_agent {

class OutageWatch {
 public:
  OutageWatch(Runtime& runtime, const Settings& settings, const AssignmentFollower& follower, CheckSet& checks, Recreator& recreator,
              AuditLog& audit);
  Task<void> run();
  /// Call when a finding has changed.
  void wake() { woken_.set(); }
  /// All that this agent knows, without a sequence number.
  AgentReport own_report() const;

 private:
  bool needs_attention(const AssignedCheck& check, const AssignedTarget& target) const;
  /// @param target  a copy, which is updated to the instance that really runs
  Task<void> attend(const AssignedCheck& check, AssignedTarget target);
  Task<void> follow_replacement(const AssignedCheck& check, const AssignedTarget& target);
  Task<void> try_recreate(const AssignedCheck& check, const AssignedTarget& target);
  Task<Poll> ask_agents();
  bool is_candidate(const AssignedCheck& check, const AssignedTarget& target) const;
  bool is_initializing(const AssignedCheck& check, const std::string& member) const;
  /// Whether a member was recreated here, by the controller's or the agents' decision, and the new one is still initializing.
  bool is_replacing(const AssignedCheck& check) const;

  Runtime& runtime_;
  const Settings& settings_;
  const AssignmentFollower& follower_;
  CheckSet& checks_;
  Recreator& recreator_;
  AuditLog& audit_;
  std::string claim_;  ///< a check's key, or ""
  std::map<std::string, std::string_view> held_;  ///< by check: the reason that was logged last
  std::map<std::string, Instant> spared_until_;  ///< by check
  runtime::Event woken_;
};

}  // namespace skidpad::controllers::health_agent
