#include "harness/check/data_audit.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/etcd_events.hpp"
#include "harness/check/etcd_looks.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using history::Operation;
using runtime::bool_at;
using runtime::integer_at;
using runtime::text_at;

/// Traffic on the store that was restored; others count revisions of their own.
bool is_of(const std::string& store, const Operation& operation) { return operation.workload.empty() || operation.workload.starts_with(store); }

bool is_acknowledged_write(const Operation& operation) {
  return operation.revision && operation.returned && operation.outcome == history::Outcome::ok && (operation.operation == "put" || operation.operation == "delete");
}

void audit_writes(const std::vector<Operation>& operations, const std::string& store, Duration told, RestoreAudit& audit) {
  std::optional<Duration> last_kept, last_lost;
  std::map<std::string, const Operation*> kept, lost;  ///< the newest of each key
  const auto newest = [](std::map<std::string, const Operation*>& of, const Operation& write) {
    const Operation*& known = of[write.key];
    if (known == nullptr || *known->revision < *write.revision) known = &write;
  };
  std::vector<const Operation*> gone;
  for (const Operation& write : operations) {
    if (!is_of(store, write) || !is_acknowledged_write(write) || *write.returned > told || *write.revision > audit.raised_to) continue;
    ++audit.acknowledged;
    const bool is_lost = *write.revision > audit.restored_revision;
    std::optional<Duration>& last = is_lost ? last_lost : last_kept;
    last = std::max(last.value_or(Duration::zero()), *write.returned);
    newest(is_lost ? lost : kept, write);
    if (is_lost) gone.push_back(&write);
  }
  std::sort(gone.begin(), gone.end(), [](const Operation* a, const Operation* b) { return *a->revision < *b->revision; });
  for (const Operation* write : gone) audit.lost.push_back("revision " + std::to_string(*write->revision) + ": " + describe(*write));
  if (last_lost) audit.recovery_point = *last_lost - std::min(*last_lost, last_kept.value_or(Duration::zero()));
  for (const Operation& read : operations) {
    if (read.operation != "get" || !is_of(store, read) || read.outcome != history::Outcome::ok || !read.observed || read.call < told) continue;
    const auto before = kept.find(read.key);
    const bool back = lost.contains(read.key) && before != kept.end() && before->second->value == read.observed;
    const std::string told_of = read.key + " = " + *read.observed;
    if (back && std::find(audit.back_from_the_dead.begin(), audit.back_from_the_dead.end(), told_of) == audit.back_from_the_dead.end()) audit.back_from_the_dead.push_back(told_of);
  }
}

}  // namespace

std::vector<RestoreAudit> audit_restores(const history::RunRecord& record) {
  std::vector<RestoreAudit> audits;
  std::optional<Duration> silent_since;
  std::optional<Duration> outage;     ///< the last that ended
  for (const Event& event : record.events) {
    if (event.kind == etcd_members_event) {
      const bool serves = bool_at(event.fields, {"serves"});
      if (!serves && !silent_since) silent_since = event.time;
      if (!serves || !silent_since) continue;
      outage = event.time - *silent_since;
      silent_since.reset();
      if (!audits.empty() && !audits.back().recovery_time) audits.back().recovery_time = outage;
    } else if (event.kind == etcd_recovery_event) {
      RestoreAudit audit;
      audit.recovery = text_at(event.fields, {"id"});
      audit.from_backup = bool_at(event.fields, {"fromBackup"});
      audit.restored_revision = integer_at(event.fields, {"restoredRevision"});
      audit.raised_to = integer_at(event.fields, {"raisedTo"});
      // The members are asked more often than the status is written: mostly they served before it said so.
      if (!silent_since) audit.recovery_time = outage;
      audit_writes(record.operations, text_at(event.fields, {"store"}, "etcd"), event.time, audit);
      audits.push_back(std::move(audit));
    } else if (!audits.empty() && event.kind == etcd_relist_event) {
      ++audits.back().watchers_told;
    } else if (!audits.empty() && event.kind == etcd_revision_back_event) {
      ++audits.back().revisions_back;
    }
  }
  return audits;
}

