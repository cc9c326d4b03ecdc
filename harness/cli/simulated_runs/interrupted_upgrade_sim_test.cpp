// Upgrades that are interrupted at a step, on the simulator.
#include "harness/check/interrupted_upgrade.hpp"

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/runtime/run_count_testing.hpp"
#include "harness/scenario/planning/upgrade_interruptions.hpp"

namespace skidpad::cli {
namespace {

check::InterruptedUpgrade interrupted(const char* file, const char* step, const char* interruption) {
  const scenario::Scenario upgrade = scenario::undisturbed_upgrade(scenario::load_scenario(conformance(file)));
  const history::RunTexts texts = run(scenario::interrupted_upgrade(upgrade, step, *scenario::find_interruption(interruption)), 1).texts;
  const auto found = check::interrupted_upgrade(history::decode_run(texts, interruption));
  return found.value_or(check::InterruptedUpgrade{});
}

TEST(InterruptedUpgrade, GoesOnOrBack) {
  if (SKIDPAD_SANITIZED) GTEST_SKIP() << "run by the ordinary build";
  const struct {
    const char* scenario;
    const char* step;
    const char* interruption;
    check::Aftermath aftermath;
  } cases[] = {
      {"upgrade", "version_operator:component_started:kube_scheduler", "turned_back", check::Aftermath::taken_back},
      {"upgrade", "version_operator:api_server_replaced", "power_cut", check::Aftermath::went_on},
  };
  for (const auto& each : std::span(cases).first(runtime::run_count<std::size_t>(1, std::size(cases)))) {
    const check::InterruptedUpgrade upgrade = interrupted(each.scenario, each.step, each.interruption);
    EXPECT_EQ(name(upgrade.aftermath), name(each.aftermath)) << each.scenario << ", " << each.interruption << ": " << upgrade.why;
    EXPECT_EQ(upgrade.step, each.step);
  }
}

}  // namespace
}  // namespace skidpad::cli
