#include "harness/scenario/charts/steady_looks.hpp"

#include "harness/check/describe.hpp"
#include "harness/check/subjects.hpp"
#include "harness/client/kubernetes/daemon_pod.hpp"
#include "harness/client/kubernetes/selector.hpp"
#include "harness/scenario/charts/chart_watcher.hpp"
#include "harness/scenario/charts/release_looks.hpp"
#include "harness/scenario/install/needed_objects.hpp"
#include "harness/scenario/objects/readiness.hpp"
#include "harness/scenario/subjects/subject_board.hpp"

namespace skidpad::scenario {
namespace steady_looks {
namespace {

history::ReplicasSeen replicas_now(const RunContext& run) {
  std::map<std::string, history::ReplicasSeen::Workload> workloads;
  for (const client::ObjectPointer& pod : run.subjects->ready_pods()) {
    workloads[workload_of(*pod)].nodes.push_back(runtime::text_at(*pod, {"spec", "nodeName"}));
  }
  for (auto& [id, workload] : workloads) workload.object.id = id;
  for (const Manifest& manifest : run.installed) {
    if (const auto found = workloads.find(subject_id(manifest.object)); found != workloads.end()) {
      found->second.object = chart_object(manifest);
    }
  }
  history::ReplicasSeen seen{.workers = std::ssize(run.view->worker_names())};
  for (auto& [id, workload] : workloads) seen.workloads.push_back(std::move(workload));
  return seen;
}

/// The API refuses to evict a pod that two budgets select.
history::BudgetsSeen budgets_now(const RunContext& run, const std::vector<Manifest>& budgets) {
  history::BudgetsSeen seen;
  std::map<std::string, std::string> budget_of_pod;
  for (const Manifest& manifest : budgets) {
    history::BudgetsSeen::Budget& budget = seen.budgets.emplace_back();
    budget.object = chart_object(manifest);
    budget.allowed = runtime::integer_at(manifest.object, {"status", "disruptionsAllowed"});
    const auto selector = client::Selector::from_label_selector(runtime::find(manifest.object, {"spec", "selector"}));
    for (const client::ObjectPointer& pod : run.view->pod_informer().store().in_namespace(client::namespace_of(manifest.object))) {
      if (!selector || !selector.value().matches(client::labels_of(*pod)) || !client::is_pod_ready(*pod)) continue;
      if (client::comes_back_to_its_node(*pod)) continue;
      ++budget.pods;
      const auto [first, is_first] = budget_of_pod.try_emplace(client::key_of(*pod), budget.object.id);
      if (!is_first) budget.overlaps = first->second;
    }
  }
  return seen;
}

}  // namespace
}  // namespace steady_looks

std::string first_unscaled_workload(const RunContext& run) {
  for (const Manifest& manifest : run.installed) {
    if (!manifest.is_steady || manifest.object["kind"] != "HorizontalPodAutoscaler") continue;
    const Json& spec = runtime::find(manifest.object, {"spec"});
    for (const NeededObject& target : objects_needed_by(manifest.object)) {
      const history::SubjectSeen* const workload =
          api_group_of(target.object) == "apps" ? run.subjects->find(subject_id(target.object)) : nullptr;
      // At 0 replicas, autoscaling is switched off.
      const std::int64_t size = workload != nullptr && target.object["kind"] != "DaemonSet" ? workload->wanted : 0;
      if (size == 0 || (size >= runtime::integer_at(spec, {"minReplicas"}, 1) && size <= runtime::integer_at(spec, {"maxReplicas"}))) {
        continue;
      }
      return manifest_title(target.object) + " asks for " + check::counted(std::size_t(size), "pod");
    }
  }
  return "";
}

Task<void> look_at_installed(RunContext& run) {
  using namespace steady_looks;
  if (asks_for(run, "replicas_spread")) run.recorder.event(run.now(), "before", replicas_now(run));
  if (!asks_for(run, "drains_allowed")) co_return;
  std::vector<Manifest> installed = run.installed;
  if (run.charts != nullptr) std::ranges::copy(run.charts->hooks(), std::back_inserter(installed));
  std::erase_if(installed, [](const Manifest& one) { return one.object["kind"] != "PodDisruptionBudget"; });
  ObjectApplier applier(run);
  ReleaseLooks looks(run, applier);
  const auto budgets = co_await looks.live(std::move(installed));
  if (!budgets) run.abort("reading the disruption budgets: " + budgets.error().message);
  const history::BudgetsSeen seen = budgets_now(run, budgets.value());
  run.recorder.event(run.now(), "before", seen);
  const auto blocking = std::ranges::find_if(seen.budgets, &history::BudgetsSeen::Budget::blocks_drains);
  const bool drains = std::ranges::any_of(run.plan.scenario.faults, [](const Fault& fault) { return fault.kind->word == "drain_node"; });
  if (drains && blocking != seen.budgets.end()) run.abort("no drain is tried, because of " + check::subject_title(blocking->object.id));
}

}  // namespace skidpad::scenario
