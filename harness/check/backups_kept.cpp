#include "harness/check/backups_kept.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/etcd_events.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Effect;
using history::Event;
using runtime::bool_at;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

/// Of the backup that this event tells to have been restored; 0 for any other event.
std::int64_t restored_revision(const Event& event) { return event.kind == etcd_recovery_event && bool_at(event.fields, {"fromBackup"}) ? integer_at(event.fields, {"snapshotRevision"}) : 0; }

std::int64_t newest_whole_revision(const Event& backups) {
  std::int64_t newest = 0;
  for (const Json& object : list_at(backups.fields, {"objects"})) {
    if (bool_at(object, {"whole"})) newest = std::max(newest, integer_at(object, {"revision"}));
  }
  return newest;
}

/// Until when a recovery needed the backup of each revision. One that was asked for ends when its cluster is whole.
/// One that starts over may end with another backup than it began with, so whatever is the newest meanwhile counts, too.
std::map<std::int64_t, Duration> needed_until(const history::RunRecord& record) {
  std::map<std::int64_t, Duration> revisions;
  std::map<std::string, std::int64_t> asked_by;
  std::set<std::int64_t> in_use;
  std::int64_t newest = 0;
  bool is_recovering = false;
  for (const Event& event : record.events) {
    for (const std::int64_t revision : in_use) revisions[revision] = event.time;
    if (event.kind == etcd_backups_event && bool_at(event.fields, {"answers"})) newest = newest_whole_revision(event);
    if (event.kind == etcd_status_event) is_recovering = text_at(event.fields, {"phase"}) == "Recovering";
    if (is_recovering) in_use.insert(newest);
    else in_use.clear();
    if (const std::int64_t revision = restored_revision(event); revision > 0) {
      revisions[revision] = event.time;
      asked_by[text_at(event.fields, {"requestedBy"})] = revision;
    }
    if (event.kind == etcd_restore_event && integer_at(event.fields, {"revision"}) > 0) asked_by["EtcdRestore/" + event.subject] = integer_at(event.fields, {"revision"});
    const auto asked = event.kind == etcd_restore_event ? asked_by.find("EtcdRestore/" + event.subject) : asked_by.end();
    if (asked != asked_by.end()) revisions[asked->second] = event.time;
  }
  return revisions;
}

/// A recovery has to wait for a backup that its operator is still storing.
std::vector<std::string> overtaken_backups(const history::RunRecord& record) {
  std::vector<std::string> evidence;
  const Event* recovery = nullptr;
  bool is_recovering = false;
  for (const Event& event : record.events) {
    if (event.kind == etcd_status_event) is_recovering = text_at(event.fields, {"phase"}) == "Recovering";
    if (is_recovering && history::effects_of(event).has_any(history::data_lost)) break;  // a member that is restored anew may be backed up at a low revision
    if (history::effects_of(event).has(Effect::backup_damaged)) break;
    if (event.kind == etcd_recovery_event) recovery = restored_revision(event) > 0 && text_at(event.fields, {"requestedBy"}).empty() ? &event : nullptr;
    if (recovery == nullptr || event.kind != etcd_backups_event) continue;
    const Json& claimed = list_at(event.fields, {"claimed"});
    for (const Json& object : list_at(event.fields, {"objects"})) {
      const std::int64_t revision = integer_at(object, {"revision"});
      const bool is_between = restored_revision(*recovery) < revision && revision < integer_at(recovery->fields, {"raisedTo"});
      if (!is_between || !bool_at(object, {"whole"}) || std::find(claimed.begin(), claimed.end(), text_at(object, {"name"})) == claimed.end()) continue;
      evidence.push_back("at " + describe(recovery->time) + ": the backup of revision " + std::to_string(restored_revision(*recovery)) + " was restored while " + text_at(object, {"name"}) + " was on its way");
      recovery = nullptr;
      break;
    }
  }
  return evidence;
}

/// A former cluster's backup must stay: its owner may still need it.
std::vector<std::string> deleted_former_backups(const history::RunRecord& record) {
  const std::vector<Disturbance> troubles = times_of(record, [](const history::FaultInterval& fault) { return fault.effects.has(Effect::backups_troubled); });
  const Event* seen = nullptr;
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind != etcd_backups_event || !bool_at(event.fields, {"answers"}) || overlaps(troubles, event.time, event.time)) continue;
    const bool is_there = event.fields.contains("of_former_cluster");
    if (seen != nullptr && !is_there) return {"at " + describe(event.time) + ": " + text_at(seen->fields, {"of_former_cluster"}) + ", a former cluster's backup, is gone"};
    seen = is_there ? &event : nullptr;
  }
  return {};
}

