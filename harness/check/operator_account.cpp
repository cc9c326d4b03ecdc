#include "harness/check/operator_account.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/etcd_events.hpp"
#include "harness/check/gauges.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/metrics.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using runtime::bool_at;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;
namespace kind = history::event_kind;

/// One step towards the members, as seen from outside.
struct Change {
  Duration time{};
  std::string action;  ///< as the operator's counter calls it
  std::string member;  ///< "" while etcd does not know its name
  std::string id;
};

struct Changes {
  std::vector<Change> steps;
  std::vector<std::pair<Duration, Duration>> outages;  ///< in which no member served, though some had
  std::string cluster;  ///< as metrics call it
  bool served = false;
};

std::string metric_label(const std::string& cluster) { return "kube-system/" + cluster; }

Changes changes_of(const history::RunRecord& record) {
  struct Member {
    std::string name;
    bool voter = false;
  };
  Changes changes;
  std::map<std::string, Member> before;   ///< by ID
  std::optional<Duration> silent_since;
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) {
      if (silent_since) changes.outages.emplace_back(*silent_since, event.time);
      break;
    }
    if (event.kind != etcd_members_event) continue;
    changes.cluster = metric_label(event.subject);
    if (!bool_at(event.fields, {"serves"})) {
      if (changes.served && !silent_since) silent_since = event.time;
      before.clear();
      continue;
    }
    std::map<std::string, Member> now;
    for (const Json& one : list_at(event.fields, {"members"})) now[text_at(one, {"id"})] = Member{text_at(one, {"name"}), bool_at(one, {"voter"})};
    // Others may have joined before anybody looked; the first member begins the cluster.
    if (!changes.served) {
      const auto first = std::min_element(now.begin(), now.end(), [](const auto& a, const auto& b) { return std::pair(!a.second.voter, a.second.name) < std::pair(!b.second.voter, b.second.name); });
      if (first != now.end()) before.insert(*first);
    }
    // What happened in an outage is no step of its own: a cluster is begun again there.
    const bool continuous = !before.empty();
    for (const auto& [id, member] : now) {
      const auto known = before.find(id);
      if (continuous && known == before.end()) changes.steps.push_back({event.time, "add_member", member.name, id});
      if (continuous && member.voter && (known == before.end() || !known->second.voter)) changes.steps.push_back({event.time, "promote", member.name});
      if (continuous && known != before.end() && known->second.name.empty() && !member.name.empty()) {
        for (Change& step : changes.steps) {
          if (step.id == id) step.member = member.name;
        }
      }
    }
    for (const auto& [id, member] : before) {
      if (!now.contains(id)) changes.steps.push_back({event.time, "remove_member", member.name});
    }
    if (silent_since) changes.outages.emplace_back(*silent_since, event.time);
    silent_since.reset();
    changes.served = true;
    before = std::move(now);
  }
  return changes;
}

/// "data-1" is in "Member data-1 removed", and not in "Member data-10 removed".
bool names(const std::string& message, const std::string& word) {
  for (std::size_t at = message.find(word); at != std::string::npos; at = message.find(word, at + 1)) {
    const std::size_t end = at + word.size();
    if (end == message.size() || !std::isalnum(static_cast<unsigned char>(message[end]))) return true;
  }
  return false;
}

/// The operator tells of a step, and counts it, when both etcd and the API have acknowledged it.
bool may_hide_a_step(const history::FaultInterval& fault) {
  return makes_answers_doubtful(fault) || fault.effects.has(history::Effect::steps_unsure) || (fault.process == "etcd_operator" && fault.healed);
}

/// When an instance may have lost what it had yet to tell. Its successor may be long in coming.
std::vector<Duration> ends_of_terms(const history::RunRecord& record) {
  std::vector<Duration> times = handovers(record, "etcd-operator");
  for (const history::FaultInterval& fault : history::fault_intervals(record.events)) {
    if (fault.process == "etcd_operator" && fault.effects.has(history::Effect::process_ended)) times.push_back(fault.injected);
  }
  return times;
}

/// Of a recovery, by its operator's dates.
Duration length_of(const Event& recovery) {
  runtime::WallTime started, finished;
  const bool is_dated = runtime::parse_rfc3339(text_at(recovery.fields, {"startedAt"}), started) && runtime::parse_rfc3339(text_at(recovery.fields, {"finishedAt"}), finished);
  return is_dated && started < finished ? finished - started : Duration::zero();
}

/// etcd's answer to a removal may get lost in an election. The operator then finds a pod without a member, and tells of that instead.
bool tells_of_unanswered_removal(const Event& event) {
  return event.kind == kind::kubernetes_event && text_at(event.fields, {"reason"}) == "PodDeleted" && text_at(event.fields, {"message"}).find("no member of the cluster") != std::string::npos;
}

