// A backup must hold every write that was acknowledged at least one reconcile of the operator before the previous backup was stored.
// Otherwise it comes from a lagging member. Judged until the first recovery, at which revisions jump.
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

/// The highest revision that etcd had acknowledged, by the time of the answer.
std::map<Duration, std::int64_t> acknowledged_revisions(const Observed& run) {
  std::map<Duration, std::int64_t> revisions;
  for (const history::Operation& put : run.operations) {
    if (put.target == "etcd" && put.operation == "put" && put.outcome == history::Outcome::ok && put.returned && put.revision) {
      revisions[*put.returned] = std::max(revisions[*put.returned], *put.revision);
    }
  }
  std::int64_t highest = 0;
  for (auto& [time, revision] : revisions) revision = highest = std::max(highest, revision);
  return revisions;
}

Findings judge_current(const Observed& run) {
  Findings found;
  if (run.last<Backups>() == nullptr) return found.nothing_to_judge("no backups were watched");
  const std::map<Duration, std::int64_t> acknowledged = acknowledged_revisions(run);
  std::set<std::string> seen;
  std::optional<Duration> last_stored;  ///< the earliest time at which the last backup can have been stored
  std::size_t judged = 0;
  for (const Seen& event : run.events) {
    if (event.as<EtcdRecovery>() != nullptr || (event.as<ClusterStatus>() != nullptr && event.as<ClusterStatus>()->is_recovering())) {
      found.seen = {{Duration::zero(), event.time}};
      break;
    }
    const auto* const look = event.as<Backups>();
    if (look == nullptr) continue;
    if (!look->answers) last_stored.reset();
    const std::optional<Duration> begun = last_stored;
    for (const auto& [name, held] : look->whole()) {
      if (!seen.insert(name).second) continue;
      last_stored = look->last_look();
      const auto later = begun ? acknowledged.upper_bound(*begun - run.look) : acknowledged.begin();
      if (later == acknowledged.begin()) continue;
      ++judged;
      const auto& [time, revision] = *std::prev(later);
      if (held < revision) {
        found.within({"stale", name}, {*begun - run.look, event.time},
                     "a backup of revision " + std::to_string(held) + " was taken, and revision " + std::to_string(revision) +
                         " had been acknowledged at " + describe(time));
      }
    }
  }
  return judged == 0 ? found.nothing_to_judge("no backup followed a write")
                     : found.held_if(run.has_ended, counted(judged, "backup") + ", each with what had been written before");
}

}  // namespace

const GuaranteeType guarantee::backups_current{
    .name = "backups_current",
    .claim = "Each backup contained the writes acknowledged before it started",
    .when = "one backup followed another, and clients wrote to etcd",
    .details = "Compares the revisions in `etcd_backups` with those of acknowledged writes, up to the first restore or recovery.",
    .judge = judge_current};

}  // namespace skidpad::suites::etcd_operator
