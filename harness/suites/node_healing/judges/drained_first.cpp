// A Ready worker is drained before its machine is deleted, whether it is replaced on the administrator's request or because it came back
// too late.
#include "harness/check/metrics.hpp"
#include "harness/check/tolerances.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

/// The longest period within `time` in which the drain stood still: the node was paused, or no healer ran.
Duration held_up(const Observed& run, const Periods& paused, Interval time) {
  std::vector<Interval> stops = paused.until(time.end);
  if (const auto healer = job_availability(run.metrics, "node-healer")) {
    for (const auto* const downs : {&healer->down, &healer->unscraped}) {
      for (const JobDown& down : *downs) stops.push_back({down.begin + run.timers.healer_poll_interval, down.end});
    }
  }
  std::erase_if(stops, [time](Interval stop) { return stop.begin < time.begin || stop.end > time.end; });
  return longest_of(stops);
}

Findings judge_drained_first(const Observed& run) {
  Findings found;
  std::set<std::string> ready;
  std::map<std::string, Duration> replaced_since;  ///< workers that were Ready when their replacement began, or came back, and still are
  std::map<std::string, Duration> silent_replaced;  ///< workers that were silent when their replacement began
  std::map<std::string, std::string> node_of;  ///< by pod of the workload that was not evicted
  std::map<std::string, Periods> paused;
  std::size_t judged = 0;
  for (const Seen& event : run.events) {
    if (const RemediationStep* const start = event.remediation("started")) {
      (ready.contains(start->subject) || replaced_since.contains(start->subject) ? replaced_since : silent_replaced)
          .try_emplace(start->subject, event.time);
    }
    if (const RemediationStep* const failure = event.remediation("failed")) {
      replaced_since.erase(failure->subject), silent_replaced.erase(failure->subject);
    }
    if (const ObjectSeen* const pod = event.workload_pod()) {
      // A kubelet reports that a pod has terminated before the pod is deleted. A pod that is deleted while Running was deleted by force.
      const bool is_forced = pod->is_deleted() && pod->phase == "Running" && replaced_since.contains(pod->node);
      if (!is_forced && (pod->is_deleted() || pod->deleting)) node_of.erase(pod->subject);
      else node_of[pod->subject] = pod->node;
    }
    if (event.node() == nullptr) continue;
    const std::string node = event.node()->name();
    paused[node].set(event.time, event.node()->wish == "leave_alone");
    if (event.node()->is_healthy()) {
      ready.insert(node);
      if (silent_replaced.contains(node)) replaced_since.try_emplace(node, event.time);
      continue;
    }
    ready.erase(node);
    const auto begun = replaced_since.extract(node);
    const bool came_back = silent_replaced.contains(node);
    if (!begun || (came_back && event.time - begun.mapped() <= node_return_delay)) continue;
    ++judged;
    const auto left = static_cast<std::size_t>(std::ranges::count_if(node_of, [&node](const auto& pod) { return pod.second == node; }));
    // The healer counts from its decision, which it may report later.
    const Duration drained_for = event.time - begun.mapped() - held_up(run, paused[node], {begun.mapped(), event.time});
    if (left > 0 && 2 * drained_for < run.timers.healer_unhealthy_after) {
      found.within({came_back ? "came_back" : "not_drained", node},
                   {came_back ? event.time - node_return_delay : begun.mapped(), event.time},
                   node + " was removed with " + counted(left, "pod") + " on it, after the node healer had " + describe(drained_for) +
                       " to drain it");
    }
  }
  return judged == 0 ? found.nothing_to_judge("no worker that was Ready was replaced")
                     : found.held("each was empty when it was removed, or its drain had timed out");
}

}  // namespace

const GuaranteeType guarantee::drained_before_replaced{
    .name = "drained_before_replaced",
    .claim = "No Ready worker lost its machine before it was drained",
    .when = "a replaced worker was Ready, or had been Ready again for 30 s",
    .details =
        "The node healer must try to evict the pods for half of `healer_unhealthy_after`. Time in which it was paused or not running does "
        "not count.",
    .judge = judge_drained_first};

}  // namespace skidpad::suites::node_healing
