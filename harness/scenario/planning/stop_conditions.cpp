#include "harness/scenario/planning/stop_conditions.hpp"

#include "harness/cluster/existing_cluster.hpp"

namespace skidpad::scenario {
namespace {

/// Keeps whichever limit is reached first, as compared by `first`.
template <class T, class First>
void take_stricter(std::optional<T>& limit, const std::optional<T>& other, First first) {
  if (other && (!limit || first(*other, *limit))) limit = other;
}

}  // namespace

client::StopConditions stop_conditions_of(const RunPlan& plan) {
  client::StopConditions both;
  if (plan.options.existing) both = plan.options.existing->stop_when;
  const StopWhen& own = plan.scenario.stop_when;
  const auto count = [](const std::optional<std::uint32_t>& value) { return value ? std::optional<std::size_t>(*value) : std::nullopt; };
  if (own.api_down) take_stricter(both.api_down, std::optional(plan.resolved(*own.api_down)), std::less<>());
  take_stricter(both.nodes_ready_below, count(own.nodes_ready_below), std::greater<>());
  take_stricter(both.etcd_healthy_below, count(own.etcd_healthy_below), std::greater<>());
  take_stricter(both.pods_ready_below, count(own.pods_ready_below), std::greater<>());
  return both;
}

std::optional<Problem> check_stop_conditions(const Scenario& scenario) {
  std::uint32_t pods = 0;
  for (const WorkloadDeployment& deployment : scenario.workload.deployments) pods += deployment.replicas;
  const auto beyond = [](std::string_view key, const std::optional<std::uint32_t>& floor, std::uint32_t all,
                         std::string_view what) -> std::optional<Problem> {
    if (!floor || *floor <= all) return std::nullopt;
    return Problem{"stop_when." + std::string(key), "is " + std::to_string(*floor) + ", and there are never more than " +
                                                        std::to_string(all) + " " + std::string(what) + "; expected at most " +
                                                        std::to_string(all)};
  };
  if (auto found = beyond("nodes_ready_below", scenario.stop_when.nodes_ready_below, node_count(scenario.topology), "nodes")) return found;
  if (auto found = beyond("etcd_healthy_below", scenario.stop_when.etcd_healthy_below, scenario.topology.etcd, "members")) return found;
  if (scenario.is_workload_installed()) return std::nullopt;
  return beyond("pods_ready_below", scenario.stop_when.pods_ready_below, pods, "pods");
}

}  // namespace skidpad::scenario
