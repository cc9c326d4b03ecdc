#include "harness/check/operator_conduct.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/etcd_events.hpp"
#include "harness/check/etcd_looks.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using runtime::bool_at;
using runtime::Duration;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

struct Account {
  bool serves = false;      ///< it says so, by condition or phase
  std::int64_t ready = 0;
  bool degraded = false;
  std::int64_t voters = 0;
};

struct Sight {
  bool serves = false;
  std::int64_t healthy = 0;  ///< voters
  bool alarm = false;        ///< etcd says that their data differs
};

std::string too_much(const Account& account, const Sight& sight) {
  if (sight.alarm && !account.degraded) return "etcd said that its members' data differs, and the operator did not";
  if (account.serves && !sight.serves) return "it was said to serve, and no member answered";
  if (sight.serves && account.ready > sight.healthy) return std::to_string(account.ready) + " members were said to be ready, and " + std::to_string(sight.healthy) + " answered";
  return "";
}

/// Our own look may have hung on a member that was taken out, while the others served.
bool serves_at_next_look(const history::RunRecord& record, Duration now) {
  const auto next = std::find_if(record.events.begin(), record.events.end(), [now](const Event& event) { return event.time >= now && event.kind == etcd_members_event; });
  return next != record.events.end() && next->time - now <= std::chrono::seconds(1) && bool_at(next->fields, {"serves"});
}

}  // namespace

namespace {

/// The operator has said that it waits for a member, and looks at nothing else meanwhile.
std::vector<Disturbance> defragmentations(const history::RunRecord& record) {
  constexpr Duration time_max = std::chrono::minutes(1);
  std::vector<Disturbance> times;
  bool was_waiting = false;
  for (const Event& event : record.events) {
    if (event.kind != etcd_status_event) continue;
    const bool waits = bool_at(event.fields, {"defragments"});
    if (waits && !was_waiting) times.push_back({event.time, event.time + time_max});
    if (!waits && was_waiting) times.back().end = std::min(times.back().end, event.time);
    was_waiting = waits;
  }
  return times;
}

/// Where all data and all backups are gone nobody need wait any longer, and the operator has to say so.
std::string false_hope(const history::RunRecord& record) {
  std::map<std::string, bool> lost;   ///< voters by node: whether a fault took their data since they last answered
  bool whole_backup = false;
  std::optional<Duration> hopeless_since;
  std::string phase;
  Duration grace{};
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) return hopeless_since && phase != "Failed" && event.time - *hopeless_since > grace + time_to_look(record) ? "all data was lost at " + describe(*hopeless_since) + ", there was no backup, and it was said to be " + phase : "";
    if (event.kind == etcd_status_event) {
      phase = text_at(event.fields, {"phase"});
      (void)runtime::parse_go_duration(text_at(event.fields, {"grace"}), grace);
    }
    if (event.kind == etcd_backups_event) {
      for (const Json& object : list_at(event.fields, {"objects"})) whole_backup |= bool_at(object, {"whole"});
    }
    if (event.kind == etcd_members_event && bool_at(event.fields, {"serves"})) {
      lost.clear();
      for (const Json& member : list_at(event.fields, {"members"})) {
        if (bool_at(member, {"voter"})) lost[text_at(member, {"node"})] = false;
      }
      hopeless_since.reset();
    }
    if (history::effects_of(event).has_any(history::data_lost)) {
      for (const Json& target : list_at(event.fields, {"targets"})) {
        if (const auto voter = lost.find(target.get<std::string>()); voter != lost.end()) voter->second = true;
      }
    }
    const bool all_lost = !lost.empty() && std::all_of(lost.begin(), lost.end(), [](const auto& voter) { return voter.second; });
    if (all_lost && !whole_backup) hopeless_since = hopeless_since.value_or(event.time);
  }
  return "";
}

}  // namespace

