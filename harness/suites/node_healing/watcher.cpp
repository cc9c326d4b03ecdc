// Observes the workers after replacements: their machines, their labels, and how the pods are spread over them.
#include "harness/cluster/manifests.hpp"
#include "harness/history/spread_patience.hpp"
#include "harness/scenario/own/users_pods.hpp"
#include "harness/scenario/running/run_context.hpp"
#include "harness/suites/node_healing/judges.hpp"
#include "harness/suites/node_healing/stateful_pod_watch.hpp"
#include "harness/suites/node_healing/suite.hpp"
#include "harness/suites/node_healing/writer_watch.hpp"

namespace skidpad::scenario {
namespace {

using namespace std::chrono_literals;

class NodeHealingWatcher final : public Watcher {
 public:
  using Watcher::Watcher;

  void begin_before_creation() override {
    if (brings_applications(run_.plan.scenario)) stateful_pods_.emplace(run_);
  }

  void begin_with_workload() override {
    if (stateful_pods_) run_.tasks.spawn("stateful_pods", stateful_pods_->run());
    if (std::ranges::any_of(run_.plan.scenario.workload.deployments, &WorkloadDeployment::stateful)) {
      run_.tasks.spawn("writers", suites::node_healing::watch_writers(run_));
    }
  }

  /// If the scheduler put a pod back on the same node, the pod spreader has to wait before it tries again.
  Task<void> settle() override {
    if (!run_.asks_for(suites::node_healing::guarantee::workload_spread)) co_return;
    const Duration look_every = run_.plan.timers.healer_poll_interval;
    const Instant due = run_.runtime.now() + history::spread_retry(run_.plan.timers) + 10 * look_every;
    while (!is_workload_even() && run_.runtime.now() < due) co_await run_.runtime.sleep_for(look_every);
  }

  Task<void> audit() override {
    const bool is_ours = run_.plan.scenario.controllers.node_repair().has_value();
    const bool is_healed_by_own = run_.plan.header.expectations.remediation_metric.empty() && run_.plan.scenario.expect.nodes_replaced;
    if (!is_ours && !is_healed_by_own) co_return;
    const auto listed = co_await run_.driver.machines().list();
    suites::node_healing::Machines seen;
    if (listed) seen = count(listed.value());
    else seen.error = listed.error().message;
    if (listed && is_ours) add_labels(seen);
    run_.recorder.event(run_.now(), "after", std::move(seen));
  }

 private:
  suites::node_healing::Machines count(const std::vector<client::machines::Machine>& machines) const {
    suites::node_healing::Machines seen{.nodes = run_.view->worker_names()};
    seen.wanted = static_cast<std::int64_t>(run_.view->nodes_added()) +
                  std::ranges::count_if(run_.assets.machines, [](const auto& machine) { return is_worker_machine(machine.labels); });
    for (const auto& machine : machines) {
      if (is_worker_machine(machine.spec.labels) && machine.state != client::machines::MachineState::deleting) {
        seen.machines.push_back(machine.spec.name);
      }
    }
    const std::vector<Fault>& faults = run_.plan.scenario.faults;
    for (std::size_t index = 0; index < faults.size(); ++index) {
      if (faults[index].effects().has(history::Effect::pool_changed)) {
        seen.pools_asked[faults[index].id(index)] = faults[index].settings.text("pool");
      }
    }
    return seen;
  }

  /// Our node healer promises to pass a lost worker's labels on to its replacement.
  void add_labels(suites::node_healing::Machines& seen) const {
    const std::vector<cluster::NodePlan>& planned = run_.assets.plan.nodes;
    const bool is_zoned = std::ranges::any_of(planned, [](const cluster::NodePlan& node) { return !node.zone.empty(); });
    for (const std::string& name : seen.nodes) {
      const Json& labels = client::labels_of(*run_.view->node_informer().store().find(name));
      if (!seen.pools_asked.empty()) seen.pools[name] = runtime::text_at(labels, {cluster::pool_label}, "none");
      if (std::ranges::count(planned, name, &cluster::NodePlan::name) > 0 || name.starts_with(cluster::added_worker_prefix)) continue;
      if (!labels.contains("node-role.kubernetes.io/worker") || (is_zoned && !labels.contains("topology.kubernetes.io/zone"))) {
        seen.unlabelled.push_back(name);
      }
      if (!labels.contains(cluster::pool_label) && run_.driver.existing() == nullptr) seen.in_no_pool.push_back(name);
    }
  }

  /// Whether each workload's pod counts differ by at most one between the workers that accept pods.
  bool is_workload_even() const {
    std::map<std::string, std::size_t> open;
    for (const auto& [name, node] : run_.view->node_informer().store().objects()) {
      if (run_.view->is_worker(name) && client::is_node_ready(*node) && !runtime::bool_at(*node, {"spec", "unschedulable"})) open[name] = 0;
    }
    std::map<std::string, std::map<std::string, std::size_t>> counts;  // by owner and worker
    for (const client::ObjectPointer& pod : run_.view->pod_informer().store().in_namespace(run_.plan.workload_namespace)) {
      auto& by_node = counts.try_emplace(runtime::text_at(client::controller_of(*pod), {"name"}), open).first->second;
      if (const auto node = by_node.find(runtime::text_at(*pod, {"spec", "nodeName"}));
          node != by_node.end() && client::is_pod_ready(*pod)) {
        ++node->second;
      }
    }
    return std::ranges::all_of(counts, [](const auto& owner) {
      const auto [least, most] = std::ranges::minmax_element(owner.second, {}, [](const auto& node) { return node.second; });
      return owner.second.empty() || most->second < least->second + 2;
    });
  }

  std::optional<suites::node_healing::StatefulPodWatch> stateful_pods_;
};

}  // namespace
}  // namespace skidpad::scenario

std::unique_ptr<skidpad::scenario::Watcher> skidpad::suites::node_healing::watcher_for(scenario::RunContext& run) {
  return std::make_unique<scenario::NodeHealingWatcher>(run);
}
