// Compares the status that the operator reports with its cluster as seen from outside.
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

/// If all data and all backups are gone, waiting is pointless, and the operator has to report that.
void judge_hope(const Observed& run, const ClusterStatus& status, Findings& found) {
  std::set<std::string> with_data;  ///< nodes of voters
  std::optional<Duration> hopeless_since;
  bool has_backup = false;
  for (const Seen& event : run.events) {
    if (const auto* const backups = event.as<Backups>()) has_backup = has_backup || !backups->whole().empty();
    if (const auto* const look = event.as<EtcdMembers>(); look != nullptr && look->serves) {
      with_data.clear();
      hopeless_since.reset();
      for (const Member& member : look->members) {
        if (member.voter) with_data.insert(member.node);
      }
    }
    const Premise* const loss = event.premise(history::data_lost);
    if (loss != nullptr && std::erase_if(with_data, [loss](const std::string& node) { return loss->is_on(node); }) > 0 &&
        with_data.empty() && !has_backup) {
      hopeless_since = event.time;
    }
  }
  Duration grace{};
  (void)runtime::parse_go_duration(status.grace, grace);
  if (hopeless_since && status.phase != "Failed") {
    found.lasted({"false_hope", "etcd"}, {*hopeless_since, run.end}, grace + run.look,
                 "all data was lost and there was no backup, but the status was " + status.phase);
  }
}

std::string overstatement(const ClusterStatus& status, const EtcdMembers& look) {
  if (look.alarm && !status.degraded) return "etcd reported that its members' data differs, and the operator did not";
  if ((status.available || status.phase == "Running") && !look.serves) return "the status was available, but no member responded";
  if (look.serves && status.ready > look.serving_count()) {
    return std::to_string(status.ready) + " members were reported as ready, but " + std::to_string(look.serving_count()) + " answered";
  }
  return "";
}

Findings judge_truthful(const Observed& run) {
  Findings found;
  LastingConditions claims(found, "overstated", run.look);
  const ClusterStatus* status = nullptr;
  const EtcdMembers* look = nullptr;
  std::size_t count = 0;
  for (const Seen& event : run.events) {
    if (const auto* const said = event.as<ClusterStatus>()) {
      ++count;
      status = said;
      // Both numbers are reported in one write, so no delay can explain this. Learners count for neither.
      if (said->available && said->ready > said->voters) {
        found.at({"more_than_vote", "etcd"}, event.time,
                 std::to_string(said->ready) + " members were reported as ready, of " + std::to_string(said->voters) + " that vote");
      }
    } else if (const auto* const seen = event.as<EtcdMembers>()) {
      look = seen;
    } else {
      continue;
    }
    if (status != nullptr && look != nullptr) claims.keep("etcd", event.time, overstatement(*status, *look));
  }
  claims.end(run.end);
  if (status == nullptr) return found.nothing_to_judge("no etcd operator's status was watched");
  judge_hope(run, *status, found);
  return found.held(counted(count, "status") + ", none that overstated the health for longer than " + describe(run.look));
}

/// "" if the status matches the members.
/// @param has_defragmenting_failed  another reason to report the cluster as degraded
std::string difference(const ClusterStatus& status, const EtcdMembers& look, bool has_defragmenting_failed) {
  const std::set<std::string> said(status.ready_members.begin(), status.ready_members.end());
  std::set<std::string> seen, versions;
  for (const Member& member : look.members) {
    if (member.serves()) seen.insert(member.name), versions.insert(member.version);
  }
  if (said != seen) {
    return "the status listed as ready " + listed({said.begin(), said.end()}) + ", and " + listed({seen.begin(), seen.end()}) + " answered";
  }
  if (status.ready != std::ssize(seen)) {
    return std::to_string(status.ready) + " members were reported as ready, but " + std::to_string(seen.size()) + " answered";
  }
  if (status.voters != look.voter_count()) {
    return "the status reported " + std::to_string(status.voters) + " voters, but there were " + std::to_string(look.voter_count());
  }
  if (!versions.contains(status.version)) return "the status reported version " + status.version + ", which no member ran";
  if (!status.available) return "the status was not available, but the cluster served";
  if (status.phase == "Failed" || status.phase == "QuorumLost") {
    return "the status reported the phase " + status.phase + ", but the cluster served";
  }
  const bool keeps_failing = status.defragment_failures >= 3;
  if (keeps_failing && !status.degraded) return "the status did not report that defragmentation keeps failing";
  if (status.degraded != look.alarm && !(status.degraded && (has_defragmenting_failed || keeps_failing))) {
    return "the status did not report whether the members' data differs";
  }
  const bool is_whole = seen.size() == look.members.size() && std::ssize(seen) == look.wanted;
  if (status.progressing == is_whole) {
    return is_whole ? "the status was progressing, but the cluster matched its spec"
                    : "the status was not progressing, but the cluster did not match its spec";
  }
  return status.said_paused != status.paused ? "the status did not report whether the cluster is paused" : "";
}

Findings judge_exact(const Observed& run) {
  Findings found;
  const Duration patience = run.look;
  LastingConditions untrue(found, "differs", patience);
  const ClusterStatus* status = nullptr;
  const EtcdMembers* look = nullptr;
  bool has_defragmenting_failed = false;
  for (const Seen& event : run.events) {
    if (const auto* const told = event.as<KubernetesEvent>(); told != nullptr && told->reason.starts_with("Defragment")) {
      has_defragmenting_failed = told->reason == "DefragmentationFailed";
    }
    if (const auto* const said = event.as<ClusterStatus>()) status = said;
    else if (const auto* const seen = event.as<EtcdMembers>()) look = seen;
    else continue;
    untrue.set("etcd", event.time,
               status != nullptr && look != nullptr && look->serves ? difference(*status, *look, has_defragmenting_failed) : "");
  }
  untrue.end(run.end);
  return status == nullptr ? found.nothing_to_judge("no etcd operator's status was watched")
                           : found.held("it never differed from the members for longer than " + describe(patience));
}

}  // namespace

const GuaranteeType guarantee::etcd_status_truthful{
    .name = "etcd_status_truthful",
    .claim = "The EtcdCluster's status never overstated the cluster's health for long",
    .when = "the etcd operator runs",
    .details =
        "An overstatement counts once the operator has had time to reconcile. The status must not show more ready members than voters, or "
        "suggest a recovery when all data and backups are lost.",
    .judge = judge_truthful};

const GuaranteeType guarantee::etcd_status_exact{
    .name = "etcd_status_exact",
    .claim = "While the cluster was serving, the EtcdCluster's status was accurate",
    .when = "the etcd operator runs",
    .details = "Compares ready members, voters, phase, version, conditions and the pause in `etcd_status` with `etcd_members`.",
    .judge = judge_exact};

}  // namespace skidpad::suites::etcd_operator
