#include "harness/scenario/running/diagnosis.hpp"

#include "harness/client/kubernetes/pod_trouble.hpp"
#include "harness/client/kubernetes/selector.hpp"
#include "harness/history/events.hpp"

namespace skidpad::scenario {
namespace {

using Objects = std::vector<client::ObjectPointer>;
using runtime::integer_at;
using runtime::text_at;

/// The limit for each kind of problem. More diagnoses seldom add anything.
constexpr int diagnoses_max = 5;

Task<Objects> list_briefly(RunContext& run, client::ResourceType type) {
  auto listing = run.admin->list(type, client::ListOptions());
  auto listed = co_await runtime::with_timeout(run.runtime, std::chrono::seconds(2), std::move(listing));
  co_return listed ? std::move(listed.value().items) : Objects();
}

void record(RunContext& run, const std::string& subject, std::string why) {
  run.recorder.event(run.now(), subject, history::Diagnosis{.why = std::move(why)});
}

/// Records pods that are still on a cordoned node because their disruption budget allows no eviction.
void record_held_drains(RunContext& run, const Objects& nodes, const Objects& pods, const Objects& budgets) {
  std::set<std::string> cordoned;
  for (const auto& node : nodes) {
    if (runtime::bool_at(*node, {"spec", "unschedulable"})) cordoned.insert(client::name_of(*node));
  }
  int count = 0;
  for (const auto& budget : budgets) {
    const auto selector = client::Selector::from_label_selector(runtime::find(*budget, {"spec", "selector"}));
    if (!selector || integer_at(*budget, {"status", "disruptionsAllowed"}) > 0) continue;
    for (const auto& pod : pods) {
      const std::string node = text_at(*pod, {"spec", "nodeName"});
      const bool is_held = cordoned.contains(node) && !client::is_deleting(*pod) &&
                           client::namespace_of(*pod) == client::namespace_of(*budget) && selector.value().matches(client::labels_of(*pod));
      if (is_held && ++count <= diagnoses_max) {
        record(run, "Node/" + node,
               "cannot be drained: PodDisruptionBudget " + client::key_of(*budget) + " does not allow the eviction of pod " +
                   client::key_of(*pod) + " (" + std::to_string(integer_at(*budget, {"status", "currentHealthy"})) + " healthy, " +
                   std::to_string(integer_at(*budget, {"status", "desiredHealthy"})) + " required)");
      }
    }
  }
}

/// Records ReplicaSets that cannot create pods, as when a webhook or a quota refuses them.
void record_refused_pods(RunContext& run, const Objects& replica_sets) {
  int count = 0;
  for (const auto& set : replica_sets) {
    if (client::condition_status(*set, "ReplicaFailure") == "True" && ++count <= diagnoses_max) {
      record(run, "ReplicaSet/" + client::key_of(*set),
             "cannot create pods: " + text_at(client::condition_of(*set, "ReplicaFailure"), {"message"}));
    }
  }
}

/// Skips the pods on a node that is not Ready, which would add no information.
void record_unready_pods(RunContext& run, const Objects& nodes, const Objects& pods) {
  int count = 0;
  for (const auto& pod : pods) {
    const auto is_its_lost_node = [name = text_at(*pod, {"spec", "nodeName"})](const auto& node) {
      return client::name_of(*node) == name && !client::is_node_ready(*node);
    };
    if (client::is_pod_ready(*pod) || client::is_pod_finished(*pod) || std::ranges::any_of(nodes, is_its_lost_node)) continue;
    if (const std::string trouble = client::pod_trouble(*pod); !trouble.empty() && ++count <= diagnoses_max) {
      record(run, "Pod/" + client::key_of(*pod), "is not Ready: " + trouble);
    }
  }
}

}  // namespace

Task<void> record_diagnosis(RunContext& run) {
  if (!run.admin) co_return;
  const Objects nodes = co_await list_briefly(run, client::types::nodes);
  if (nodes.empty()) co_return;  // no API answers, which the record shows already
  const Objects pods = co_await list_briefly(run, client::types::pods);
  const Objects budgets = co_await list_briefly(run, client::types::pod_disruption_budgets);
  const Objects replica_sets = co_await list_briefly(run, client::types::replica_sets);
  record_held_drains(run, nodes, pods, budgets);
  record_refused_pods(run, replica_sets);
  record_unready_pods(run, nodes, pods);
}

}  // namespace skidpad::scenario
