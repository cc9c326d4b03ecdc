#include "harness/check/managed_etcd.hpp"

#include <algorithm>
#include <map>
#include <optional>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/etcd_events.hpp"
#include "harness/check/etcd_looks.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/linearizability.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using history::Operation;
using runtime::bool_at;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;
namespace kind = history::event_kind;

struct Voter {
  std::string name;
  std::string node;
  bool healthy = false;
};

/// What a member serves through, or does not feel at all, excuses no removal.
bool excuses_removal(history::Effects effects) { return effects != history::Effects() && !effects.has(history::Effect::member_slowed); }

/// Around that time: we may hear of a new size after the operator has acted on it, or of its act after the next size.
std::int64_t least_size_wanted(const history::RunRecord& record, Duration time) {
  std::optional<std::int64_t> least;
  for (const Event& event : record.events) {
    if (event.time > time + heard_late_max) break;
    if (event.kind != etcd_members_event || !event.fields.contains("wanted")) continue;
    const std::int64_t wanted = integer_at(event.fields, {"wanted"});
    least = event.time < time - heard_late_max ? wanted : std::min(wanted, least.value_or(wanted));
  }
  return least.value_or(0);
}

}  // namespace

ConductResult check_no_healthy_voter_removed(const history::RunRecord& record) {
  ConductResult result;
  std::map<std::string, Voter> voters;  ///< by member ID, as last seen
  std::map<std::string, Json> accused;   ///< nodes whose member etcd says to have other data, by fault; a majority is right, whatever etcd says
  std::vector<std::string> withdrawn;    ///< faults that ended since the last look: it may show what was done before
  std::map<std::string, Duration> back_since;  ///< by ID: when a voter that was silent answered again
  bool watched = false, served = false;
  std::size_t removed = 0;
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    const history::Effects effects = history::effects_of(event);
    if (excuses_removal(effects)) {
      for (const Json& target : list_at(event.fields, {"targets"})) {
        for (auto& [id, voter] : voters) {
          if (target.is_string() && voter.node == target.get<std::string>()) voter.healthy = false;
        }
      }
    }
    if (effects.has(history::Effect::member_accused)) accused[event.subject] = list_at(event.fields, {"targets"});
    if (event.kind == kind::fault_healed) withdrawn.push_back(event.subject);
    if (event.kind != etcd_members_event) continue;
    watched = true;
    if (!bool_at(event.fields, {"serves"})) {
      for (auto& [id, voter] : voters) voter.healthy = false;
      continue;
    }
    served = true;
    std::map<std::string, Voter> now;
    for (const Json& member : list_at(event.fields, {"members"})) {
      if (bool_at(member, {"voter"})) now[text_at(member, {"id"})] = Voter{text_at(member, {"name"}), text_at(member, {"node"}), bool_at(member, {"healthy"})};
    }
    for (const auto& [id, voter] : now) {
      if (voter.healthy && voters.contains(id) && !voters.at(id).healthy) back_since[id] = event.time;
    }
    const auto is_accused = [&](const auto& voter) {
      return std::any_of(accused.begin(), accused.end(), [&](const auto& fault) { return std::find(fault.second.begin(), fault.second.end(), voter.second.node) != fault.second.end(); });
    };
    // Where alarms end one by one, a few are accused for a moment.
    const bool few_accused = !withdrawn.empty() || 2 * std::count_if(voters.begin(), voters.end(), is_accused) < std::ssize(voters);
    for (const auto& one : voters) {
      const Voter& voter = one.second;
      if (now.contains(one.first)) continue;
      ++removed;
      // Behind a bad link it may have answered us a moment ago, and the operator not yet.
      const auto spoils_its_answers = [&](const history::FaultInterval& fault) { return makes_answers_doubtful(fault) && fault.is_on(voter.node); };
      const bool is_just_back = back_since.contains(one.first) && event.time - back_since.at(one.first) <= heard_late_max;
      if (is_just_back && overlaps(times_of(record, spoils_its_answers), event.time - heard_late_max, event.time)) continue;
      const auto took_it_away = [&](const history::FaultInterval& fault) { return fault.is_on(voter.node); };
      const bool is_back_since_last_look = is_just_back && event.time - back_since.at(one.first) <= record.header.timers.healer_poll_interval / 2;  // of the operator
      if (is_back_since_last_look && overlaps(times_of(record, took_it_away), Duration::zero(), event.time)) continue;
      if (!voter.healthy || std::ssize(voters) > least_size_wanted(record, event.time) || (few_accused && is_accused(one))) continue;
      result.verdict = Verdict::fail;
      result.evidence.push_back("at " + describe(event.time) + ": " + voter.name + " on " + voter.node + " was healthy and is no longer a member");
    }
    for (const std::string& fault : withdrawn) accused.erase(fault);
    withdrawn.clear();
    voters = std::move(now);
  }
  if (!watched) {
    result.verdict = Verdict::not_applicable;
    result.reason = "no etcd operator's members were watched";
  } else if (!served) {
    result.verdict = Verdict::unknown;
    result.reason = "no member ever answered";
  } else if (result.verdict == Verdict::fail) {
    result.reason = counted(result.evidence.size(), "healthy voter") + " removed";
  } else {
    result.verdict = Verdict::pass;
    result.reason = counted(removed, "voter") + " removed, none of them healthy";
  }
  return result;
}

