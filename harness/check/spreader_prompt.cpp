#include "harness/check/spreader_prompt.hpp"

#include <algorithm>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/placed_workload.hpp"
#include "harness/check/workload_spread.hpp"
#include "harness/history/spread_patience.hpp"

namespace skidpad::check {
namespace {

bool is_of_workload_pod(const history::Event& event) { return event.subject.starts_with("Pod/") && runtime::text_at(event.fields, {"layer"}) == "workload"; }

void add_idle_times(const history::RunRecord& record, const std::string& deployment, std::vector<std::string>& evidence) {
  const history::Timers& timers = record.header.timers;
  // It hears of changes by a watch, which may be slow to come back. A drain is its owner's wish, and hinders nobody.
  const std::vector<Disturbance> hindered = hindrances(record, [](const history::FaultInterval& fault) { return fault.kind == "drain_node"; });
  const Duration due_after = std::max<Duration>(history::spread_retry(timers) / 4, std::chrono::seconds(40));

  PlacedWorkload workload;
  std::size_t pods_max = 0;
  Duration changed{}, rests_until{};
  for (const history::Event& event : record.events) {
    const bool is_pod = is_of_workload_pod(event) && deployment_of(event.subject) == deployment;
    if (!is_pod && !(event.kind == history::event_kind::object && event.subject.starts_with("Node/")) && !history::is_cleanup(event)) continue;
    if (workload.node_of.size() == pods_max && workload.unready.empty() && event.time - changed > time_to_look(record)) {
      const auto uneven = workload.uneven();
      if (uneven.empty() && !overlaps(hindered, changed - due_after, event.time)) rests_until = Duration::zero();
      const Duration idle = longest_calm(hindered, std::max(changed, rests_until), event.time);
      if (!uneven.empty() && idle > due_after) evidence.push_back("until " + describe(event.time) + ": " + uneven.begin()->second + ", and for " + describe(idle) + " nothing was moved");
    }
    if (history::is_cleanup(event)) break;
    changed = event.time;
    const auto was_on = workload.node_of.find(event.subject);
    const bool is_taken = was_on != workload.node_of.end() && workload.workers.contains(was_on->second) && !runtime::bool_at(event.fields, {"healthy"});
    if (is_taken) rests_until = event.time + history::spread_retry(timers);
    workload.follow(event);
    pods_max = std::max(pods_max, workload.node_of.size());
  }
}

}  // namespace

std::vector<std::string> find_idle_spreader(const history::RunRecord& record) {
  const auto is_its_lease = [](const history::Event& event) { return event.subject == "Lease/kube-system/pod-spreader"; };
  if (std::none_of(record.events.begin(), record.events.end(), is_its_lease)) return {};
  std::set<std::string> deployments;
  std::vector<std::string> evidence;
  for (const history::Event& event : record.events) {
    if (is_of_workload_pod(event)) deployments.insert(deployment_of(event.subject));
  }
  for (const std::string& deployment : deployments) add_idle_times(record, deployment, evidence);
  return evidence;
}

}  // namespace skidpad::check
