#include "harness/check/workload_spread.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using runtime::bool_at;
using runtime::text_at;

/// Where pods may go, and where they are.
struct Cluster {
  std::map<std::string, Duration> workers;  ///< since when they take pods
  std::map<std::string, std::string> node_of;  ///< by pod

  void follow(const history::Event& event) {
    const bool gone = text_at(event.fields, {"change"}) == "deleted";
    if (event.subject.starts_with("Node/") && bool_at(event.fields, {"worker"})) {
      const std::string node = event.subject.substr(std::string_view("Node/").size());
      if (!gone && bool_at(event.fields, {"healthy"}) && !bool_at(event.fields, {"unschedulable"})) workers.try_emplace(node, event.time);
      else workers.erase(node);
    }
    if (event.subject.starts_with("Pod/") && text_at(event.fields, {"layer"}) == "workload") {
      if (!gone && bool_at(event.fields, {"healthy"})) node_of[event.subject] = text_at(event.fields, {"node"});
      else node_of.erase(event.subject);
    }
  }
};

}  // namespace

std::string deployment_of(std::string_view pod_subject) {
  pod_subject.remove_prefix(std::string_view("Pod/").size());
  for (int part = 0; part < 2; ++part) pod_subject = pod_subject.substr(0, pod_subject.rfind('-'));
  return std::string(pod_subject);
}

ConductResult check_workload_spread(const history::RunRecord& record) {
  // A controller that looks from time to time moves a few pods first.
  const Duration time_to_fill = 2 * record.header.timers.healer_poll_interval + std::chrono::seconds(5);
  Cluster cluster;
  bool ended = false;
  for (const history::Event& event : record.events) {
    ended = history::is_cleanup(event);
    if (ended) std::erase_if(cluster.workers, [&](const auto& worker) { return event.time - worker.second < time_to_fill; });
    if (ended) break;
    if (event.kind == history::event_kind::object) cluster.follow(event);
  }
  if (!ended) return {Verdict::unknown, "the record ends before the run did"};
  std::map<std::string, std::map<std::string, std::size_t>> counts;  ///< by Deployment and node
  for (const auto& [pod, node] : cluster.node_of) {
    auto& by_node = counts[deployment_of(pod)];
    for (const auto& [worker, since] : cluster.workers) by_node[worker];
    if (cluster.workers.contains(node)) ++by_node[node];
  }
  if (counts.empty() || cluster.workers.size() < 2) return {Verdict::not_applicable, "no workload that several workers could share"};
  ConductResult result;
  for (const auto& [deployment, by_node] : counts) {
    const auto fewer = [](const auto& a, const auto& b) { return a.second < b.second; };
    const auto most = std::max_element(by_node.begin(), by_node.end(), fewer), least = std::min_element(by_node.begin(), by_node.end(), fewer);
    if (most->second >= least->second + 2)
      result.evidence.push_back(deployment + " has " + counted(most->second, "pod") + " on " + most->first + " and " + std::to_string(least->second) + " on " + least->first);
  }
  const auto lingering = times_of(record, [](const history::FaultInterval& fault) { return fault.lingers > Duration::zero(); });
  if (!result.evidence.empty() && overlaps(lingering, history::end_time(record) - time_to_fill, history::end_time(record))) return {Verdict::not_applicable, "controllers may still feel a fault"};
  if (!result.evidence.empty()) return {Verdict::fail, result.evidence.front(), std::move(result.evidence)};
  return {Verdict::pass, "no two of " + std::to_string(cluster.workers.size()) + " workers differ by more than one pod"};
}

const GuaranteeType guarantee::workload_spread{.name = "workload_spread",
                                               .claim = "In the end the workload was spread evenly over the workers",
                                               .meaning = "in the end no worker has two pods of a Deployment more than another",
                                               .judged = Judged::when_asked,
                                               .judge = of_record<check_workload_spread>};

}  // namespace skidpad::check
