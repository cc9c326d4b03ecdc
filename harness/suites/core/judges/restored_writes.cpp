// After a restore, every acknowledged write is present, except those that the restore reported as lost: the revisions above the restored
// one, up to the value to which the revision was raised.
#include "harness/check/linearizability.hpp"
#include "harness/check/writes.hpp"
#include "harness/client/message_codes.hpp"
#include "harness/history/etcd_events.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

using history::EtcdRecovery;
using history::Operation;

/// Ranges of revisions that restores discarded: (first, second].
using Windows = std::vector<std::pair<std::int64_t, std::int64_t>>;
/// The revisions that are permanently lost, as of each point in time. A restore brings nothing back before the outage in which it is made.
using Losses = std::map<Duration, Windows>;

bool is_given_up(const Windows& windows, std::int64_t revision) {
  return std::ranges::any_of(windows, [revision](const auto& window) { return revision > window.first && revision <= window.second; });
}

bool is_acknowledged_put(const Operation& operation) {
  return operation.operation == "put" && operation.revision && operation.outcome == history::Outcome::ok;
}

/// A later restore may use a backup that an earlier restore had to skip. The revisions of the earlier window that this backup holds are not
/// lost after all.
Windows lost_for_good(Windows windows) {
  for (auto later = windows.begin(); later != windows.end(); ++later) {
    for (auto earlier = windows.begin(); earlier != later; ++earlier) {
      if (later->first < earlier->second) earlier->first = std::max(earlier->first, later->first);
    }
  }
  return windows;
}

/// Reads after the old members stopped serving must show exactly the writes that were kept.
void judge_reads(const std::vector<Operation>& operations, Duration silent_since, const EtcdRecovery& recovery, const Windows& all,
                 const Losses& losses, Findings& found) {
  std::map<std::pair<std::string, std::string>, const Operation*> writes;  ///< by key and value, acknowledged before
  std::map<std::string, const Operation*> kept;  ///< the newest of each key
  for (const Operation& write : operations) {
    if (!is_acknowledged_put(write) || *write.revision > recovery.raised_to) continue;
    if (!writes.try_emplace({write.key, write.value.value_or("")}, &write).second) return;  // repeated values make reads ambiguous
    const Operation*& newest = kept[write.key];
    if (!is_given_up(all, *write.revision) && (newest == nullptr || *newest->revision < *write.revision)) newest = &write;
  }
  for (const Operation& read : operations) {
    if (read.operation != "get" || read.outcome != history::Outcome::ok || !read.observed || read.call < silent_since) continue;
    const auto write = writes.find({read.key, *read.observed});
    if (write == writes.end()) continue;
    const std::int64_t revision = *write->second->revision;
    const std::string seen = read.key + " was as of revision " + std::to_string(revision) + ", and ";
    if (revision > recovery.restored_revision && is_given_up(std::prev(losses.upper_bound(read.call))->second, revision)) {
      found.at({"not_lost", read.key}, read.call,
               seen + "all above " + std::to_string(recovery.restored_revision) + " was reported as lost");
    } else if (kept.at(read.key) != nullptr && revision < *kept.at(read.key)->revision) {
      found.at({"not_kept", read.key}, read.call,
               seen + "that of " + std::to_string(*kept.at(read.key)->revision) + " was reported as kept");
    }
  }
}

Findings judge_restored_writes(const Observed& run) {
  Findings found;
  std::vector<Operation> operations = key_value_operations(run.operations);
  if (operations.empty()) return found.nothing_to_judge("no key-value traffic recorded");
  Windows windows;
  Losses losses{{Duration::min(), {}}};
  std::vector<std::pair<const EtcdRecovery*, Duration>> recoveries;  ///< with the time since which no old member has served
  std::optional<Duration> silent_since;
  bool is_silent = false;
  for (const Seen& event : run.events) {
    if (const auto* const members = event.as<history::EtcdMembers>();
        members != nullptr && !std::exchange(is_silent, !members->serves) && is_silent) {
      silent_since = event.time;
    }
    // Old members that are stopped one by one may serve once more between two observations, until their operator reports that all have
    // terminated.
    const KubernetesEvent* const step = event.reported("RecoveryStep");
    if (step != nullptr && client::message_code::recovery_step("Restore").is_in(step->message) && is_silent &&
        event.time - *silent_since <= run.look) {
      silent_since = event.time;
    }
    if (const auto* const restored = event.as<history::EtcdRestored>()) {
      if (restored->same_cluster) {
        found.at({"same_cluster", "etcd"}, event.time,
                 "the restored etcd reused the lost cluster's ID: a returning member of the lost cluster could join it");
      }
      if (!restored->compacted) {
        found.at({"not_compacted", "etcd"}, event.time,
                 "the restored etcd was not compacted: watchers of the lost cluster would not notice the lost writes");
      }
    }
    if (const auto* const recovery = event.as<EtcdRecovery>()) {
      windows.emplace_back(recovery->restored_revision, recovery->raised_to);
      recoveries.emplace_back(recovery, silent_since.value_or(event.time));
      losses[recoveries.back().second] = lost_for_good(windows);
    }
  }
  for (const auto& [recovery, since] : recoveries) {
    judge_reads(operations, since, *recovery, windows, losses, found);
    // A discarded revision number must not be reused: a client that saw the old write would never learn of the new one.
    for (const Operation& write : operations) {
      if (is_acknowledged_put(write) && write.call > recovery->time && *write.revision <= recovery->raised_to) {
        found.at({"revision_again", write.key}, write.call,
                 "revisions went back: " + write.key + " was written at revision " + std::to_string(*write.revision) + ", and " +
                     std::to_string(recovery->raised_to) + " had been seen");
      }
    }
  }

  windows = lost_for_good(std::move(windows));
  std::erase_if(operations, [&](const Operation& write) {
    if (!is_acknowledged_put(write) || !is_given_up(windows, *write.revision)) return false;
    found.notes.push_back("at " + describe(write.call) + ": " + write.key + " = " + write.value.value_or("") + ", revision " +
                          std::to_string(*write.revision));
    return true;
  });
  const WritesResult writes = check_acknowledged_writes(operations);
  for (const std::string& lost : writes.lost) found.at({"lost", lost.substr(0, lost.find(' ', 4))}, run.end, lost);
  for (const std::string& invented : writes.invented) found.at({"invented", invented.substr(0, invented.find(' ', 4))}, run.end, invented);
  if (writes.verdict == Verdict::unknown) return found.cannot_tell(writes.reason);
  if (writes.acknowledged + found.notes.size() == 0) return found.cannot_tell("no write was acknowledged");
  return found.held(counted(found.notes.size(), "acknowledged write") + " lost to " + counted(windows.size(), "restore") +
                    ", every other one of " + std::to_string(writes.acknowledged) + " is there");
}

}  // namespace

const GuaranteeType guarantee::only_writes_since_snapshot_lost{.name = "only_writes_since_snapshot_lost",
                                                               .claim = "A restore lost exactly the writes made since the snapshot",
                                                               .details =
                                                                   "Reads writes with their revisions, reads after the restore, "
                                                                   "`etcd_recovery` and `etcd_restored`. The report lists the lost writes.",
                                                               .judged = Judged::when_asked,
                                                               .extent = Extent::outcome,
                                                               .judge = judge_restored_writes,
                                                               .untested = no_write_near_a_fault};

}  // namespace skidpad::suites::core
