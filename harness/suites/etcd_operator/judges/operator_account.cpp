// Whether the operator reports what it does and how its cluster is, by Events of the EtcdCluster and by its metrics, as compared with what
// was seen from outside.
#include <cmath>

#include "harness/check/gauges.hpp"
#include "harness/check/metrics.hpp"
#include "harness/check/tolerances.hpp"
#include "harness/client/message_codes.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

/// One change of the membership.
struct Change {
  Duration time{};
  std::string action;  ///< as the operator's counter calls it
  std::string id;
};

struct Changes {
  std::vector<Change> steps;
  std::map<std::string, std::string> names;  ///< by ID; etcd has no name for a member that never started
  std::vector<Interval> outages;             ///< periods in which no member served, after the cluster first had
  std::string cluster;                       ///< as metrics call it; "" if none ever served
};

Changes changes_of(const Observed& run) {
  Changes changes;
  std::map<std::string, bool> before;  ///< whether it votes, by ID
  Periods silent;
  for (const EtcdMembers* const look : run.all<EtcdMembers>()) {
    silent.set(look->time, !look->serves && !changes.cluster.empty());
    // Other members may have joined before the first observation; only the first member counts as initial.
    const auto first =
        std::ranges::min_element(look->members, {}, [](const Member& member) { return std::pair(!member.voter, member.name); });
    if (changes.cluster.empty() && first != look->members.end()) before[first->id] = first->voter;
    if (look->serves) changes.cluster = "kube-system/" + look->subject;
    // Changes during an outage do not count as steps: they come from rebuilding the cluster.
    std::map<std::string, bool> now;
    for (const Member& member : look->members) {
      now[member.id] = member.voter;
      if (!member.name.empty()) changes.names[member.id] = member.name;
      if (!before.empty() && !before.contains(member.id)) changes.steps.push_back({look->time, "add_member", member.id});
      if (!before.empty() && member.voter && !(before.contains(member.id) && before.at(member.id))) {
        changes.steps.push_back({look->time, "promote", member.id});
      }
    }
    for (const auto& [id, is_voter] : before) {
      if (look->serves && !now.contains(id)) changes.steps.push_back({look->time, "remove_member", id});
    }
    before = std::move(now);
  }
  changes.outages = silent.until(run.end);
  return changes;
}

/// "data-1" is in "Member data-1 removed", and not in "Member data-10 removed".
bool names(const std::string& message, const std::string& word) {
  for (std::size_t at = message.find(word); at != std::string::npos; at = message.find(word, at + 1)) {
    const std::size_t end = at + word.size();
    if (end == message.size() || std::isalnum(static_cast<unsigned char>(message[end])) == 0) return true;
  }
  return false;
}

/// etcd's answer to a removal may get lost in an election. The operator then finds a pod without a member, and reports that instead.
bool reports_unanswered_removal(const KubernetesEvent* event) {
  return event->reason == "PodDeleted" && client::message_code::not_a_member().is_in(event->message);
}

/// Finds Events that say a new member did not start in time, but come long before that time is over.
void judge_joiners(const Observed& run, Findings& found) {
  constexpr std::string_view said = "did not start within ";
  std::map<std::string, Duration> added;  ///< by "Member data-3"
  for (const KubernetesEvent* const event : run.all<KubernetesEvent>()) {
    if (!event->subject.starts_with("EtcdCluster/")) continue;
    const std::string member = event->message.substr(0, event->message.find(' ', std::string_view("Member ").size()));
    if (event->reason == "NewMemberAdded") added.try_emplace(member, event->time);  // it is reported again if the pod has to be made again
    const std::size_t at = event->message.find(said);
    if (at == std::string::npos || !added.contains(member)) continue;
    const std::string rest = event->message.substr(at + said.size());
    const Duration waited = event->time - added.at(member);
    if (Duration allowed{};
        runtime::parse_go_duration(rest.substr(0, rest.find(')')), allowed) && 2 * (waited + heard_late_max) < allowed) {
      found.within({"given_up_early", member}, {event->time - allowed, event->time},
                   member + " is reported as not started within " + describe(allowed) + ", and was added " + describe(waited) + " before");
    }
  }
}

