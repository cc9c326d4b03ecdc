// Waiting workers are replaced in this order: those that the administrator asked to replace, those without a Node, those without a machine,
// and the rest. Within each group, the oldest comes first.
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

enum class Urgency {
  asked_for,
  no_node,
  no_machine,
  silent
};

struct Waiting {
  Urgency urgency = Urgency::silent;
  std::string created;  ///< RFC 3339: sorts by age
  Duration ripe{};  ///< from then on the healer may have begun to replace it
};

/// None if the worker needs no replacement.
std::optional<Waiting> waiting_of(const ObjectSeen& node, bool is_destroyed, Duration unhealthy_after) {
  if (node.is_deleted()) return Waiting{Urgency::no_node, "", node.time};
  if (node.wish == "replace") return Waiting{Urgency::asked_for, node.created, node.time};
  if (node.wish == "leave_alone" || node.is_healthy()) return std::nullopt;
  return is_destroyed ? Waiting{Urgency::no_machine, node.created, node.time}
                      : Waiting{Urgency::silent, node.created, node.time + unhealthy_after};
}

Findings judge_urgent_first(const Observed& run) {
  Findings found;
  const std::vector<Remediation> all = remediations(run);
  std::set<std::string> destroyed, begun;
  std::map<std::string, Waiting> waiting;
  std::size_t choices = 0;
  for (const Seen& event : run.events) {
    if (const Premise* const loss = event.premise({Effect::machine_gone})) destroyed.insert(loss->nodes.begin(), loss->nodes.end());
    if (const ObjectSeen* const worker = event.worker()) {
      const std::string node = worker->name();
      const auto now = waiting_of(*worker, destroyed.contains(node), run.timers.healer_unhealthy_after);
      if (!now) waiting.erase(node);
      else if (!waiting.contains(node) || waiting.at(node).urgency != now->urgency) waiting[node] = *now;
    }
    const RemediationStep* const start = event.remediation("started");
    if (start == nullptr || !begun.insert(start->subject).second || !waiting.contains(start->subject)) continue;
    const Waiting& chosen = waiting.at(start->subject);
    for (const auto& [node, other] : waiting) {
      const auto comes_later = [&, name = node](const Remediation& one) { return one.node == name && one.started > event.time; };
      if (begun.contains(node) || other.ripe + run.look > event.time || std::ranges::none_of(all, comes_later)) continue;
      ++choices;
      if (std::tie(other.urgency, other.created) < std::tie(chosen.urgency, chosen.created)) {
        found.at({"out_of_turn", start->subject}, event.time, start->subject + " is replaced before " + node + ", which was more urgent");
      }
    }
  }
  return choices > 0 ? found.held("the most urgent came first wherever several waited")
                     : found.nothing_to_judge("no two workers waited for replacement at the same time");
}

}  // namespace

const GuaranteeType guarantee::urgent_replaced_first{.name = "urgent_replaced_first",
                                                     .claim = "When several workers needed replacement, the most urgent was replaced first",
                                                     .details = "Checks which workers were waiting when a replacement started, and why.",
                                                     .judged = Judged::when_asked,
                                                     .judge = judge_urgent_first,
                                                     .traits = about_node_repair};

}  // namespace skidpad::suites::node_healing
