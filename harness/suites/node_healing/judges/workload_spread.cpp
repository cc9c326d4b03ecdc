// In the end the workload's pods are spread over the workers, and the pod spreader moves one whenever one is due.
#include "harness/check/placed_workload.hpp"
#include "harness/history/spread_patience.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

/// After a move that did not help, the spreader may pause, but only until the workload has been evenly spread again. Judged only while the
/// Deployment has as many Ready pods as it ever had.
void judge_idle_times(const Observed& run, const std::string& deployment, Findings& found) {
  const Duration retry = history::spread_retry(run.timers), due_after = std::max<Duration>(retry / 4, 40s);
  PlacedWorkload workload;
  std::size_t pods_max = 0;
  Duration changed{}, rests_until{};
  std::optional<Interval> even;  ///< the last period of even spread since the pause began
  const auto pass = [&](Duration now) {
    if (workload.node_of.size() != pods_max || !workload.unready.empty() || now - changed <= run.look) return;
    const auto uneven = workload.uneven();
    if (uneven.empty()) {
      even = {changed, now};
      return;
    }
    const std::string evidence = uneven.begin()->second + ", and nothing was moved";
    found.lasted({"idle", deployment}, {std::max(changed, rests_until), now}, due_after, evidence);
    if (even && std::min(now, rests_until) - changed > due_after) {
      found.within({"rests_on", deployment}, {even->begin, std::min(now, rests_until)}, evidence);
    }
  };
  for (const Seen& event : run.events) {
    const ObjectSeen* const pod = event.workload_pod();
    if (event.node() == nullptr && (pod == nullptr || deployment_of(pod->subject) != deployment)) continue;
    pass(event.time);
    changed = event.time;
    const auto was_on = pod == nullptr || pod->is_healthy() ? workload.node_of.end() : workload.node_of.find(pod->subject);
    if (was_on != workload.node_of.end() && workload.workers.contains(was_on->second)) rests_until = event.time + retry, even.reset();
    workload.follow(event);
    pods_max = std::max(pods_max, workload.node_of.size());
  }
  pass(run.end);
}

Findings judge_spread(const Observed& run) {
  Findings found;
  if (!run.has_ended) return found.cannot_tell("the record ends before the run did");
  PlacedWorkload cluster;
  std::set<std::string> deployments;
  for (const Seen& event : run.events) {
    cluster.follow(event);
    if (const ObjectSeen* const pod = event.workload_pod()) deployments.insert(deployment_of(pod->subject));
  }
  // Ignore workers that are too new to have received pods.
  std::erase_if(cluster.workers, [&run](const auto& worker) { return run.end - worker.second < run.look; });
  if (cluster.node_of.empty() || cluster.workers.size() < 2) return found.nothing_to_judge("no workload that several workers could share");
  for (const auto& [deployment, where] : cluster.uneven()) found.at({"uneven", deployment}, run.end, where);
  if (run.handovers("pod-spreader").empty()) deployments.clear();
  for (const std::string& deployment : deployments) judge_idle_times(run, deployment, found);
  return found.held("no two of " + std::to_string(cluster.workers.size()) + " workers differ by more than one pod");
}

}  // namespace

const GuaranteeType guarantee::workload_spread{
    .name = "workload_spread",
    .claim = "At the end, the workload was spread evenly across the workers",
    .details =
        "No schedulable worker may have two more pods of a Deployment than another. The pod spreader must not leave such an imbalance for "
        "a quarter of its retry period (at least 40 s), unless it is backing off after an ineffective move.",
    .judged = Judged::when_asked,
    .judge = judge_spread,
    .traits = about_recovery};

}  // namespace skidpad::suites::node_healing
