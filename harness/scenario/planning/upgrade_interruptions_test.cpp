// Scenarios that interrupt an upgrade, as files, and the steps that a record shows.
#include "harness/scenario/planning/upgrade_interruptions.hpp"

#include <gtest/gtest.h>

#include "harness/scenario/finder.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/planning/run_plan.hpp"
#include "harness/scenario/triggers.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::scenario {
namespace {

Scenario bundled_scenario(const std::string& name) { return load_scenario(find_scenario(name, SKIDPAD_SOURCE_DIR "/scenarios")); }

history::Event told(int second, const char* reason, const char* message) {
  history::Event event;
  event.time = std::chrono::seconds(second);
  event.kind = history::event_kind::kubernetes_event;
  event.fields = {{"source", "version-operator"}, {"reason", reason}, {"message", message}};
  return event;
}

TEST(UpgradeSteps, AreThoseThatWereTold) {
  history::RunRecord record;
  record.events = {told(1, "UpgradeStarted", "from v1.32.13"),
                   told(1, "ComponentStarted", "version-operator goes to v1.33.12"),
                   told(5, "ComponentStarted", "kube-apiserver goes to v1.33.12"),
                   told(9, "ApiServerReplaced", "1 of 3"),
                   told(12, "ApiServerReplaced", "2 of 3"),
                   told(15, "ComponentCompleted", "kube-apiserver: 3 of 3"),
                   told(16, "NodeDrained", "nothing runs there")};
  const std::vector<std::string> steps = {"version_operator:component_started:version_operator",
                                          "version_operator:component_started:kube_apiserver", "version_operator:api_server_replaced",
                                          "version_operator:node_drained"};
  EXPECT_EQ(upgrade_steps(record), steps);
  EXPECT_EQ(title_of_step(steps[1]), "kube-apiserver begins");
  EXPECT_EQ(title_of_step(steps[2]), "API server replaced");
}

// Each is a file that can be read, planned and run by itself, whatever the interruption and the longest of the steps.
TEST(InterruptedUpgrade, IsAScenarioOfItsOwn) {
  for (const char* name : {"upgrade", "upgrade-automatic"}) {
    const Scenario upgrade = undisturbed_upgrade(bundled_scenario(name));
    for (const Trigger& trigger : triggers()) {
      if (!trigger.text.starts_with("version_operator:")) continue;
      for (const Interruption& interruption : upgrade_interruptions()) {
        if (interruption.needs_self_hosted && upgrade.topology.hosting != Hosting::self_hosted) continue;
        const Scenario made = interrupted_upgrade(upgrade, trigger.text, interruption);
        const std::string text = write_scenario(made);
        Scenario read;
        ASSERT_NO_THROW(read = parse_scenario(text, made.name + ".yaml")) << text;
        EXPECT_EQ(read, made) << text;
        EXPECT_EQ(plan_run(read, DriverName::sim, {}).not_applicable, "") << text;
      }
    }
  }
}

}  // namespace
}  // namespace skidpad::scenario
