#include "harness/scenario/planning/run_length.hpp"

#include "harness/check/describe.hpp"
#include "harness/check/patience.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

namespace {

/// For the workload to start and stop, and for the last check of each node: 30 to 170 s on kind clusters.
constexpr Duration around_faults = 90s;
/// The time to upgrade one node to the next minor release, on kind clusters.
constexpr Duration upgrade_of_node = 3min;

}  // namespace

RunLength length_of(const RunPlan& plan) {
  Duration calm = plan.resolved(plan.scenario.steady_state.hold) + around_faults;
  const auto& faults = plan.scenario.faults;
  if (!faults.empty() && faults.front().at) calm += plan.resolved(*faults.front().at);
  const Duration deadline = plan.resolved(plan.scenario.deadline);
  const Duration upgrade =
      plan.scenario.controllers.have(cluster::Duty::upgrades_cluster) ? upgrade_of_node * node_count(plan.scenario.topology) : 0s;
  return {calm + std::min(std::max(plan.faults_last, upgrade), deadline), calm + deadline};
}

std::string in_minutes(Duration duration) { return check::describe(std::chrono::ceil<std::chrono::minutes>(duration)); }

std::string in_words(const RunLength& length) {
  return "about " + in_minutes(length.usual) + ", and " + in_minutes(length.hopeless) + " if the cluster does not recover";
}

}  // namespace skidpad::scenario
