#include "controllers/control_plane_healer/quorum_decision.hpp"

#include <algorithm>

namespace skidpad::controllers::control_plane_healer {

runtime::Result<client::machines::QuorumReport> plan_quorum_repair(const client::machines::QuorumState& known,
                                                                   const std::vector<client::machines::Machine>& machines,
                                                                   const VoterAnswers& answers) {
  // A forced cluster keeps only committed entries, so the length of the log does not count. Changes of members do not raise the revision.
  const auto progress = [&answers](const std::string& machine) -> std::pair<client::Revision, std::uint64_t> {
    const auto answer = answers.find(machine);
    if (answer == answers.end()) return {0, 0};
    return {answer->second.status.header.revision, answer->second.status.raft_applied_index};
  };
  client::machines::QuorumReport plan{known.attempt, known.voters, known.revision, {}};
  std::pair<client::Revision, std::uint64_t> newest{known.revision, 0};
  for (const auto& [machine, answer] : answers) {
    if (answer.status.leader != client::MemberId{}) {
      return runtime::Error(runtime::ErrorCode::forbidden, "the member on " + machine + " knows a leader");
    }
    if (progress(machine) < newest) continue;
    newest = progress(machine);
    plan.voters = answer.voters;
  }
  plan.revision = newest.first;
  if (std::string reason = why_no_repair(plan.voters, machines); !reason.empty()) {
    return runtime::Error(runtime::ErrorCode::forbidden, std::move(reason));
  }
  for (const auto& machine : machines) {
    if (std::ranges::count(plan.voters, machine.spec.name) > 0) plan.survivors.push_back(machine.spec.name);
  }
  std::ranges::stable_sort(plan.survivors, std::greater(), progress);
  return plan;
}

}  // namespace skidpad::controllers::control_plane_healer