/// One that is hit between storing an object and reading it back, or deleting it, does not count it, and leaves it to be pruned.
std::set<std::string> stored_by_hindered_operator(const history::RunRecord& record) {
  const std::vector<Disturbance> hits = times_of(record, [](const history::FaultInterval& fault) { return is_mishap(fault) && fault.process == "etcd_operator"; });
  if (hits.empty()) return {};
  std::set<std::string> seen, found;
  for (const Event& event : record.events) {
    if (event.kind != etcd_backups_event) continue;
    for (const Json& object : list_at(event.fields, {"objects"})) {
      const std::string name = text_at(object, {"name"});
      if (seen.insert(name).second && overlaps(hits, event.time - time_to_look(record), event.time + heard_late_max)) found.insert(name);
    }
  }
  return found;
}

}  // namespace

ConductResult check_backups_kept(const history::RunRecord& record) {
  ConductResult result;
  constexpr Duration told_by = std::chrono::seconds(3);  ///< a status is written later than an object is deleted
  std::set<std::string> store_faults;
  std::map<std::string, Duration> missing_since;  ///< what the operator counts
  std::map<std::string, Duration> damaged_since;  ///< what it does not, and who looks for a backup may take for one
  const std::set<std::string> unverified = stored_by_hindered_operator(record);
  const auto judge_missing = [&](Duration now) {
    for (const auto& [name, since] : missing_since) {
      if (now - since >= told_by) result.evidence.push_back("since " + describe(since) + " the operator counts " + name + ", and the store has no whole object of that name");
    }
    for (const auto& [name, since] : damaged_since) {
      if (now - since >= told_by && !unverified.contains(name)) result.evidence.push_back("since " + describe(since) + " there is " + name + " in the store, which is damaged");
    }
  };
  const std::map<std::int64_t, Duration> needed = needed_until(record);
  const auto is_still_needed = [&](std::int64_t revision, Duration now) { return needed.contains(revision) && now <= needed.at(revision) + time_to_look(record); };
  std::string newest;
  std::int64_t newest_revision = 0, newest_claimed = 0;
  std::map<std::string, std::int64_t> revisions;  ///< of the whole objects that were there at the last look
  std::map<std::int64_t, std::string> ever;       ///< every whole object that was there, by revision
  std::int64_t newest_asked = 0;                  ///< the newest revision when a restore was asked for
  const std::vector<Disturbance> absences = operator_absences(record);
  constexpr Duration upload_time_max = std::chrono::minutes(1);
  const std::vector<Disturbance> damages = times_of(record, [](const history::FaultInterval& fault) { return fault.effects.has(Effect::backup_damaged); });
  bool may_appear_too_late = false;  ///< for the recovery under way: a backup that an earlier operator had sent, or one that is mended
  bool watched = false, held = false, asked = false;
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) {
      judge_missing(event.time);
      break;
    }
    const history::Effects effects = history::effects_of(event);
    if (effects.has(Effect::backups_troubled)) {
      judge_missing(event.time);
      missing_since.clear();
      damaged_since.clear();
      store_faults.insert(event.subject);
    }
    if (effects.has(Effect::backup_damaged) && !ever.empty()) ever.erase(std::prev(ever.end()));
    if (event.kind == history::event_kind::fault_healed) store_faults.erase(event.subject);
    if (effects.has(Effect::restore_asked)) {
      asked = true;
      // An operator that died may not have noted its newest, and then never does.
      if (overlaps(absences, event.time - time_to_look(record), event.time)) newest_asked = 0;
      else newest_asked = overlaps(absences, Duration::zero(), event.time) ? newest_claimed : newest_revision;
    }
    const std::int64_t restored = restored_revision(event);
    if (text_at(event.fields, {"reason"}) == "RecoveryStarted") may_appear_too_late = overlaps(absences, event.time - upload_time_max, event.time) || overlaps(damages, event.time, event.time);
    if (event.kind == etcd_recovery_event) may_appear_too_late = false;
    // We may hear of the recovery late: those from the revision that it was raised to were taken since.
    const std::int64_t newest_possible = asked ? newest_asked : integer_at(event.fields, {"raisedTo"}, std::numeric_limits<std::int64_t>::max()) - 1;
    const auto newer = ever.upper_bound(restored);
    if (restored > 0 && newer != ever.end() && newer->first <= newest_possible)
      result.evidence.push_back("at " + describe(event.time) + ": the backup of revision " + std::to_string(restored) + " was restored, and " + newer->second + " is newer");
    if (const std::int64_t held_up_to = integer_at(event.fields, {"restoredRevision"}); held_up_to > 0 && held_up_to < restored)
      result.evidence.push_back("at " + describe(event.time) + ": what was restored as the backup of revision " + std::to_string(restored) + " ends at revision " + std::to_string(held_up_to));
    if (event.kind != etcd_backups_event) continue;
    watched = true;
    if (!store_faults.empty() || !bool_at(event.fields, {"answers"})) {
      missing_since.clear();
      damaged_since.clear();
      revisions.clear();
      continue;
    }
    std::set<std::string> whole;
    std::map<std::string, std::int64_t> there;
    std::string best;
    std::int64_t best_revision = 0;
    for (const Json& object : list_at(event.fields, {"objects"})) {
      if (!bool_at(object, {"whole"})) continue;
      whole.insert(text_at(object, {"name"}));
      there[text_at(object, {"name"})] = integer_at(object, {"revision"});
      if (!may_appear_too_late) ever[integer_at(object, {"revision"})] = text_at(object, {"name"});
      if (const std::int64_t revision = integer_at(object, {"revision"}); revision >= best_revision) {
        best = text_at(object, {"name"});
        best_revision = revision;
      }
    }
    const std::string at = "at " + describe(event.time) + ": ";
    if (held && whole.empty()) result.evidence.push_back(at + "no whole backup is left; the last was " + newest);
    else if (held && !whole.contains(newest) && best_revision < newest_revision) result.evidence.push_back(at + "the newest backup " + newest + " is gone, and none as new is there");
    for (const auto& [name, revision] : revisions) {
      if (there.contains(name)) continue;
      const auto older = std::find_if(there.begin(), there.end(), [&](const auto& one) { return one.second < revision && !is_still_needed(one.second, event.time); });
      if (older != there.end()) result.evidence.push_back(at + name + " was deleted, and the older " + older->first + " was kept");
    }
    revisions = std::move(there);
    held = !whole.empty();
    newest = best;
    newest_revision = best_revision;
    std::map<std::string, Duration> missing, damaged;
    const auto note = [&](std::map<std::string, Duration>& now, const std::map<std::string, Duration>& before, const std::string& name) {
      const auto known = before.find(name);
      now[name] = known == before.end() ? event.time : known->second;
    };
    newest_claimed = 0;
    for (const Json& claim : list_at(event.fields, {"claimed"})) {
      const std::string name = claim.is_string() ? claim.get<std::string>() : "";
      if (whole.contains(name)) newest_claimed = std::max(newest_claimed, revisions.at(name));
      else if (!name.empty()) note(missing, missing_since, name);
    }
    for (const Json& object : list_at(event.fields, {"objects"})) {
      const std::string name = text_at(object, {"name"});
      if (bool_at(object, {"damaged"}) && !missing.contains(name)) note(damaged, damaged_since, name);
    }
    judge_missing(event.time);
    missing_since = std::move(missing);
    damaged_since = std::move(damaged);
  }
  if (!watched) {
    result.verdict = Verdict::not_applicable;
    result.reason = "no backups were watched";
    return result;
  }
  if (result.evidence.empty()) result.evidence = overtaken_backups(record);
  if (result.evidence.empty()) result.evidence = deleted_former_backups(record);
  result.verdict = result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = !result.evidence.empty() ? result.evidence.front() : held ? "the newest whole backup was " + newest
                                                                            : "no backup was ever whole";
  return result;
}

const GuaranteeType guarantee::backups_kept{
    .name = "backups_kept",
    .claim = "Whole backups stayed, the newest among them, and only whole ones were counted",
    .judge = of_record<check_backups_kept>};

}  // namespace skidpad::check