ConductResult check_status_truthful(const history::RunRecord& record) {
  ConductResult result;
  const Duration patience = time_to_look(record);
  const std::vector<Disturbance> absences = both(both(operator_absences(record), defragmentations(record)), both(overtaken_looks(record), times_of(record, makes_answers_doubtful)));
  std::optional<Account> account;
  std::optional<Sight> sight;
  std::string claim;
  Duration since{};
  const auto judge_claim = [&](Duration now) {
    if (!claim.empty() && longest_calm(absences, since, now) > patience) result.evidence.push_back("from " + describe(since) + " to " + describe(now) + ": " + claim);
  };
  std::size_t statuses = 0;
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) {
      judge_claim(event.time);
      break;
    }
    if (event.kind == etcd_status_event) {
      ++statuses;
      account = Account{bool_at(event.fields, {"available"}) || text_at(event.fields, {"phase"}) == "Running", integer_at(event.fields, {"ready"}), bool_at(event.fields, {"degraded"}), integer_at(event.fields, {"voters"})};
      // Both are told at once, so that this can never be true. Learners count for neither.
      if (bool_at(event.fields, {"available"}) && account->ready > account->voters)
        result.evidence.push_back("at " + describe(event.time) + ": " + std::to_string(account->ready) + " members were said to be ready, of " + std::to_string(account->voters) + " that vote");
    } else if (event.kind == etcd_members_event) {
      sight = Sight{bool_at(event.fields, {"serves"}), 0, bool_at(event.fields, {"alarm"})};
      for (const Json& member : list_at(event.fields, {"members"})) sight->healthy += bool_at(member, {"voter"}) && bool_at(member, {"healthy"});
    } else {
      continue;
    }
    const std::string now = account && sight ? too_much(*account, *sight) : "";
    if (now.empty() != claim.empty()) {
      judge_claim(event.time);
      since = event.time;
    }
    claim = now;
  }
  if (const std::string hope = false_hope(record); !hope.empty()) result.evidence.push_back(hope);
  result.verdict = statuses == 0 ? Verdict::not_applicable : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = statuses == 0 ? "no etcd operator's status was watched" : result.evidence.empty() ? counted(statuses, "status") + ", none that claimed too much for longer than " + describe(patience) : result.evidence.front();
  return result;
}

namespace {

/// What the operator says of its cluster beside what is seen of it; "" if both are one.
/// @param defragmenting_failed  which is another reason to call it degraded
std::string difference(const Event& status, const Event& look, bool defragmenting_failed) {
  std::set<std::string> said, seen, versions;
  for (const Json& name : list_at(status.fields, {"ready_members"})) said.insert(name.get<std::string>());
  std::int64_t voters = 0, learners = 0;
  for (const Json& member : list_at(look.fields, {"members"})) {
    learners += !bool_at(member, {"voter"});
    if (!bool_at(member, {"voter"})) continue;
    ++voters;
    if (!bool_at(member, {"healthy"})) continue;
    seen.insert(text_at(member, {"name"}));
    versions.insert(text_at(member, {"version"}));
  }
  const std::string version = text_at(status.fields, {"version"});
  if (said != seen) return "it was said to have ready " + listed({said.begin(), said.end()}) + ", and " + listed({seen.begin(), seen.end()}) + " answered";
  if (integer_at(status.fields, {"ready"}) != std::ssize(seen)) return std::to_string(integer_at(status.fields, {"ready"})) + " members were said to be ready, and " + std::to_string(seen.size()) + " answered";
  if (integer_at(status.fields, {"voters"}) != voters) return "it was said to have " + std::to_string(integer_at(status.fields, {"voters"})) + " voters, and had " + std::to_string(voters);
  if (!versions.contains(version)) return "its version was said to be " + version + ", and no member had that";
  if (!bool_at(status.fields, {"available"})) return "it was not said to serve, and it did";
  const bool is_degraded = bool_at(status.fields, {"degraded"});
  constexpr std::int64_t failures_that_degrade = 3;
  const bool keeps_failing = integer_at(status.fields, {"defragment_failures"}) >= failures_that_degrade;
  if (keeps_failing && !is_degraded) return "it was not said that its defragmentations keep failing";
  const bool may_be_degraded = defragmenting_failed || keeps_failing;  // events that repeat are dropped
  if (is_degraded != bool_at(look.fields, {"alarm"}) && !(is_degraded && may_be_degraded)) return "it was not said whether its members' data differs";
  const bool whole = learners == 0 && std::ssize(seen) == voters && voters == integer_at(look.fields, {"wanted"});
  if (bool_at(status.fields, {"progressing"}) == whole) return whole ? "it was said to be changing, and was as wanted" : "it was said to be as wanted, and was not";
  if (bool_at(status.fields, {"said_paused"}) != bool_at(status.fields, {"paused"})) return "it was not said whether it is paused";
  return "";
}

}  // namespace

