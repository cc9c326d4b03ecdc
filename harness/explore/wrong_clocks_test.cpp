#include "harness/explore/wrong_clocks.hpp"

#include <gtest/gtest.h>

#include "harness/explore/side_faults.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::explore {
namespace {

TEST(WrongClocks, HitOnlyTheControllerOnAControlPlane) {
  scenario::Scenario scenario = scenario::load_scenario(SKIDPAD_SOURCE_DIR "/scenarios/conformance/node-loss.yaml");
  scenario.faults = {optional_fault("clock_jump", "all_control_planes"), optional_fault("clock_jump", "node_healer_leader"),
                     optional_fault("clock_jump", "one_worker")};
  mislead_controllers_alone(scenario);
  EXPECT_EQ(scenario.faults[0], optional_fault("process_clock_jump", "all_control_planes", "node_healer"));
  EXPECT_EQ(scenario.faults[1], optional_fault("process_clock_jump", "all_control_planes", "node_healer"));
  EXPECT_EQ(scenario.faults[2], optional_fault("clock_jump", "one_worker"));
}

}  // namespace
}  // namespace skidpad::explore
