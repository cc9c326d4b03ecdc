// Exactly the expected number of nodes was replaced, and the healer's own counter moved by as much.
#include <cmath>

#include "harness/check/metrics.hpp"
#include "harness/suites/core/events.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

/// For a controller whose Events we do not know, counts its orders to the machine provider instead.
Findings judge_orders(const Observed& run, std::int64_t wanted) {
  Findings found;
  std::int64_t ordered = 0;
  if (const auto* const asked = run.last<core::MachineRequests>()) {
    for (const auto& request : asked->requests) ordered += request.verb == "create" ? request.tries - request.failures : 0;
  }
  const std::string told = counted(std::size_t(ordered), "new machine") + " ordered";
  if (ordered != wanted) {
    found.missed({"count", "workers"}, {run.end, run.end}, told + ", expected " + std::to_string(wanted)),
        found.violations.back().by_absence = ordered < wanted;
  }
  return found.held(told + ", as expected");
}

Findings judge_nodes_replaced(const Observed& run) {
  Findings found;
  if (!run.expected.nodes_replaced) return found.nothing_to_judge("expect.nodes_replaced is not set");
  const std::int64_t wanted = *run.expected.nodes_replaced;
  const std::string& metric = run.expected.remediation_metric;
  if (metric.empty()) return judge_orders(run, wanted);
  std::vector<Duration> ends;
  for (const Remediation& one : remediations(run)) {
    if (one.finished) ends.push_back(*one.ended);
    found.notes.push_back(one.node + ": started " + describe(one.started) +
                          (one.ended ? (one.finished ? ", finished " : ", failed ") + describe(*one.ended) : ", never ended"));
  }
  const std::string events_say = std::to_string(ends.size()) + " replaced by events";
  if (std::ssize(ends) != wanted) {
    found.missed({"count", "workers"}, {run.end, run.end}, events_say + ", expected " + std::to_string(wanted));
    found.violations.back().by_absence = std::ssize(ends) < wanted;
    return found.cannot_tell(events_say);
  }
  const std::optional<double> increase = counter_increase(run.metrics, metric, run.expected.remediation_labels);
  // A labelled counter that never moved has no series.
  const bool was_scraped = std::ranges::any_of(
      run.metrics, [](const history::MetricSample& sample) { return sample.metric.starts_with("controller_node_healer_"); });
  if (!increase && wanted == 0) return found.held("none replaced, and " + metric + " never appeared");
  if (!increase && !was_scraped) return found.cannot_tell(events_say + ", but " + metric + " was never scraped");
  const std::int64_t moved = std::llround(increase.value_or(0));
  const Interval counting = ends.empty() ? Interval{run.end, run.end} : Interval{ends.front() - heard_late_max, ends.back() + run.look};
  if (moved != wanted) {
    found.within({std::abs(moved - wanted) > wanted ? "counter_far_off" : "counter", "node-healer"}, counting,
                 metric + " rose by " + std::to_string(moved) + ", expected " + std::to_string(wanted));
  }
  return found.held(std::to_string(wanted) + " replaced, by events and by the healer's counter");
}

}  // namespace

const GuaranteeType guarantee::nodes_replaced_exactly{
    .name = "nodes_replaced_exactly",
    .claim = "The expected number of nodes was replaced, and the node healer's counter agrees",
    .when = "`expect.nodes_replaced` is set",
    .details = "Reads `remediation` and the node healer's metrics.",
    .extent = Extent::outcome,
    .judge = judge_nodes_replaced,
    .traits = about_node_repair | about_the_end};

}  // namespace skidpad::suites::node_healing
