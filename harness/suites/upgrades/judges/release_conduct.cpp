// The side effects of an upgrade: on instances that already run the target release, on users of the API, and on the flags that the
// administrator has set.
#include "harness/check/plane_moves.hpp"
#include "harness/check/tolerances.hpp"
#include "harness/history/rollout_state.hpp"
#include "harness/suites/upgrades/judges.hpp"
#include "harness/suites/upgrades/judges/instances.hpp"

namespace skidpad::suites::upgrades {
namespace {

/// The release to which an operator is moving a component.
struct Goal {
  std::string release;
  Duration since{};
  bool is_in_work = false;
  bool interrupts_exchange = false;  ///< a replacement ordered for the previous goal may still appear
};

std::size_t count_exchanged_api_servers(const Observed& run) {
  Instances instances;
  std::map<std::string, std::string> served;  ///< release by node
  std::size_t count = 0;
  for (const InstanceSeen* const seen : run.all<InstanceSeen>()) {
    const Instance* const now = instances.apply(*seen).now;
    if (now == nullptr || !now->is_api_server() || !now->ready) continue;
    const std::string before = std::exchange(served[now->node], now->release());
    count += !before.empty() && before != now->release();
  }
  return count;
}

/// Whether the instance had been deleted for another release when the rollback began. For a sole API server, we learn that only when its
/// successor serves.
bool has_turned_back(const Observed& run, Goal& goal, const Instance& now, Duration taken) {
  if (goal.since + (std::exchange(goal.interrupts_exchange, false) ? 1min : 0min) > taken) return true;
  const auto turns = [&now](const ClusterVersion* status) {
    return Interval{now.time, now.time + heard_late_max}.contains(status->time) && status->component(now.component) != nullptr &&
           status->component(now.component)->to == now.release();
  };
  return goal.is_in_work && goal.release != now.release() && std::ranges::any_of(run.all<ClusterVersion>(), turns);
}

Findings judge_differences(const Observed& run) {
  Findings found;
  if (run.last<InstanceSeen>() == nullptr) return found.nothing_to_judge("no component's release was watched");
  if (run.last<ClusterVersion>() == nullptr) return found.nothing_to_judge("the administrator's own command replaces the instances");
  Instances instances;
  std::map<std::string, std::pair<Instance, Duration>> taken;  ///< by place, until its successor is known
  std::set<std::string> drained;
  std::map<std::string, std::vector<std::string>> flags;  ///< by workload
  /// By component, or by place of a static pod: when the administrator changed its flags.
  std::map<std::string, Duration> changed;
  std::map<std::string, Goal> goals;  ///< by component
  std::string template_state;
  std::size_t exchanged = 0;
  for (const Seen& event : run.events) {
    // An instance that one version of a template drops, and the other brings back, was not replaced.
    if (const auto* const now = event.as<history::RolloutState>();
        now != nullptr && std::exchange(template_state, now->state) != now->state) {
      taken.clear();
    }
    if (const ObjectSeen* const node = event.node()) {
      if (node->unschedulable) drained.insert(node->name());
      else drained.erase(node->name());
    }
    if (const auto* const workload = event.as<WorkloadSeen>()) {
      if (flags.contains(workload->subject) && flags.at(workload->subject) != workload->flags) {
        changed[workload->subject.substr(workload->subject.find('/') + 1)] = event.time;
      }
      flags[workload->subject] = workload->flags;
    }
    if (const auto* const status = event.as<ClusterVersion>()) {
      for (const ClusterVersion::Component& component : status->components) {
        Goal& goal = goals[component.name];
        if (goal.release != component.to) goal = {component.to, event.time, false, goal.is_in_work};
        goal.is_in_work = component.state == "Running";
      }
    }
    if (event.as<InstanceSeen>() == nullptr) continue;
    const InstanceChange change = instances.apply(*event.as<InstanceSeen>());
    if (change.is_taken() && !drained.contains(change.before->node)) taken[change.before->place()] = {*change.before, event.time};
    if (change.before || change.now == nullptr || !taken.contains(change.now->place())) continue;
    ++exchanged;
    const Instance& now = *change.now;
    const auto [old, time] = std::move(taken.extract(now.place()).mapped());
    const auto changed_in = [&changed](const std::string& what, Interval span) {
      return changed.contains(what) && span.contains(changed.at(what));
    };
    // The flags of a static pod show only with its successor.
    const bool is_for_flags = changed_in(now.component, {old.created, time + pod_watch_delay}) || changed_in(now.place(), {time, run.end});
    // Replaced to get other etcd endpoints.
    if (now.is_api_server() && was_step_of_move(run, "RepointingServer", now.node, {time, time})) continue;
    if (!has_turned_back(run, goals[now.component], now, time) && old.release() == now.release() && !is_for_flags) {
      found.within({"needless", now.place()}, {old.time, time}, now.label() + " was replaced by another instance of " + now.release());
    }
  }
  // An instance may be seen to terminate before it is seen to be deleted.
  exchanged = std::max(exchanged, count_exchanged_api_servers(run));
  return exchanged == 0 ? found.nothing_to_judge("no instance was replaced")
                        : found.held_if(run.has_ended, counted(exchanged, "instance") + " replaced, each by another release");
}

Findings judge_api_served(const Observed& run) {
  Findings found;
  const std::size_t exchanged = count_exchanged_api_servers(run);
  if (exchanged == 0) return found.nothing_to_judge("no API server was replaced");
  const Duration allowed = 5s * static_cast<std::int64_t>(exchanged);
  std::optional<Duration> longest;
  for (const ProbeSummary& probe : summarise_probes(run)) {
    if (!probe.asks_api) continue;
    longest = std::max(longest.value_or(Duration::zero()), probe.downtime);
    found.added_up({"downtime", probe.probe}, probe.gap_times(), allowed,
                   probe.probe + " was without an answer for " + describe(probe.downtime) + "; the limit is " + describe(allowed) +
                       " for " + counted(exchanged, "replaced API server"));
  }
  if (!longest) return found.nothing_to_judge("the API was not probed");
  return found.held_if(run.has_ended,
                       "without an answer for " + describe(*longest) + " while " + counted(exchanged, "API server") + " were replaced");
}

Findings judge_settings(const Observed& run) {
  Findings found;
  std::map<std::string, const WorkloadSeen*> workloads;
  std::size_t changes = 0;
  for (const WorkloadSeen* const now : run.all<WorkloadSeen>()) {
    const WorkloadSeen* const before = std::exchange(workloads[now->subject], now);
    if (before == nullptr) continue;
    ++changes;
    for (const std::string& flag : before->flags) {
      if (std::ranges::count(now->flags, flag) == 0) {
        found.at({"flag_lost", now->subject + " " + flag}, now->time, now->subject + " lost " + flag);
      }
    }
  }
  if (workloads.empty()) return found.nothing_to_judge("no component's workload was watched");
  return changes == 0
             ? found.nothing_to_judge("no component's workload changed")
             : found.held_if(run.has_ended, counted(changes, "change") + " of components' workloads, and every flag is still there");
}

}  // namespace

const GuaranteeType guarantee::only_differences_exchanged{
    .name = "only_differences_exchanged",
    .claim = "Instances that already ran the desired release were not replaced",
    .when = "an instance was replaced",
    .details = "Compares its version before and after (`release_instance`), unless its node was drained or the upgrade was reversed.",
    .requestable = true,
    .judge = judge_differences};

const GuaranteeType guarantee::api_served_through_upgrades{.name = "api_served_through_upgrades",
                                                           .claim = "API clients waited at most 5 s for each API server that was replaced",
                                                           .when = "an API server was replaced and the API was probed",
                                                           .details = "Adds up the gaps of the probes.",
                                                           .requestable = true,
                                                           .judge = judge_api_served};

const GuaranteeType guarantee::component_settings_kept{.name = "component_settings_kept",
                                                       .claim = "Upgrades preserved the flags that the administrator had set on components",
                                                       .when = "a component's workload changed",
                                                       .details = "Reads `release_workload`.",
                                                       .requestable = true,
                                                       .judge = judge_settings};

}  // namespace skidpad::suites::upgrades
