/// @file etcd_looks.hpp
/// What a look at the members of the etcd operator's cluster tells (event `etcd_members`; docs/run-directory.md), and what it can miss.
#pragma once

#include <map>
#include <optional>

#include "harness/check/remediation.hpp"

namespace skidpad::check {

struct SeenMember {
  std::string name;
  std::string node;
  bool voter = false;
  bool healthy = false;
  std::optional<Duration> lost;  ///< when a fault took its machine or its disk
  bool leader = false;
  bool unlearned = false;  ///< it voted from its first moment on
  bool runs = false;       ///< it tells its version, as a learner does too
};
using SeenMembers = std::map<std::string, SeenMember>;  ///< by member ID

SeenMembers members_of(const history::Event& look);
std::size_t voter_count(const SeenMembers& members);
inline std::size_t quorum_of(std::size_t voters) { return voters / 2 + 1; }

/// Whether the operator tells that a recovery has come to this step, such as "Restore".
bool is_recovery_step(const history::Event& event, const std::string& step);

/// A look waits for whoever has just fallen silent, and then tells of several steps at once.
bool was_held_up(const history::Event& look, const std::vector<history::FaultInterval>& faults, history::Effects by, Duration within);

/// Two steps of an operator are a tenth of its beat apart; where we look more often we see who led when it was stopped or taken out.
bool steps_are_seen(const history::Timers& timers);

/// not_applicable where nobody watched members, and unknown where none ever answered.
ConductResult concluded_of_members(ConductResult result, bool watched, bool served, std::string good);

}  // namespace skidpad::check
