// Whether etcd was restarted as a new cluster only when nothing else could help, and from the best data that was left.
#include "harness/history/etcd_events.hpp"
#include "harness/suites/control_plane_healing/judges.hpp"
#include "harness/suites/control_plane_healing/quorum_events.hpp"

namespace skidpad::suites::control_plane_healing {
namespace {

/// Describes two leaders of which one does not list the other as a voter; "" if there are none. Two leaders alone prove nothing: within one
/// cluster, a deposed leader may take a moment to notice.
std::string rival_leaders(const EtcdLeaders& leaders) {
  for (const auto& [one, voters] : leaders.voters) {
    for (const auto& other : leaders.voters) {
      if (other.first != one && std::ranges::count(voters, other.first) == 0) {
        return one + " and " + other.first + " led different etcd clusters";
      }
    }
  }
  return "";
}

Findings judge_repair_safety(const Observed& run) {
  Findings found;
  if (run.last<EtcdLeaders>() == nullptr) return found.left_out();
  LastingConditions rivals(found, "two_clusters", run.look);
  std::vector<std::string> voters;
  std::size_t repairs = 0;
  for (const Seen& event : run.events) {
    if (const auto* const leaders = event.as<EtcdLeaders>()) {
      rivals.keep("etcd", event.time, rival_leaders(*leaders));
      if (leaders->voters.size() == 1) voters = leaders->voters.begin()->second;
    } else if (const auto* const began = event.as<QuorumRepairBegan>()) {
      if (voters.empty()) break;
      ++repairs;
      std::vector<std::string> left = voters;
      std::erase_if(left, [began](const std::string& voter) { return std::ranges::count(began->machines, voter) == 0; });
      if (left.size() * 2 > voters.size()) {
        found.at({"needless", "etcd"}, event.time, "a repair began although the machines of a quorum existed: " + listed(left));
      }
    } else if (const auto* const member = event.as<RepairedMember>()) {
      if (member->forced) {
        found.at({"still_forced", member->subject}, event.time,
                 member->subject + " kept --force-new-cluster: its next restart would split the cluster");
      }
      if (!member->compacted) {
        found.at({"not_compacted", member->subject}, event.time,
                 "the repaired etcd was not compacted: watchers would not notice lost writes");
      }
    }
  }
  rivals.end(run.end);
  if (voters.empty()) return found.cannot_tell("etcd's voters were not seen in time");
  if (run.all<RepairedMember>().size() < repairs) return found.cannot_tell("a repaired member was not seen serving");
  return found.held_if(run.has_ended, repairs == 0 ? "no repair, and one cluster throughout"
                                                   : counted(repairs, "repair") + " of a destroyed quorum, and one cluster throughout");
}

void compare_with_what_was_left(const QuorumRepairBegan& began, const history::EtcdRecovery& recovery, Findings& found) {
  const std::string kept = "the repair kept revision " + std::to_string(recovery.restored_revision) + ", but ";
  if (recovery.restored_revision < began.snapshot_revision) {
    found.at({"behind_snapshot", "etcd"}, recovery.time, kept + "a snapshot had " + std::to_string(began.snapshot_revision));
  }
  for (const auto& [machine, revision] : began.revisions) {
    const std::string had = machine + " had " + std::to_string(revision);
    if (recovery.raised_to <= revision) {
      found.at({"revision_back", machine}, recovery.time,
               "etcd went on from revision " + std::to_string(recovery.raised_to) + ", but " + had);
    }
    if (recovery.restored_revision < revision && std::ranges::count(began.machines, machine) > 0) {
      found.at({"behind_survivor", machine}, recovery.time, kept + had);
    }
  }
}

Findings judge_repaired_data(const Observed& run) {
  Findings found;
  const QuorumRepairBegan* open = nullptr;
  std::vector<std::string> repairs;
  for (const Seen& event : run.events) {
    if (const auto* const began = event.as<QuorumRepairBegan>()) open = began;
    const auto* const recovery = event.as<history::EtcdRecovery>();
    if (open == nullptr || recovery == nullptr || recovery->store != "api") continue;
    if (open->revisions.empty()) return found.cannot_tell("no member's revision was seen before the repair");
    compare_with_what_was_left(*std::exchange(open, nullptr), *recovery, found);
    repairs.push_back("revision " + std::to_string(recovery->restored_revision) + " from " +
                      (recovery->from_backup ? "a snapshot" : recovery->member));
  }
  if (open != nullptr) return found.cannot_tell("a repair did not finish");
  return repairs.empty() ? found.left_out() : found.held_if(run.has_ended, "kept " + listed(repairs));
}

}  // namespace

const GuaranteeType guarantee::quorum_repair_safe{
    .name = "quorum_repair_safe",
    .claim = "etcd was restarted as a new cluster only after its quorum was destroyed, and there were never two",
    .when = "the control-plane healer has `repair_quorum`",
    .details =
        "The repaired member must be compacted, and lose `--force-new-cluster`. Reads `etcd_leaders`, `quorum_repair_began` and "
        "`repaired_member`.",
    .requestable = true,
    .judge = judge_repair_safety};

const GuaranteeType guarantee::quorum_repair_keeps_newest{
    .name = "quorum_repair_keeps_newest",
    .claim = "A quorum repair kept the newest data that was left, and revisions did not go back",
    .when = "a quorum was repaired",
    .details =
        "Compares `etcd_recovery` with `quorum_repair_began`. Add `only_writes_since_snapshot_lost` to check the kept revision against "
        "what clients read.",
    .requestable = true,
    .extent = Extent::outcome,
    .judge = judge_repaired_data,
    .traits = about_the_end};

}  // namespace skidpad::suites::control_plane_healing
