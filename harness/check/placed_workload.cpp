#include "harness/check/placed_workload.hpp"

#include <algorithm>

#include "harness/check/describe.hpp"
#include "harness/check/workload_spread.hpp"

namespace skidpad::check {

using runtime::bool_at;
using runtime::text_at;

void PlacedWorkload::follow(const history::Event& event) {
  if (event.kind != history::event_kind::object) return;
  const bool gone = text_at(event.fields, {"change"}) == "deleted", is_well = !gone && bool_at(event.fields, {"healthy"});
  if (event.subject.starts_with("Node/") && bool_at(event.fields, {"worker"})) {
    const std::string node = event.subject.substr(std::string_view("Node/").size());
    if (is_well && !bool_at(event.fields, {"unschedulable"})) workers.try_emplace(node, event.time);
    else workers.erase(node);
  }
  if (!event.subject.starts_with("Pod/") || text_at(event.fields, {"layer"}) != "workload") return;
  if (is_well) node_of[event.subject] = text_at(event.fields, {"node"});
  else node_of.erase(event.subject);
  if (is_well || gone) unready.erase(event.subject);
  else unready.insert(event.subject);
}

std::map<std::string, std::string> PlacedWorkload::uneven() const {
  std::map<std::string, std::map<std::string, std::size_t>> counts;  ///< by Deployment and node
  for (const auto& [pod, node] : node_of) {
    if (workers.contains(node)) ++counts[deployment_of(pod)][node];
  }
  std::map<std::string, std::string> found;
  for (auto& [deployment, by_node] : counts) {
    for (const auto& [worker, since] : workers) by_node.try_emplace(worker);
    const auto fewer = [](const auto& a, const auto& b) { return a.second < b.second; };
    const auto most = std::max_element(by_node.begin(), by_node.end(), fewer), least = std::min_element(by_node.begin(), by_node.end(), fewer);
    if (most->second >= least->second + 2) found[deployment] = deployment + " has " + counted(most->second, "pod") + " on " + most->first + " and " + std::to_string(least->second) + " on " + least->first;
  }
  return found;
}

}  // namespace skidpad::check