namespace {

/// If a new member answers its probes at the same address, a watch on a wiped machine hangs until TCP gives up.
bool is_told_when_connection_ends(const history::RunRecord& record, Duration recovery) {
  constexpr Duration keep_alive_time = std::chrono::seconds(30);
  std::vector<Disturbance> hanging = times_of(record, [](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::disk_lost); });
  for (Disturbance& loss : hanging) loss.end = loss.begin + keep_alive_time + heard_late_max;
  return std::ranges::any_of(record.events, [&](const Event& event) {
    return event.kind == etcd_relist_event && event.time > recovery && std::ranges::any_of(hanging, [&](const Disturbance& one) { return one.begin < recovery && event.time < one.end; });
  });
}

}  // namespace

ConductResult check_revisions_rise(const history::RunRecord& record) {
  constexpr Duration told_by = std::chrono::seconds(15);  // it may hang on a machine that is no more, and then try others that are away
  ConductResult result;
  bool watched = false;
  std::optional<Duration> untold_since;  ///< a watch of ours goes on from a revision that was given up
  Duration relisted = -told_by, recovered = -told_by, fell_silent = Duration::max();
  bool is_told_ahead = false;  ///< of a recovery that no status has told of yet
  const std::vector<Disturbance> disturbed = disturbances(record);
  for (const Event& event : record.events) {
    if (untold_since && longest_calm(disturbed, *untold_since, event.time) > told_by) {
      if (!is_told_when_connection_ends(record, *untold_since)) result.evidence.push_back("at " + describe(*untold_since) + ": the cluster was begun again, and who watched it was not told to list again");
      untold_since.reset();
    }
    if (history::is_cleanup(event)) break;
    if (event.kind == etcd_relist_event) {
      relisted = event.time;
      is_told_ahead = !untold_since && fell_silent < event.time && event.time - recovered > told_by;
      untold_since.reset();
    }
    const bool is_watched = event.kind == etcd_recovery_event && text_at(event.fields, {"store"}).empty();
    if (event.kind == etcd_members_event && !bool_at(event.fields, {"serves"})) fell_silent = event.time;
    // The status that tells of a recovery may be written long after the cluster serves.
    if (is_watched && event.time - relisted > told_by && relisted < fell_silent && !is_told_ahead) untold_since = event.time;
    if (is_watched) {
      recovered = event.time;
      is_told_ahead = false;
    }
    watched |= event.kind == etcd_members_event && bool_at(event.fields, {"serves"});
    if (event.kind != etcd_revision_back_event) continue;
    result.evidence.push_back("at " + describe(event.time) + ": revision " + std::to_string(integer_at(event.fields, {"to"})) + " after " + std::to_string(integer_at(event.fields, {"from"})));
  }
  result.verdict = !result.evidence.empty() ? Verdict::fail : watched ? Verdict::pass : Verdict::not_applicable;
  result.reason = !result.evidence.empty() ? result.evidence.front() : watched ? "no look saw a revision below one before" : "no etcd operator's members were watched";
  return result;
}