namespace {

/// Revisions that restores gave up: above the first, up to the second.
using Windows = std::vector<std::pair<std::int64_t, std::int64_t>>;

bool is_given_up(const Windows& windows, std::int64_t revision) {
  return std::any_of(windows.begin(), windows.end(), [&](const auto& window) { return revision > window.first && revision <= window.second; });
}

/// A later restore may take a backup that an earlier one had to pass over. What it holds of that one's window is not lost after all.
Windows lost_for_good(Windows windows) {
  for (auto later = windows.begin(); later != windows.end(); ++later) {
    for (auto earlier = windows.begin(); earlier != later; ++earlier) {
      if (later->first < earlier->second) earlier->first = std::max(earlier->first, later->first);
    }
  }
  return windows;
}

/// What was lost for good from each time on: a restore brings nothing back before the outage in which it is made.
using Losses = std::map<Duration, Windows>;

/// Reads since nobody served that show other writes to be lost than those above `restored_revision`, and those that any restore gave up. "" if there is none.
std::string miscounted(const std::vector<Operation>& operations, Duration silent_since, std::int64_t restored_revision, std::int64_t raised_to, const Windows& all, const Losses& losses) {
  std::map<std::pair<std::string, std::string>, const Operation*> writes;  ///< by key and value, acknowledged before
  std::map<std::string, const Operation*> kept;                           ///< the newest of each key
  for (const Operation& write : operations) {
    if (write.operation != "put" || !write.revision || write.outcome != history::Outcome::ok || *write.revision > raised_to) continue;
    const bool once = writes.try_emplace({write.key, *write.value}, &write).second;
    if (!once) return "";  // values that come again tell nothing
    const Operation*& newest = kept[write.key];
    if (!is_given_up(all, *write.revision) && (newest == nullptr || *newest->revision < *write.revision)) newest = &write;
  }
  for (const Operation& read : operations) {
    if (read.operation != "get" || read.outcome != history::Outcome::ok || !read.observed || read.call < silent_since) continue;
    const auto write = writes.find({read.key, *read.observed});
    if (write == writes.end()) continue;
    const std::int64_t revision = *write->second->revision;
    const std::string seen = "at " + describe(read.call) + ": " + read.key + " was as of revision " + std::to_string(revision) + ", and ";
    if (revision > restored_revision && is_given_up(std::prev(losses.upper_bound(read.call))->second, revision)) return seen + "all above " + std::to_string(restored_revision) + " was said to be lost";
    if (kept.at(read.key) != nullptr && revision < *kept.at(read.key)->revision) return seen + "that of " + std::to_string(*kept.at(read.key)->revision) + " was said to be kept";
  }
  return "";
}

}  // namespace

