#include "harness/check/remediations.hpp"
#include "harness/check/tolerances.hpp"

namespace skidpad::check {

std::vector<Remediation> remediations(const Observed& run) {
  std::vector<Remediation> all;
  std::map<std::string, bool> is_healthy;
  std::map<std::string, Duration> last_healthy;
  const bool are_workers_known = !run.workers().empty();  // earlier releases did not record which nodes these are
  for (const Seen& event : run.events) {
    if (const ObjectSeen* const node = are_workers_known ? event.worker() : event.node()) {
      if (node->is_deleted()) is_healthy.erase(node->name());
      else if (node->healthy && std::exchange(is_healthy[node->name()], *node->healthy)) last_healthy[node->name()] = event.time;
    }
    const auto* const step = event.as<RemediationStep>();
    if (step == nullptr) continue;
    const auto open = std::ranges::find_if(all, [step](const Remediation& one) { return one.node == step->subject && !one.ended; });
    if (step->state == "started" && open == all.end()) {
      Remediation& begun = all.emplace_back(Remediation{.node = step->subject, .started = event.time, .nodes_known = is_healthy.size()});
      for (const auto& [node, healthy] : is_healthy) {
        const bool is_news = node != begun.node && last_healthy.contains(node) && event.time - last_healthy.at(node) < healer_event_delay;
        begun.nodes_unhealthy += healthy || is_news ? 0 : 1;
      }
    } else if ((step->state == "finished" || step->state == "failed") && open != all.end()) {
      open->ended = event.time;
      open->finished = step->state == "finished";
    }
  }
  return all;
}

std::size_t count_retired_workers(const Observed& run) {
  std::set<std::string> retired;
  for (const Seen& event : run.events) {
    const ObjectSeen* const node = event.node();
    if (node != nullptr && node->is_deleted() && node->wish == "leave_alone") retired.insert(node->subject);
    else if (node != nullptr) retired.erase(node->subject);
  }
  return retired.size();
}

}  // namespace skidpad::check