Findings judge_events(const Observed& run) {
  Findings found;
  const Changes changes = changes_of(run);
  if (changes.cluster.empty()) return found.nothing_to_judge("no cluster of the etcd operator was watched");
  std::multimap<std::string, std::string> told;  ///< messages by reason
  for (const KubernetesEvent* const event : run.all<KubernetesEvent>()) {
    if (event->subject.starts_with("EtcdCluster/")) told.emplace(event->reason, event->message);
    if (reports_unanswered_removal(event)) told.emplace("MemberRemoved", event->message);
  }
  std::size_t count = 0;
  const auto expect = [&](Interval time, const std::string& reason, const std::string& word, const std::string& what) {
    ++count;
    const auto [first, last] = told.equal_range(reason);
    if (time.end + event_retry_delay < run.end &&
        std::none_of(first, last, [&word](const auto& event) { return names(event.second, word); })) {
      found.within({"unreported", word}, time, what + ", and no Event " + reason + " reports it");
    }
  };
  static const std::map<std::string, std::pair<std::string, std::string>> told_as{{"add_member", {"NewMemberAdded", " joined"}},
                                                                                  {"promote", {"MemberPromoted", " was promoted"}},
                                                                                  {"remove_member", {"MemberRemoved", " was removed"}}};
  for (const Change& step : changes.steps) {
    if (const auto name = changes.names.find(step.id); name != changes.names.end()) {
      expect({step.time, step.time}, told_as.at(step.action).first, name->second, name->second + told_as.at(step.action).second);
    }
  }
  for (const Interval outage : changes.outages) {
    if (outage.length() > run.look) {
      expect({outage.begin, outage.begin + run.look}, "QuorumLost", "", "no member served for " + describe(outage.length()));
    }
  }
  for (const EtcdRecovery* const recovery : run.all<EtcdRecovery>()) {
    if (!recovery->store.empty()) continue;
    runtime::WallTime started, finished;
    const bool is_dated = runtime::parse_rfc3339(recovery->started_at, started) &&
                          runtime::parse_rfc3339(recovery->finished_at, finished) && started < finished;
    expect({recovery->time, recovery->time}, "RecoveryFinished", recovery->id, "recovery " + recovery->id + " ended");
    if (recovery->requested_by.empty()) {
      expect({recovery->time - (is_dated ? finished - started : Duration::zero()), recovery->time}, "RecoveryStarted", recovery->id,
             "recovery " + recovery->id + " was made");
    }
  }
  judge_joiners(run, found);
  return found.held(counted(count, "change") + ", each with its Event");
}

class Gauges {
 public:
  explicit Gauges(const Observed& run) : run_(run) {
    for (const EtcdMembers* const look : run.all<EtcdMembers>()) {
      if (truths_.empty() && !look->serves) continue;
      const std::string of_it = " kube-system/" + look->subject;
      truths_["etcd_operator_quorum_lost" + of_it].push_back({look->time, look->serves ? 0.0 : 1.0});
      truths_["etcd_operator_members_ready" + of_it].push_back({look->time, double(look->serving_count())});
      truths_["etcd_operator_members_wanted" + of_it].push_back({look->time, double(look->wanted.value_or(0))});
    }
    std::set<std::string> claimed, known;
    for (const Backups* const look : run.all<Backups>()) claimed.insert(look->claimed.begin(), look->claimed.end());
    for (const Backups* const look : run.all<Backups>()) {
      std::set<std::string> there(look->claimed.begin(), look->claimed.end());  // a faulty store shows them later
      for (const auto& [name, revision] : look->whole()) there.insert(name);
      // A backup name from a clock that ran ahead may be pruned, and then be used again when that time comes.
      if (!look->objects.empty()) std::erase_if(known, [&there](const std::string& name) { return !there.contains(name); });
      for (const std::string& name : there) {
        if (known.insert(name).second && claimed.contains(name)) backups_.push_back(look->time);
      }
    }
  }

  void judge(const history::MetricSample& gauge, Findings& found) const {
    const Duration begin = gauge.time - run_.look, end = gauge.time + heard_late_max;
    const std::string shown = gauge.metric + " was " + std::to_string(std::isfinite(gauge.value) ? std::int64_t(gauge.value) : 0);
    if (gauge.metric == "etcd_operator_backup_age_seconds") return judge_age(gauge, shown, found);
    const auto cluster = gauge.labels.find("cluster");
    const auto truths = cluster == gauge.labels.end() ? truths_.end() : truths_.find(gauge.metric + " " + cluster->second);
    if (truths == truths_.end()) return;
    const std::set<double> allowed = true_between(truths->second, begin, end);
    // Membership changes cause elections, which may be over before our next poll.
    const bool may_be_election = gauge.metric == "etcd_operator_members_ready" && allowed.size() > 1 && gauge.value < *allowed.begin();
    if (allowed.empty() || allowed.contains(gauge.value) || may_be_election) return;
    // The operator does not check the cluster while it waits for etcd to apply a change, which never happens without a quorum.
    const bool is_lost_for_long =
        gauge.metric == "etcd_operator_quorum_lost" && true_between(truths->second, begin - 10s, end) == std::set<double>{1};
    found.within({is_lost_for_long ? "quorum_gauge" : "gauge", gauge.metric}, {begin, gauge.time},
                 shown + ", and it was " + std::to_string(std::int64_t(*allowed.begin())));
  }

