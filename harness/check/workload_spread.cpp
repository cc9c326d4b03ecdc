#include "harness/check/workload_spread.hpp"

#include "harness/check/calm.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/placed_workload.hpp"
#include "harness/check/spreader_prompt.hpp"

namespace skidpad::check {

std::string deployment_of(std::string_view pod_subject) {
  pod_subject.remove_prefix(std::string_view("Pod/").size());
  for (int part = 0; part < 2; ++part) pod_subject = pod_subject.substr(0, pod_subject.rfind('-'));
  return std::string(pod_subject);
}

ConductResult check_workload_spread(const history::RunRecord& record) {
  // A controller that looks from time to time moves a few pods first.
  const Duration time_to_fill = 2 * record.header.timers.healer_poll_interval + std::chrono::seconds(5);
  PlacedWorkload cluster;
  bool ended = false;
  for (const history::Event& event : record.events) {
    ended = history::is_cleanup(event);
    if (ended) std::erase_if(cluster.workers, [&](const auto& worker) { return event.time - worker.second < time_to_fill; });
    if (ended) break;
    cluster.follow(event);
  }
  if (!ended) return {Verdict::unknown, "the record ends before the run did"};
  if (cluster.node_of.empty() || cluster.workers.size() < 2) return {Verdict::not_applicable, "no workload that several workers could share"};
  ConductResult result;
  for (const auto& [deployment, where] : cluster.uneven()) result.evidence.push_back(where);
  const auto lingering = times_of(record, [](const history::FaultInterval& fault) { return fault.lingers > Duration::zero(); });
  if (!result.evidence.empty() && overlaps(lingering, history::end_time(record) - time_to_fill, history::end_time(record))) return {Verdict::not_applicable, "controllers may still feel a fault"};
  if (result.evidence.empty()) result.evidence = find_idle_spreader(record);
  if (!result.evidence.empty()) return {Verdict::fail, result.evidence.front(), std::move(result.evidence)};
  return {Verdict::pass, "no two of " + std::to_string(cluster.workers.size()) + " workers differ by more than one pod"};
}

const GuaranteeType guarantee::workload_spread{.name = "workload_spread",
                                               .claim = "In the end the workload was spread evenly over the workers",
                                               .meaning = "in the end no worker has two pods of a Deployment more than another, and the pod spreader never leaves it so for long",
                                               .judged = Judged::when_asked,
                                               .judge = of_record<check_workload_spread>};

}  // namespace skidpad::check
