#include "harness/scenario/running/prepare_fault.hpp"

#include "harness/fault/processes.hpp"

namespace skidpad::scenario {

std::string name_for_draws(const Fault& wanted, const std::string& id) {
  const std::string kind(to_word(wanted.kind));
  return id.starts_with(kind + "_") ? kind + "-" + id.substr(kind.size() + 1) : id;
}

fault::Order order_of_fault(const Fault& wanted, const std::string& id, const RunPlan& plan, const cluster::ClusterAssets& assets, const fault::Scene& scene,
                            std::vector<fault::TargetMachine> targets, std::vector<fault::TargetMachine> others, std::vector<client::ObjectPointer> pods) {
  fault::Order order{.scene = scene,
                     .id = id,
                     .seed = static_cast<std::uint32_t>(runtime::Random(plan.options.seed).split(name_for_draws(wanted, id)).next()),
                     .name = wanted.name,
                     .settings = wanted.settings,
                     .program = fault::program_of(wanted.process.value_or("")),
                     .is_healed = wanted.duration.has_value(),
                     .targets = std::move(targets),
                     .others = std::move(others),
                     .workload_namespace = plan.workload_namespace,
                     .spec = plan.cluster,
                     .assets = assets,
                     .resolved = [&plan](const TimeSpan& span) { return plan.resolved(span); }};
  order.scene.fault_id = id;
  if (wanted.hits_pods() || wanted.kind->on_pods.make != nullptr || (wanted.process == "workload" && plan.scenario.is_workload_installed())) order.pods = std::move(pods);
  order.containers = wanted.target.selection.containers;
  return order;
}

}  // namespace skidpad::scenario