 private:
  void judge_age(const history::MetricSample& gauge, const std::string& shown, Findings& found) const {
    // Only the run's own EtcdBackup is watched, which is named after its cluster.
    if (const auto name = gauge.labels.find("backup"); name != gauge.labels.end() && !name->second.ends_with("-backup")) return;
    const auto next = std::ranges::upper_bound(backups_, gauge.time);
    // Skip the age of a backup that the run was too short to see.
    if (next == backups_.begin() || std::isnan(gauge.value) ||
        std::abs(gauge.value) < runtime::seconds(gauge.time + heard_late_max - run_.end)) {
      return;
    }
    // Accept the age of any backup that was recently the newest, for the operator or for us.
    for (auto backup = backups_.begin(); backup != backups_.end() && *backup <= gauge.time + heard_late_max; ++backup) {
      const bool was_newest_lately = std::next(backup) == backups_.end() || *std::next(backup) >= gauge.time - run_.look;
      if (was_newest_lately && std::abs(gauge.value - runtime::seconds(gauge.time - *backup)) <= runtime::seconds(run_.look)) return;
    }
    found.within({"backup_age", gauge.metric}, {std::min(*std::prev(next), gauge.time - run_.look), gauge.time},
                 shown + ", and the newest backup was " + describe(gauge.time - *std::prev(next)) + " old");
  }

  const Observed& run_;
  std::map<std::string, Truths> truths_;  ///< by metric and cluster
  std::vector<Duration> backups_;  ///< when each backup in the status was first listed there, or seen intact
};

/// Applies only if one instance was the leader throughout. Individual steps during an outage are not seen.
void judge_counters(const Observed& run, Findings& found) {
  const Changes changes = changes_of(run);
  if (run.handovers("etcd-operator").size() > 1 || std::ranges::any_of(run.all<KubernetesEvent>(), reports_unanswered_removal)) return;
  for (const std::string action : {"add_member", "promote", "remove_member"}) {
    const auto seen = std::ranges::count(changes.steps, action, &Change::action);
    // What happened just before the last scrape may not be in it.
    const auto settled = std::ranges::count_if(changes.steps, [&](const Change& step) {
      return step.action == action && step.time + run.look < run.metrics.back().time &&
             !touches_any(changes.outages, {step.time, step.time});
    });
    const double count =
        counter_increase(run.metrics, "controller_etcd_operator_actions_total", {{"action", action}, {"cluster", changes.cluster}})
            .value_or(0);
    const Interval time = changes.steps.empty() ? Interval{Duration::zero(), run.end}
                                                : Interval{changes.steps.front().time - run.look, changes.steps.back().time};
    if (count < double(settled) || (count > double(seen) && changes.outages.empty())) {
      found.within(
          {"counter", action}, time,
          "it counted " + std::to_string(std::int64_t(count)) + " times " + action + ", and " + std::to_string(seen) + " were seen");
    }
  }
}

Findings judge_metrics(const Observed& run) {
  Findings found;
  const auto leading = leading_since(run.metrics, "etcd_operator");
  if (leading.empty()) return found.nothing_to_judge("no leading etcd operator was scraped");
  const Gauges gauges(run);
  std::set<std::string> leaders;
  for (const history::MetricSample& sample : run.metrics) {
    const auto since = sample.metric.starts_with("etcd_operator_") ? leading.find({sample.target, sample.time}) : leading.end();
    if (since == leading.end()) continue;
    leaders.insert(sample.target);
    if (since->second <= sample.time - run.look) gauges.judge(sample, found);
  }
  if (leaders.size() == 1) judge_counters(run, found);
  return leaders.empty() ? found.nothing_to_judge("no leading etcd operator was scraped")
                         : found.held("its metrics matched what was observed");
}

}  // namespace

const GuaranteeType guarantee::etcd_changes_told{.name = "etcd_changes_told",
                                                 .claim = "The etcd operator reported every membership change in an Event",
                                                 .when = "the etcd operator runs",
                                                 .details =
                                                     "Compares `kubernetes_event` with `etcd_members` and `etcd_recovery`. A member that "
                                                     "is reported as not having started in time must have had that time.",
                                                 .judge = judge_events};

const GuaranteeType guarantee::etcd_metrics_exact{
    .name = "etcd_metrics_exact",
    .claim = "The etcd operator's metrics matched its cluster and its actions",
    .when = "a leading etcd operator was scraped",
    .details = "Reads the gauges `etcd_operator_*`, and the counters if one instance was the leader throughout.",
    .judge = judge_metrics};

}  // namespace skidpad::suites::etcd_operator