namespace {

/// What a restore into a cluster that is watched claimed when it said that it had finished; "" if it was so.
std::string claimed_in_vain(const history::RunRecord& record, const Event& finished) {
  const Duration seen_by = finished.time + std::chrono::seconds(3);  // we look at one after the other
  const std::string cluster = text_at(finished.fields, {"cluster"});
  const Event* members = nullptr;
  bool begun_again = false;
  Duration first_seen = finished.time;
  for (const Event& event : record.events) {
    if (event.time > seen_by) break;
    const bool is_of_earlier_namesake = event.kind == etcd_restore_event && event.subject == finished.subject && text_at(event.fields, {"uid"}) != text_at(finished.fields, {"uid"});
    if (is_of_earlier_namesake && text_at(event.fields, {"phase"}) == "Finished") begun_again = false;
    if (event.kind == etcd_restore_event && event.subject == finished.subject && !is_of_earlier_namesake) first_seen = std::min(first_seen, event.time);
    if (event.subject != cluster) continue;
    begun_again |= event.kind == etcd_recovery_event;
    if (event.kind == etcd_members_event) members = &event;
  }
  if (members == nullptr) return "";
  if (!begun_again) return "and nothing had been restored";
  const auto came_just_then = [&](const history::FaultInterval& fault) {
    const bool may_be_this_restore = fault.effects.has(history::Effect::restore_asked) && fault.injected <= first_seen;
    return fault.effects.has(history::Effect::member_hit) && !may_be_this_restore && fault.injected <= seen_by && fault.injected >= finished.time - time_to_look(record);
  };
  if (!times_of(record, came_just_then).empty() || overlaps(times_of(record, makes_answers_doubtful), finished.time, seen_by)) return "";
  std::int64_t healthy = 0;
  for (const Json& member : runtime::list_at(members->fields, {"members"})) healthy += runtime::bool_at(member, {"voter"}) && runtime::bool_at(member, {"healthy"});
  const std::int64_t wanted = runtime::integer_at(members->fields, {"wanted"});
  return healthy >= wanted ? "" : "and " + std::to_string(healthy) + " of " + std::to_string(wanted) + " voters were healthy";
}

/// A copy's recoveries are not recorded. There a restore counts as overtaken if another one, which finished, ran between its creation and its failure.
bool is_overtaken_in_a_copy(const history::RunRecord& record, const std::string& name) {
  struct Course {
    std::string cluster;
    Duration first_seen{}, last_changed{};
    std::optional<Duration> begun, finished;
  };
  std::map<std::string, Course> courses;
  std::set<std::string> watched;
  for (const Event& event : record.events) {
    if (event.kind == etcd_members_event) watched.insert(event.subject);
    if (event.kind != etcd_restore_event) continue;
    Course& course = courses.try_emplace(event.subject, Course{text_at(event.fields, {"cluster"}), event.time}).first->second;
    course.last_changed = event.time;
    if (!course.begun && integer_at(event.fields, {"revision"}) > 0) course.begun = event.time;
    if (text_at(event.fields, {"phase"}) == "Finished") course.finished = event.time;
  }
  const Course& failed = courses.at(name);
  return !watched.contains(failed.cluster) && std::ranges::any_of(courses, [&](const auto& entry) {
    const Course& other = entry.second;
    return other.cluster == failed.cluster && other.begun && other.finished && *other.begun <= failed.last_changed && *other.finished >= failed.first_seen;
  });
}

}  // namespace

ConductResult check_old_data_kept(const history::RunRecord& record) {
  std::set<std::string> emptied;  ///< nodes whose disk a fault took
  std::size_t kept = 0;
  ConductResult result;
  for (const Event& event : record.events) {
    if (history::effects_of(event).has_any(history::data_lost)) {
      for (const Json& target : runtime::list_at(event.fields, {"targets"})) emptied.insert(target.get<std::string>());
    }
    if (event.kind != etcd_old_data_event) continue;
    for (const Json& member : runtime::list_at(event.fields, {"members"})) {
      const bool is_kept = bool_at(member, {"kept"});
      kept += is_kept;
      if (!is_kept && !emptied.contains(text_at(member, {"node"})))
        result.evidence.push_back("at " + describe(event.time) + ": the data that " + text_at(member, {"name"}) + " had on " + text_at(member, {"node"}) + " before recovery " + text_at(event.fields, {"recovery"}) + " is gone");
    }
  }
  result.verdict = !result.evidence.empty() ? Verdict::fail : kept > 0 ? Verdict::pass : Verdict::not_applicable;
  result.reason = !result.evidence.empty() ? result.evidence.front() : kept > 0 ? "the data of " + counted(kept, "member") + " from before is still there" : "no cluster with data was begun again";
  return result;
}