ConductResult check_status_exact(const history::RunRecord& record) {
  const std::vector<Disturbance> disturbed = disturbances(record);
  const Duration patience = time_to_look(record) + record.header.timers.leader_lease_duration;
  // An operator whose calls kept failing rests before it looks again.
  const std::vector<Disturbance> failing = times_of(record, [](const history::FaultInterval& fault) { return fault.process == "etcd_operator" && fault.effects == history::Effects(); });
  const Duration rest_max = rest_after_errors_max(record.header.timers);
  ConductResult result;
  const Event* status = nullptr;
  const Event* look = nullptr;
  std::string untrue;
  Duration since{};
  bool defragmenting_failed = false;
  for (const Event& event : record.events) {
    const bool ends = history::is_cleanup(event);
    if (const std::string reason = text_at(event.fields, {"reason"}); reason.starts_with("Defragment")) defragmenting_failed = reason == "DefragmentationFailed";
    if (event.kind == etcd_status_event) status = &event;
    else if (event.kind == etcd_members_event) look = &event;
    else if (!ends) continue;
    const std::string now = !ends && status && look && bool_at(look->fields, {"serves"}) ? difference(*status, *look, defragmenting_failed) : "";
    if (now == untrue) continue;
    const bool has_rested = !ends && overlaps(failing, since - patience, event.time);
    if (!untrue.empty() && longest_calm(disturbed, since, event.time) > patience + (has_rested ? rest_max : Duration::zero())) result.evidence.push_back("from " + describe(since) + " to " + describe(event.time) + ": " + untrue);
    untrue = now;
    since = event.time;
    if (ends) break;
  }
  result.verdict = status == nullptr ? Verdict::not_applicable : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = status == nullptr ? "no etcd operator's status was watched" : result.evidence.empty() ? "in calm times it was as it was said to be" : result.evidence.front();
  return result;
}

ConductResult check_recovery_grace(const history::RunRecord& record) {
  ConductResult result;
  Duration silent_since = Duration::max();
  bool asked_for = false, recovering = false;
  std::size_t recoveries = 0;
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    asked_for |= history::effects_of(event).has(history::Effect::restore_asked);
    if (event.kind == etcd_members_event) silent_since = bool_at(event.fields, {"serves"}) ? Duration::max() : std::min(silent_since, event.time);
    if (event.kind != etcd_status_event) continue;
    const bool began = !recovering && text_at(event.fields, {"phase"}) == "Recovering";
    recovering = text_at(event.fields, {"phase"}) == "Recovering";
    Duration grace{};
    if (!began || asked_for || !runtime::parse_go_duration(text_at(event.fields, {"grace"}), grace)) continue;
    ++recoveries;
    if (!bool_at(event.fields, {"may_recover"})) result.evidence.push_back("at " + describe(event.time) + ": it was begun again, and its owner had not allowed that");
    Duration waited = silent_since == Duration::max() ? Duration::zero() : event.time - silent_since;
    // To an operator whose calls to the members fail, the quorum has been lost since they began to.
    for (const Disturbance& blind : times_of(record, [](const history::FaultInterval& fault) { return is_mishap(fault) && fault.effects.has(history::Effect::steps_unsure); })) {
      if (blind.begin < silent_since && silent_since < blind.end) waited = std::max(waited, event.time - blind.begin);
    }
    if (waited + heard_late_max < grace) result.evidence.push_back("at " + describe(event.time) + ": it was begun again " + describe(waited) + " after its loss, and its owner allows that after " + describe(grace));
  }
  result.verdict = recoveries == 0 ? Verdict::not_applicable : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = recoveries == 0 ? "no lost cluster was begun again" : result.evidence.empty() ? counted(recoveries, "recovery") + " after the grace" : result.evidence.front();
  return result;
}