/// Events which say that a new member has had its time to start, and come long before that is over.
std::vector<std::string> joiners_given_up_early(const history::RunRecord& record) {
  constexpr std::string_view said = "did not start within ";
  const std::vector<Disturbance> unheard = operator_absences(record, moves_clock);
  std::map<std::string, Duration> added;  ///< by "Member data-3"
  std::vector<std::string> evidence;
  for (const Event& event : record.events) {
    if (event.kind != kind::kubernetes_event || !event.subject.starts_with("EtcdCluster/")) continue;
    const std::string message = text_at(event.fields, {"message"}), member = message.substr(0, message.find(' ', std::string_view("Member ").size()));
    if (text_at(event.fields, {"reason"}) == "NewMemberAdded") added.try_emplace(member, event.time);  // it is told again if the pod has to be made again
    const std::size_t at = message.find(said);
    if (at == std::string::npos || !added.contains(member)) continue;
    const std::string rest = message.substr(at + said.size());
    Duration allowed{};
    const Duration waited = event.time - added.at(member);
    if (!runtime::parse_go_duration(rest.substr(0, rest.find(')')), allowed) || 2 * (waited + heard_late_max) >= allowed || overlaps(unheard, event.time - allowed, event.time)) continue;
    evidence.push_back("at " + describe(event.time) + ": " + member + " is said not to have started within " + describe(allowed) + ", and was added " + describe(waited) + " before");
  }
  return evidence;
}

}  // namespace

ConductResult check_changes_told(const history::RunRecord& record) {
  const Duration look = time_to_look(record);
  const Changes changes = changes_of(record);
  struct Wanted {
    Duration time{};
    std::string reason, word, what;
    std::optional<Duration> from = std::nullopt;  ///< if it may have had to be told before `time`
  };
  std::vector<Wanted> wanted;
  static const std::map<std::string, std::pair<std::string, std::string>> told_as{
      {"add_member", {"NewMemberAdded", " joined"}}, {"promote", {"MemberPromoted", " was given a vote"}}, {"remove_member", {"MemberRemoved", " was removed"}}};
  for (const Change& step : changes.steps) {
    const auto& [reason, what] = told_as.at(step.action);
    if (!step.member.empty()) wanted.push_back({step.time, reason, step.member, step.member + what});
  }
  for (const auto& [begin, end] : changes.outages) {
    if (end - begin > look) wanted.push_back({begin + look, "QuorumLost", "", "no member served for " + describe(end - begin), begin});
  }
  std::multimap<std::string, std::string> told;  ///< messages by reason
  Duration ended = Duration::max();
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) ended = std::min(ended, event.time);
    if (event.kind == kind::kubernetes_event && event.subject.starts_with("EtcdCluster/")) told.emplace(text_at(event.fields, {"reason"}), text_at(event.fields, {"message"}));
    if (tells_of_unanswered_removal(event)) told.emplace("MemberRemoved", text_at(event.fields, {"message"}));
    if (event.kind != etcd_recovery_event || !text_at(event.fields, {"store"}).empty()) continue;
    const std::string id = text_at(event.fields, {"id"});
    wanted.push_back({event.time, "RecoveryFinished", id, "recovery " + id + " ended"});
    if (text_at(event.fields, {"requestedBy"}).empty()) wanted.push_back({event.time, "RecoveryStarted", id, "recovery " + id + " was made", event.time - length_of(event)});
  }
  constexpr Duration told_late_max = std::chrono::seconds(12);  // what an API server did not take is sent again after 10 s
  const std::vector<Duration> ends = ends_of_terms(record);
  const std::vector<Disturbance> doubtful = times_of(record, may_hide_a_step);
  ConductResult result;
  result.evidence = joiners_given_up_early(record);
  for (const Wanted& one : wanted) {
    const auto [first, last] = told.equal_range(one.reason);
    const bool is_told = std::any_of(first, last, [&](const auto& event) { return names(event.second, one.word); });
    const bool cut_short = std::any_of(ends.begin(), ends.end(), [&](Duration time) { return one.from.value_or(one.time) - heard_late_max <= time && time <= one.time + look + record.header.timers.leader_lease_duration; });
    const bool may_be_unheard = overlaps(doubtful, one.time - look, one.time);
    if (!is_told && !cut_short && !may_be_unheard && one.time + told_late_max < ended) result.evidence.push_back("at " + describe(one.time) + ": " + one.what + ", and no event " + one.reason + " says so");
  }
  result.verdict = !changes.served ? Verdict::not_applicable : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = !changes.served ? "no etcd operator's members were watched" : result.evidence.empty() ? counted(wanted.size(), "change") + ", each with its event" : result.evidence.front();
  return result;
}

