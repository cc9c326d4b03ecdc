#include "harness/scenario/run_length.hpp"

#include "harness/check/describe.hpp"
#include "harness/check/patience.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

namespace {

/// For the workload to begin and end, and for the last look at each node: 30 to 170 s on clusters of kind.
constexpr Duration around_faults = 90s;

}  // namespace

RunLength length_of(const RunPlan& plan) {
  Duration calm = plan.resolved(plan.scenario.steady_state.hold) + around_faults;
  const auto& faults = plan.scenario.faults;
  if (!faults.empty() && faults.front().at) calm += plan.resolved(*faults.front().at);
  return {calm + plan.faults_last, calm + plan.resolved(plan.scenario.deadline)};
}

std::string in_minutes(Duration duration) { return check::describe(std::chrono::ceil<std::chrono::minutes>(duration)); }

std::string in_words(const RunLength& length) { return "about " + in_minutes(length.usual) + ", and " + in_minutes(length.hopeless) + " if the cluster does not recover"; }

}  // namespace skidpad::scenario