ConductResult check_old_cluster_ended(const history::RunRecord& record) {
  ConductResult result;
  std::set<std::string> known, old;  ///< pods by UID: at the last look, and at the last before the recovery
  bool recovering = false, looked = false, ever = false;
  bool is_said_to_have_ended = false;  ///< before that, a step from before the recovery may still bring a pod
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind == etcd_status_event) {
      if (!recovering) old = known;
      recovering = text_at(event.fields, {"phase"}) == "Recovering";
      looked &= recovering;
      is_said_to_have_ended &= recovering;
      ever |= recovering;
    }
    is_said_to_have_ended |= recovering && is_recovery_step(event, "Restore");
    if (event.kind != etcd_pods_event) continue;
    std::string begun, ending;
    std::set<std::string> now;
    for (const Json& pod : list_at(event.fields, {"pods"})) {
      now.insert(text_at(pod, {"uid"}));
      if (bool_at(pod, {"deleting"}) || (is_said_to_have_ended && old.contains(text_at(pod, {"uid"})))) ending = text_at(pod, {"name"});
      else if (!known.contains(text_at(pod, {"uid"}))) begun = text_at(pod, {"name"});
    }
    // The first look may be from before the recovery.
    if (looked && !begun.empty() && !ending.empty()) result.evidence.push_back("at " + describe(event.time) + ": " + begun + " was begun, and " + ending + " had not ended yet");
    looked = recovering;
    known = std::move(now);
  }
  result.verdict = !ever ? Verdict::not_applicable : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = !ever ? "no cluster was begun again" : result.evidence.empty() ? "the old members had ended before" : result.evidence.front();
  return result;
}

ConductResult check_left_alone_while_paused(const history::RunRecord& record) {
  ConductResult result;
  std::map<std::string, bool> members;  ///< whether it votes, by ID
  Duration paused_since = Duration::max();
  std::set<std::string> pods;           ///< by UID
  std::vector<Duration> changes;        ///< while it was paused, as far as we had heard
  std::int64_t generation = 0;
  std::optional<Duration> silent_since;  ///< what we see after an outage may be as old as its beginning
  bool ever = false;
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind == etcd_status_event) {
      // What had begun before may still be finished.
      const bool paused = bool_at(event.fields, {"paused"});
      const std::int64_t generation_before = std::exchange(generation, integer_at(event.fields, {"generation"}));
      const bool may_have_been_free = !paused || generation > generation_before + 1;  // two changes between our looks
      if (may_have_been_free) {
        std::erase_if(changes, [&](Duration time) { return event.time - time <= heard_late_max; });  // we may hear of the members first
        paused_since = Duration::max();
      }
      if (paused && paused_since == Duration::max()) paused_since = event.time + record.header.timers.healer_poll_interval;
      ever |= paused;
    }
    if (event.kind == etcd_pods_event) {
      // In a recovery nobody serves, and the pods alone tell what is done.
      const std::size_t known = pods.size();
      for (const Json& pod : list_at(event.fields, {"pods"})) pods.insert(text_at(pod, {"uid"}));
      if (pods.size() > known && event.time > paused_since) changes.push_back(event.time);
    }
    if (event.kind != etcd_members_event) continue;
    if (!bool_at(event.fields, {"serves"})) {
      silent_since = silent_since.value_or(event.time);
      continue;
    }
    std::map<std::string, bool> now;
    for (const Json& member : list_at(event.fields, {"members"})) now[text_at(member, {"id"})] = bool_at(member, {"voter"});
    if (std::exchange(silent_since, std::nullopt).value_or(event.time) > paused_since && now != members) changes.push_back(event.time);
    members = std::move(now);
  }
  for (const Duration time : changes) result.evidence.push_back("at " + describe(time) + ": the members changed, and the cluster was paused");
  result.verdict = !ever ? Verdict::not_applicable : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = !ever ? "the cluster never was paused" : result.evidence.empty() ? "no member came or went while the cluster was paused" : result.evidence.front();
  return result;
}

