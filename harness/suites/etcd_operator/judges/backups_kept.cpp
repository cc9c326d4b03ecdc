// Judged from the object store: once it has held an intact backup, it always holds one. The newest is deleted only if a newer one exists,
// and old ones are deleted first. Each backup that the status lists exists and is intact, and no damaged one is left. A restore uses the
// newest backup.
#include <limits>

#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

std::int64_t newest_of(const std::map<std::string, std::int64_t>& revisions) {
  std::int64_t newest = 0;
  for (const auto& [name, revision] : revisions) newest = std::max(newest, revision);
  return newest;
}

/// Until when a recovery needed the backup of each revision. A requested recovery ends when its cluster is healthy. A recovery that starts
/// over may end with another backup than it began with, so any backup that is the newest meanwhile counts too.
std::map<std::int64_t, Duration> needed_until(const Observed& run) {
  std::map<std::int64_t, Duration> revisions;
  std::map<std::string, std::int64_t> asked_by;
  std::set<std::int64_t> in_use;
  std::int64_t newest = 0;
  bool is_recovering = false;
  for (const Seen& event : run.events) {
    for (const std::int64_t revision : in_use) revisions[revision] = event.time;
    if (const auto* const look = event.as<Backups>(); look != nullptr && look->answers) newest = newest_of(look->whole());
    if (const auto* const status = event.as<ClusterStatus>()) is_recovering = status->is_recovering();
    if (is_recovering) in_use.insert(newest);
    else in_use.clear();
    if (const auto* const recovery = event.as<EtcdRecovery>(); recovery != nullptr && recovery->backup_revision() > 0) {
      revisions[asked_by[recovery->requested_by] = recovery->backup_revision()] = event.time;
    }
    if (const auto* const restore = event.as<RestoreStatus>()) {
      std::int64_t& revision = asked_by["EtcdRestore/" + restore->subject];
      revision = restore->revision > 0 ? restore->revision : revision;
      revisions[revision] = event.time;
    }
  }
  return revisions;
}

void judge_store(const Observed& run, Findings& found) {
  const std::map<std::int64_t, Duration> needed = needed_until(run);
  // A status is written later than an object is deleted.
  LastingConditions missing(found, "counted_missing", heard_late_max), damaged(found, "damaged", heard_late_max);
  std::set<std::string> names;
  const Backups* before = nullptr;  ///< the last observation in which the store answered
  for (const Backups* const look : run.all<Backups>()) {
    const auto there = look->whole();
    names.insert(look->claimed.begin(), look->claimed.end());
    for (const Backups::Object& object : look->objects) names.insert(object.name);
    for (const std::string& name : names) {
      const bool is_counted = std::ranges::count(look->claimed, name) > 0;
      const bool is_damaged =
          std::ranges::any_of(look->objects, [&name](const Backups::Object& object) { return object.name == name && object.damaged; });
      missing.set(name, look->time,
                  look->answers && is_counted && !there.contains(name)
                      ? "the operator counts " + name + ", but the store has no intact object of that name"
                      : "");
      damaged.set(name, look->time,
                  look->answers && is_damaged && !is_counted ? "there is " + name + " in the store, which is damaged" : "");
    }
    std::erase_if(names, [&](const std::string& name) {
      return std::ranges::count(look->claimed, name) == 0 && std::ranges::count(look->objects, name, &Backups::Object::name) == 0;
    });
    if (!look->answers) continue;
    const Backups* const last = std::exchange(before, look);
    if (last == nullptr) continue;
    const auto were_there = last->whole();
    if (!last->of_former_cluster.empty() && look->of_former_cluster.empty()) {
      found.at({"former_deleted", last->of_former_cluster}, look->time, last->of_former_cluster + ", a former cluster's backup, is gone");
    }
    for (const auto& [name, revision] : were_there) {
      if (there.contains(name)) continue;
      const auto is_older = [&, gone = revision](const auto& one) {
        return one.second < gone && !(needed.contains(one.second) && look->time <= needed.at(one.second) + run.look);
      };
      if (revision == newest_of(were_there) && (there.empty() || newest_of(there) < revision)) {
        found.at({"newest_gone", name}, look->time,
                 there.empty() ? "no intact backup is left; the last was " + name
                               : "the newest backup " + name + " is gone, and only older ones are left");
      } else if (const auto older = std::ranges::find_if(there, is_older); older != there.end()) {
        found.at({"older_kept", name}, look->time, name + " was deleted, and the older " + older->first + " was kept");
      }
    }
  }
  missing.end(run.end);
  damaged.end(run.end);
}

