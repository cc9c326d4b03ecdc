// Every requested restore finishes, once, and is reported as finished only when its cluster is healthy. No member is stopped for it while
// no backup can be read. A restore that a later one has overtaken may fail.
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

void judge_finish(const Observed& run, const RestoreStatus& finished, Findings& found) {
  const EtcdMembers* members = nullptr;
  bool is_restored = false;
  for (const Seen& event : run.events) {
    if (event.time > finished.time + heard_late_max) break;  // the restore and the members are polled one after the other
    if (const auto* const other = event.as<RestoreStatus>();
        other != nullptr && other->subject == finished.subject && other->uid != finished.uid && other->phase == "Finished") {
      is_restored = false;
    }
    if (const auto* const recovery = event.as<EtcdRecovery>()) is_restored = is_restored || recovery->subject == finished.cluster;
    if (const auto* const look = event.as<EtcdMembers>(); look != nullptr && look->subject == finished.cluster) members = look;
  }
  if (members == nullptr) return;  // its cluster is not watched
  const std::string said = "EtcdRestore " + finished.subject + " was reported as finished, but ";
  if (!is_restored) {
    found.at({"nothing_restored", finished.subject}, finished.time, said + "nothing had been restored");
  } else if (members->serving_count() < members->wanted) {
    found.at({"not_whole", finished.subject}, finished.time,
             said + std::to_string(members->serving_count()) + " of " + std::to_string(*members->wanted) + " voters were healthy");
  }
}

/// The recoveries of a cluster that is not watched are not recorded. There a restore counts as overtaken if another one, which finished,
/// ran between its creation and its failure.
bool is_overtaken_unwatched(const Observed& run, const RestoreStatus& failed) {
  if (std::ranges::any_of(run.all<EtcdMembers>(), [&failed](const EtcdMembers* look) { return look->subject == failed.cluster; })) {
    return false;
  }
  std::map<std::string, Duration> first_seen, begun;
  for (const RestoreStatus* const other : run.all<RestoreStatus>()) {
    first_seen.try_emplace(other->subject, other->time);
    if (other->revision > 0) begun.try_emplace(other->subject, other->time);
    if (other->phase == "Finished" && other->cluster == failed.cluster && begun.contains(other->subject) &&
        begun.at(other->subject) <= failed.time && first_seen.contains(failed.subject)) {
      return true;
    }
  }
  return false;
}

/// Finds members that were stopped for a restore, and stayed stopped although the restore made no progress.
void judge_stops(const Observed& run, Findings& found) {
  LastingConditions stopped(found, "stopped_unread", run.look);
  bool is_unread = false, is_store_silent = false;  ///< a restore was asked for, and the store has not answered since
  Duration troubled_until{};  ///< the store may answer us, and not the operator
  for (const Seen& event : run.events) {
    if (const Premise* const trouble = event.premise({Effect::backups_troubled})) {
      troubled_until = std::max(troubled_until, trouble->time.end);
    }
    if (event.premise({Effect::restore_asked}) != nullptr) is_unread = true;
    if (const auto* const look = event.as<Backups>()) is_store_silent = !look->answers || (look->whole().empty() && !look->objects.empty());
    const auto* const status = event.as<ClusterStatus>();
    if ((!is_store_silent && event.time >= troubled_until) || event.as<EtcdRecovery>() != nullptr || is_recovery_step(event, "Bump") ||
        (status != nullptr && status->paused)) {
      is_unread = false;
    }
    if (const auto* const look = event.as<EtcdMembers>(); look != nullptr || !is_unread) {
      stopped.set("etcd", event.time,
                  is_unread && !look->serves ? "the members were stopped for a restore while no backup could be read" : "");
    }
  }
  stopped.end(run.end);
}

Findings judge_restores(const Observed& run) {
  Findings found;
  std::map<std::string, const RestoreStatus*> last;  ///< by name
  std::string last_run;  ///< "EtcdRestore/NAME"
  std::set<std::string> overtaken;  ///< the restores that ran before `last_run`
  for (const Seen& event : run.events) {
    if (const auto* const recovery = event.as<EtcdRecovery>();
        recovery != nullptr && !recovery->requested_by.empty() && recovery->requested_by != last_run) {
      if (overtaken.contains(recovery->requested_by)) {
        found.at({"run_again", recovery->requested_by}, event.time, recovery->requested_by + " was run again, after a later one");
      }
      overtaken.insert(std::exchange(last_run, recovery->requested_by));
    }
    const auto* const restore = event.as<RestoreStatus>();
    if (restore == nullptr) continue;
    // A new EtcdRestore may reuse the name of an earlier one.
    if (const RestoreStatus* const before = std::exchange(last[restore->subject], restore);
        before == nullptr || before->uid != restore->uid) {
      overtaken.erase("EtcdRestore/" + restore->subject);
    }
    if (restore->phase == "Finished") judge_finish(run, *restore, found);
  }
  if (last.empty()) return found.nothing_to_judge("no restore was requested");
  judge_stops(run, found);
  for (const auto& [name, restore] : last) {
    const bool gave_way =
        restore->phase == "Failed" && (overtaken.contains("EtcdRestore/" + name) || is_overtaken_unwatched(run, *restore));
    if (restore->phase != "Finished" && !gave_way) {
      found.missed({"unfinished", name}, {run.end, run.end},
                   "EtcdRestore " + name + " ended as " + (restore->phase.empty() ? "not begun" : restore->phase) +
                       (restore->reason.empty() ? "" : ": " + restore->reason));
    }
  }
  return found.held(counted(last.size(), "restore") + " finished");
}

}  // namespace

const GuaranteeType guarantee::restores_finish{
    .name = "restores_finish",
    .claim = "Every requested restore finished",
    .when = "a restore was requested",
    .details =
        "The cluster must be healthy when the restore is reported as finished. Members must not be stopped while the store has been "
        "failing from the start. A restore that a later one supersedes may end as Failed, but must not run again.",
    .extent = Extent::outcome,
    .judge = judge_restores};

}  // namespace skidpad::suites::etcd_operator