ConductResult check_restores_finish(const history::RunRecord& record) {
  std::map<std::string, std::string> last, uids;  ///< by name
  std::string last_run;             ///< "EtcdRestore/NAME"
  std::set<std::string> overtaken;  ///< those that ran before it
  std::set<std::string> store_faults;
  const std::vector<Disturbance> members_hit = times_of(record, [](const history::FaultInterval& fault) {
    return fault.effects.has(history::Effect::member_hit) && !fault.effects.has_any({history::Effect::restore_asked, history::Effect::backups_troubled});
  });
  bool is_unread = false;  ///< a restore was asked for, and the store has been in trouble ever since
  std::optional<Duration> stopped;  ///< meanwhile; wrongly, unless the restore gets on in spite of that trouble
  ConductResult result;
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    const history::Effects effects = history::effects_of(event);
    if (effects.has(history::Effect::restore_asked)) is_unread = true;
    if (effects.has(history::Effect::backups_troubled)) store_faults.insert(event.subject);
    if (event.kind == history::event_kind::fault_healed) store_faults.erase(event.subject);
    const bool silent = event.kind == etcd_members_event && !bool_at(event.fields, {"serves"});
    if (stopped && store_faults.empty() && event.time - *stopped > time_to_look(record) && !overlaps(operator_absences(record), *stopped, event.time)) result.evidence.push_back("at " + describe(*stopped) + ": the members were stopped for a restore while no backup could be read");
    const bool is_restored = is_recovery_step(event, "Bump");
    const bool may_be_paused = effects.has(history::Effect::etcd_changed) && !effects.has(history::Effect::restore_asked);
    const bool may_have_been_read = effects.has(history::Effect::backups_troubled);  // before this further trouble
    if (store_faults.empty() || event.kind == etcd_recovery_event || is_restored || may_be_paused || may_have_been_read) {
      is_unread = false;
      stopped.reset();
    }
    if (silent && is_unread && !stopped && !overlaps(members_hit, event.time - time_to_look(record), event.time)) stopped = event.time;
    if (const std::string asked_by = event.kind == etcd_recovery_event ? text_at(event.fields, {"requestedBy"}) : ""; !asked_by.empty() && asked_by != last_run) {
      if (overtaken.contains(asked_by)) result.evidence.push_back("at " + describe(event.time) + ": " + asked_by + " was run again, after a later one");
      overtaken.insert(std::exchange(last_run, asked_by));
    }
    if (event.kind != etcd_restore_event) continue;
    const std::string uid = text_at(event.fields, {"uid"});
    if (std::exchange(uids[event.subject], uid) != uid) overtaken.erase("EtcdRestore/" + event.subject);  // another one has its name now
    const std::string& phase = last[event.subject] = text_at(event.fields, {"phase"});
    const std::string in_vain = phase == "Finished" ? claimed_in_vain(record, event) : "";
    if (!in_vain.empty()) result.evidence.push_back("at " + describe(event.time) + ": EtcdRestore " + event.subject + " was said to have finished, " + in_vain);
  }
  for (const auto& [name, phase] : last) {
    const bool gave_way = phase == "Failed" && (overtaken.contains("EtcdRestore/" + name) || is_overtaken_in_a_copy(record, name));
    if (phase != "Finished" && !gave_way) result.evidence.push_back("EtcdRestore " + name + " ended as " + (phase.empty() ? "not begun" : phase));
  }
  result.verdict = last.empty() ? Verdict::not_applicable : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = last.empty() ? "no restore was asked for" : result.evidence.empty() ? counted(last.size(), "restore") + " finished" : result.evidence.front();
  return result;
}

const GuaranteeType guarantee::etcd_revisions_rise{
    .name = "etcd_revisions_rise",
    .claim = "No client of the operator's etcd saw its revision go back",
    .judge = of_record<check_revisions_rise>};

const GuaranteeType guarantee::restores_finish{
    .name = "restores_finish",
    .claim = "Every restore that was asked for finished",
    .judge = [](const JudgedRun& run) { return by_absence(check_restores_finish(run.record)); }};

const GuaranteeType guarantee::etcd_old_data_kept{
    .name = "etcd_old_data_kept",
    .claim = "Where the etcd operator began a cluster again, the data from before was kept aside",
    .judge = of_record<check_old_data_kept>};

}  // namespace skidpad::check