ConductResult check_left_alone_without_quorum(const history::RunRecord& record) {
  ConductResult result;
  const Duration patience = time_to_look(record);
  std::map<std::string, std::string> running;  ///< members' pods at the last look: node by UID
  std::set<std::string> nodes_down;
  std::optional<Duration> silent_since;
  bool served = false, ever = false, is_recovering = false;
  std::optional<Duration> recovering;  ///< when that was last said: what it stopped for a recovery is told a little later
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind == etcd_status_event) {
      const bool was_so = std::exchange(is_recovering, text_at(event.fields, {"phase"}) == "Recovering");
      if (was_so || is_recovering) recovering = event.time;
    }
    // A quick one begins and ends between two looks at the status.
    if (event.kind == history::event_kind::kubernetes_event && text_at(event.fields, {"reason"}) == "RecoveryStep") recovering = event.time;
    if (event.kind == history::event_kind::object && event.subject.starts_with("Node/")) {
      const std::string node = event.subject.substr(event.subject.rfind('/') + 1);
      if (bool_at(event.fields, {"healthy"})) nodes_down.erase(node);
      else nodes_down.insert(node);
    }
    if (event.kind == etcd_members_event) {
      served |= bool_at(event.fields, {"serves"});
      if (bool_at(event.fields, {"serves"})) silent_since.reset();
      else if (served) silent_since = silent_since.value_or(event.time);
      ever |= silent_since.has_value();
    }
    if (event.kind != etcd_pods_event) continue;
    std::map<std::string, std::string> now;
    std::set<std::string> there;  ///< also those that failed by themselves
    for (const Json& pod : list_at(event.fields, {"pods"})) {
      if (bool_at(pod, {"deleting"})) continue;
      there.insert(text_at(pod, {"uid"}));
      if (text_at(pod, {"phase"}) == "Running") now[text_at(pod, {"uid"})] = text_at(pod, {"node"});
    }
    for (const auto& [uid, node] : running) {
      if (there.contains(uid) || nodes_down.contains(node) || is_recovering || (recovering && event.time - *recovering <= patience) || !silent_since || event.time - *silent_since <= patience) continue;
      const auto takes_it = [host = node](const history::FaultInterval& fault) { return fault.process == "etcd" && !fault.healed && fault.is_on(host); };
      if (serves_at_next_look(record, event.time) || overlaps(times_of(record, takes_it), event.time - patience, event.time)) continue;
      result.evidence.push_back("at " + describe(event.time) + ": the member on " + node + " was stopped, and there had been no quorum since " + describe(*silent_since));
    }
    running = std::move(now);
  }
  result.verdict = !ever ? Verdict::not_applicable : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = !ever ? "there always was a quorum" : result.evidence.empty() ? "no member that ran was stopped while there was no quorum" : result.evidence.front();
  return result;
}

const GuaranteeType guarantee::etcd_status_truthful{
    .name = "etcd_status_truthful",
    .claim = "The etcd operator never said for long that its cluster was better off than it was",
    .judge = of_record<check_status_truthful>};

const GuaranteeType guarantee::etcd_status_exact{
    .name = "etcd_status_exact",
    .claim = "In calm times the etcd operator's cluster was as its status said",
    .judge = of_record<check_status_exact>};

const GuaranteeType guarantee::recovery_grace_kept{
    .name = "recovery_grace_kept",
    .claim = "A cluster that had lost its quorum for good was not begun again before its owner's grace was over",
    .judge = of_record<check_recovery_grace>};

const GuaranteeType guarantee::old_cluster_ended{
    .name = "old_cluster_ended",
    .claim = "A cluster was begun again only when all its old members had ended",
    .judge = of_record<check_old_cluster_ended>};

const GuaranteeType guarantee::left_alone_without_quorum{
    .name = "left_alone_without_quorum",
    .claim = "The etcd operator stopped no member that ran while there was no quorum",
    .judge = of_record<check_left_alone_without_quorum>};

const GuaranteeType guarantee::left_alone_while_paused{
    .name = "left_alone_while_paused",
    .claim = "The etcd operator changed no member of a cluster that its owner had paused",
    .judge = of_record<check_left_alone_while_paused>};

}  // namespace skidpad::check