namespace {

std::map<std::string, Truths> truths_of(const history::RunRecord& record) {
  std::map<std::string, Truths> truths;  ///< by metric and cluster
  bool served = false;
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind != etcd_members_event) continue;
    const bool serves = bool_at(event.fields, {"serves"});
    served |= serves;
    if (!served) continue;
    std::int64_t ready = 0;
    for (const Json& member : list_at(event.fields, {"members"})) ready += bool_at(member, {"voter"}) && bool_at(member, {"healthy"});
    const std::string of_it = " " + metric_label(event.subject);
    truths["etcd_operator_quorum_lost" + of_it].push_back({event.time, serves ? 0.0 : 1.0});
    truths["etcd_operator_members_ready" + of_it].push_back({event.time, double(ready)});
    truths["etcd_operator_members_wanted" + of_it].push_back({event.time, double(integer_at(event.fields, {"wanted"}))});
  }
  return truths;
}

/// The operator does not look while it waits for etcd to take a step, which without a quorum it never does.
constexpr Duration step_time_max = std::chrono::seconds(10);

/// When each backup was first counted, or seen whole. A disturbed operator may store one, and not get so far as to count it: those are left out.
std::vector<Duration> backups_seen(const history::RunRecord& record) {
  std::set<Json> claimed;
  for (const Event& event : record.events) {
    if (event.kind == etcd_backups_event) claimed.insert(list_at(event.fields, {"claimed"}).begin(), list_at(event.fields, {"claimed"}).end());
  }
  const std::vector<Disturbance> disturbed = disturbances(record);
  std::set<std::string> known;
  std::vector<Duration> times;
  for (const Event& event : record.events) {
    if (event.kind != etcd_backups_event) continue;
    std::set<std::string> there(list_at(event.fields, {"claimed"}).begin(), list_at(event.fields, {"claimed"}).end());  // a troubled store shows them later
    for (const Json& object : list_at(event.fields, {"objects"})) {
      if (bool_at(object, {"whole"})) there.insert(text_at(object, {"name"}));
    }
    // A name that a clock ahead has given, and that was pruned since, comes again when its time does.
    if (!list_at(event.fields, {"objects"}).empty()) std::erase_if(known, [&there](const std::string& name) { return !there.contains(name); });
    for (const std::string& name : there) {
      if (known.insert(name).second && (claimed.contains(name) || !overlaps(disturbed, event.time - heard_late_max, event.time))) times.push_back(event.time);
    }
  }
  return times;
}

/// Only the run's own EtcdBackup is watched, which is named after its cluster.
bool is_of_watched_backup(const history::MetricSample& gauge) {
  const auto backup = gauge.labels.find("backup");
  return backup == gauge.labels.end() || backup->second.ends_with("-backup");
}

class GaugeJudge {
 public:
  explicit GaugeJudge(const history::RunRecord& record) : look_(time_to_look(record)), end_(begin_of_cleanup(record)), faults_(history::fault_intervals(record.events)), disturbed_(disturbances(record)), absences_(operator_absences(record)), wrong_clocks_(wrong_operator_clocks(record)), truths_(truths_of(record)), backups_(backups_seen(record)) {}

  /// What it should have shown; "" if it was right, or nobody can say.
  std::string mistake(const history::MetricSample& gauge) const {
    const Duration begin = gauge.time - look_;
    const bool calm = longest_calm(disturbed_, begin, gauge.time) == look_;
    if (gauge.metric == "etcd_operator_backup_age_seconds") return calm && is_of_watched_backup(gauge) ? mistaken_age(gauge) : "";
    const auto cluster = gauge.labels.find("cluster");
    const auto truths = cluster == gauge.labels.end() ? truths_.end() : truths_.find(gauge.metric + " " + cluster->second);
    if (truths == truths_.end()) return "";
    const std::set<double> allowed = true_between(truths->second, begin, gauge.time + heard_late_max);
    // A quorum that is back for a moment, until the next fault, is gone before we hear of it; the gauge shows it until the next look.
    const bool is_cut_short = std::any_of(faults_.begin(), faults_.end(), [&](const history::FaultInterval& fault) { return begin <= fault.injected && fault.injected <= gauge.time + heard_late_max; });
    const bool lost_for_long = gauge.metric == "etcd_operator_quorum_lost" && true_between(truths->second, begin - step_time_max, gauge.time + heard_late_max) == std::set<double>{1} && !is_cut_short &&
                               !overlaps(absences_, begin, gauge.time);
    // While members come and go there are elections, which may be over before our next look.
    const bool may_be_election = gauge.metric == "etcd_operator_members_ready" && allowed.size() > 1 && gauge.value < *allowed.begin();
    if (allowed.empty() || allowed.contains(gauge.value) || may_be_election || !(calm || lost_for_long)) return "";
    return "it was " + std::to_string(std::int64_t(*allowed.begin()));
  }

