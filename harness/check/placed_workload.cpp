#include "harness/check/placed_workload.hpp"

#include "harness/check/describe.hpp"

namespace skidpad::check {

std::string deployment_of(std::string_view pod_subject) {
  pod_subject.remove_prefix(std::string_view("Pod/").size());
  for (int part = 0; part < 2; ++part) pod_subject = pod_subject.substr(0, pod_subject.rfind('-'));
  return std::string(pod_subject);
}

void PlacedWorkload::follow(const Seen& event) {
  if (const ObjectSeen* const worker = event.worker()) {
    if (worker->is_healthy() && !worker->unschedulable) workers.try_emplace(worker->name(), event.time);
    else workers.erase(worker->name());
  }
  const ObjectSeen* const pod = event.workload_pod();
  if (pod == nullptr) return;
  if (pod->is_healthy()) node_of[pod->subject] = pod->node;
  else node_of.erase(pod->subject);
  if (pod->is_healthy() || pod->is_deleted()) unready.erase(pod->subject);
  else unready.insert(pod->subject);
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
    const auto most = std::max_element(by_node.begin(), by_node.end(), fewer),
               least = std::min_element(by_node.begin(), by_node.end(), fewer);
    if (most->second >= least->second + 2) {
      found[deployment] = deployment + " has " + counted(most->second, "pod") + " on " + most->first + " and " +
                          std::to_string(least->second) + " on " + least->first;
    }
  }
  return found;
}

}  // namespace skidpad::check