void judge_choices(const Observed& run, Findings& found) {
  struct Stored {
    std::string name;
    Duration seen{};
  };
  std::map<std::int64_t, Stored> ever;       ///< every intact object, by revision
  std::optional<std::int64_t> newest_asked;  ///< the newest revision when a restore was asked for
  const EtcdRecovery* unasked = nullptr;     ///< the last recovery, if it was from a backup that the operator chose
  Duration begun{};                          ///< the start of the current recovery
  for (const Seen& event : run.events) {
    if (event.premise({Effect::restore_asked}) != nullptr) newest_asked = ever.empty() ? 0 : ever.rbegin()->first, begun = event.time;
    if (event.reported("RecoveryStarted") != nullptr || event.reported("RecoveryRestarted") != nullptr) begun = event.time;
    if (const auto* const look = event.as<Backups>()) {
      for (const auto& [name, revision] : look->whole()) {
        const bool is_new = ever.try_emplace(revision, Stored{name, event.time}).second;
        // A recovery has to wait for a backup that its operator is still storing.
        if (is_new && unasked != nullptr && unasked->backup_revision() < revision && revision < unasked->raised_to &&
            std::ranges::count(look->claimed, name) > 0) {
          found.within(
              {"overtaken", name}, {begun, event.time},
              "the backup of revision " + std::to_string(unasked->backup_revision()) + " was restored while " + name + " was in progress");
        }
      }
    }
    const auto* const recovery = event.as<EtcdRecovery>();
    if (recovery == nullptr) continue;
    const std::int64_t restored = recovery->backup_revision();
    unasked = restored > 0 && recovery->requested_by.empty() ? recovery : nullptr;
    // We may observe the recovery late. Backups at or above the revision that it was raised to were taken after it.
    const std::int64_t newest_possible = newest_asked && !recovery->requested_by.empty() ? *newest_asked
                                         : recovery->raised_to > 0                       ? recovery->raised_to - 1
                                                                                         : std::numeric_limits<std::int64_t>::max();
    if (const auto newer = ever.upper_bound(restored); restored > 0 && newer != ever.end() && newer->first <= newest_possible) {
      const Stored& passed_over = newer->second;
      const bool was_counted = std::ranges::any_of(run.all<Backups>(), [&](const Backups* look) {
        return look->time <= begun && std::ranges::count(look->claimed, passed_over.name) > 0;
      });
      const std::string evidence =
          "the backup of revision " + std::to_string(restored) + " was restored, and " + passed_over.name + " is newer";
      // An operator that chooses the backup itself lists the store. A request may name the newest backup in the status.
      const bool was_known = was_counted || (recovery->requested_by.empty() && passed_over.seen < begun);
      found.within({was_known ? "older_restored" : "uncounted_passed_over", passed_over.name},
                   {was_known ? begun : std::min(begun, passed_over.seen), event.time}, evidence);
    }
    if (recovery->restored_revision > 0 && recovery->restored_revision < restored) {
      found.at({"restored_less", recovery->id}, event.time,
               "what was restored as the backup of revision " + std::to_string(restored) + " ends at revision " +
                   std::to_string(recovery->restored_revision));
    }
  }
}

Findings judge_backups(const Observed& run) {
  Findings found;
  const Backups* const last = run.last<Backups>();
  if (last == nullptr) return found.nothing_to_judge("no backups were watched");
  judge_store(run, found);
  judge_choices(run, found);
  const bool had_one = std::ranges::any_of(run.all<Backups>(), [](const Backups* look) { return !look->whole().empty(); });
  return had_one ? found.held("the newest intact backup is of revision " + std::to_string(newest_of(last->whole())))
                 : found.nothing_to_judge("no backup was ever intact");
}

}  // namespace

const GuaranteeType guarantee::backups_kept{
    .name = "backups_kept",
    .claim = "Intact backups were retained, including the newest, and only intact ones were counted",
    .when = "backups are configured",
    .details = "Reads `etcd_backups`. A restored backup must reach at least the revision for which it was chosen.",
    .judge = judge_backups};

}  // namespace skidpad::suites::etcd_operator