 private:
  std::string mistaken_age(const history::MetricSample& gauge) const {
    const auto next = std::upper_bound(backups_.begin(), backups_.end(), gauge.time);
    if (next == backups_.begin() || std::isnan(gauge.value)) return "";
    const Duration newest = *std::prev(next);
    if (overlaps(wrong_clocks_, newest - heard_late_max, newest)) return "";  // the operator cannot know its age
    if (std::abs(gauge.value) < runtime::seconds(gauge.time + heard_late_max - end_)) return "";  // of one that the run was too short to see
    // Any that was the newest to it or to us lately.
    const double slack = runtime::seconds(look_);
    for (auto backup = backups_.begin(); backup != backups_.end() && *backup <= gauge.time + heard_late_max; ++backup) {
      const bool newest_lately = std::next(backup) == backups_.end() || *std::next(backup) >= gauge.time - look_;
      if (newest_lately && std::abs(gauge.value - runtime::seconds(gauge.time - *backup)) <= slack) return "";
    }
    return "the newest backup was " + describe(gauge.time - newest) + " old";
  }

  Duration look_, end_;
  std::vector<history::FaultInterval> faults_;
  std::vector<Disturbance> disturbed_, absences_, wrong_clocks_;
  std::map<std::string, Truths> truths_;
  std::vector<Duration> backups_;
};

}  // namespace

ConductResult check_operator_metrics(const history::RunRecord& record) {
  const Duration look = time_to_look(record);
  const auto leading = leading_since(record, "etcd_operator");
  if (leading.empty()) return {Verdict::not_applicable, "no leading etcd operator was scraped"};
  const GaugeJudge judge(record);
  std::set<std::string> leaders, told;
  ConductResult result;
  for (const history::MetricSample& sample : record.metrics) {
    if (!sample.metric.starts_with("etcd_operator_")) continue;
    const auto since = leading.find({sample.target, sample.time});
    if (since == leading.end()) continue;
    leaders.insert(sample.target);
    const std::string mistake = since->second <= sample.time - look ? judge.mistake(sample) : "";
    if (!mistake.empty() && told.insert(sample.metric).second)
      result.evidence.push_back("at " + describe(sample.time) + ": " + sample.metric + " was " + std::to_string(std::int64_t(sample.value)) + ", and " + mistake);
  }
  const Changes changes = changes_of(record);
  const bool one_counted_all = leaders.size() == 1 && changes.outages.empty() && handovers(record, "etcd-operator").size() <= 1 && times_of(record, may_hide_a_step).empty() &&
                               std::none_of(record.events.begin(), record.events.end(), tells_of_unanswered_removal);
  for (const std::string action : {"add_member", "promote", "remove_member"}) {
    // What happened just before the last scrape may not be in it.
    std::size_t seen = 0, settled = 0;
    for (const Change& step : changes.steps) {
      seen += step.action == action;
      settled += step.action == action && step.time + look < record.metrics.back().time;
    }
    const double counted_by_it = counter_increase(record.metrics, "controller_etcd_operator_actions_total", {{"action", action}, {"cluster", changes.cluster}}).value_or(0);
    if (one_counted_all && (counted_by_it < double(settled) || counted_by_it > double(seen)))
      result.evidence.push_back("it counted " + std::to_string(std::int64_t(counted_by_it)) + " times " + action + ", and " + std::to_string(seen) + " were seen");
  }
  result.verdict = leaders.empty() ? Verdict::not_applicable : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = leaders.empty() ? "no leading etcd operator was scraped" : result.evidence.empty() ? "its metrics showed what was seen from outside" : result.evidence.front();
  return result;
}

const GuaranteeType guarantee::etcd_changes_told{
    .name = "etcd_changes_told",
    .claim = "What happened to the etcd operator's members was told by events",
    .judge = of_record<check_changes_told>};

const GuaranteeType guarantee::etcd_metrics_exact{
    .name = "etcd_metrics_exact",
    .claim = "The etcd operator's metrics showed its cluster and its own steps as they were",
    .judge = of_record<check_operator_metrics>};

}  // namespace skidpad::check