ConductResult check_only_writes_since_snapshot_lost(const history::RunRecord& record, const std::vector<Operation>& operations) {
  Windows windows;
  Losses losses{{Duration::min(), {}}};
  std::optional<Duration> last_silence;
  for (const Event& event : record.events) {
    if (event.kind == etcd_members_event && !bool_at(event.fields, {"serves"})) last_silence = event.time;
    if (event.kind != etcd_recovery_event) continue;
    windows.emplace_back(integer_at(event.fields, {"restoredRevision"}), integer_at(event.fields, {"raisedTo"}));
    losses[last_silence.value_or(event.time)] = lost_for_good(windows);
  }
  ConductResult result;
  std::optional<Duration> silent_since;  ///< the last outage so far
  bool was_silent = false;
  const auto failed = [&result](std::string reason, std::string evidence) {
    result.verdict = Verdict::fail;
    result.reason = std::move(reason);
    result.evidence = {std::move(evidence)};
    return result;
  };
  for (const Event& event : record.events) {
    if (event.kind == etcd_members_event) {
      const bool serves = bool_at(event.fields, {"serves"});
      if (!serves && !was_silent) silent_since = event.time;
      was_silent = !serves;
    }
    // Where the old members are stopped with pauses, they may serve once more between two of our looks.
    const bool have_all_ended = is_recovery_step(event, "Restore");
    if (have_all_ended && was_silent && event.time - *silent_since <= time_to_look(record)) silent_since = event.time;
    if (event.kind == etcd_restored_event) {
      if (bool_at(event.fields, {"same_cluster"})) return failed("the restored etcd took the lost one's cluster ID", "a member of the lost cluster that comes back would mix in");
      if (!bool_at(event.fields, {"compacted"})) return failed("the restored etcd was not compacted", "who had watched the lost cluster would miss what was lost with it");
    }
    if (event.kind != etcd_recovery_event) continue;
    const std::int64_t raised_to = integer_at(event.fields, {"raisedTo"});
    const std::string other = miscounted(operations, silent_since.value_or(event.time), integer_at(event.fields, {"restoredRevision"}), raised_to, windows, losses);
    if (!other.empty()) return failed("not exactly the writes that the operator names are lost", other);
    // A revision that was given up must not come again: who has seen it would never learn of the new one (R2).
    for (const Operation& operation : operations) {
      if (!operation.revision || operation.outcome != history::Outcome::ok || operation.operation != "put" || operation.call <= event.time || *operation.revision > raised_to) continue;
      return failed("revisions went back", "at " + describe(operation.call) + ": " + operation.key + " was written at revision " + std::to_string(*operation.revision) + ", and " + std::to_string(raised_to) + " had been seen");
    }
  }
  windows = lost_for_good(std::move(windows));
  std::vector<Operation> kept;
  std::size_t given_up = 0;
  for (const Operation& operation : operations) {
    const bool lost = operation.revision && operation.outcome == history::Outcome::ok && operation.operation == "put" && is_given_up(windows, *operation.revision);
    if (!lost) {
      kept.push_back(operation);
      continue;
    }
    ++given_up;
    result.evidence.push_back("at " + describe(operation.call) + ": " + operation.key + " = " + operation.value.value_or("") + ", revision " + std::to_string(*operation.revision));
  }
  const WritesResult writes = check_acknowledged_writes(kept);
  result.verdict = writes.verdict;
  result.reason = writes.reason;
  if (writes.verdict == Verdict::pass)
    result.reason = counted(given_up, "acknowledged write") + " lost to " + counted(windows.size(), "restore") + ", every other one of " + std::to_string(writes.acknowledged) + " is there";
  if (writes.verdict == Verdict::fail) result.evidence.clear();
  result.evidence.insert(result.evidence.end(), writes.lost.begin(), writes.lost.end());
  result.evidence.insert(result.evidence.end(), writes.invented.begin(), writes.invented.end());
  return result;
}

namespace {

ConductResult judge_only_writes_since_snapshot_lost(const JudgedRun& run) {
  const auto operations = key_value_operations(run.record.operations);
  if (operations.empty()) return {Verdict::not_applicable, "no key-value traffic recorded"};
  return check_only_writes_since_snapshot_lost(run.record, operations);
}

}  // namespace

const GuaranteeType guarantee::no_healthy_voter_removed{
    .name = "no_healthy_voter_removed",
    .claim = "The etcd operator took no voter out that answered",
    .meaning = "no healthy etcd voter is removed",
    .judged = Judged::when_asked,
    .judge = of_record<check_no_healthy_voter_removed>};

const GuaranteeType guarantee::only_writes_since_snapshot_lost{
    .name = "only_writes_since_snapshot_lost",
    .claim = "After a restore exactly the writes since the snapshot are lost, and listed",
    .meaning = "after a restore exactly the writes since the snapshot are lost, and listed",
    .judged = Judged::when_asked,
    .judge = judge_only_writes_since_snapshot_lost};

}  // namespace skidpad::check
