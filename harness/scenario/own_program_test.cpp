#include "harness/scenario/own_program.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "harness/cluster/own_controller.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::scenario {
namespace {

namespace fs = std::filesystem;

/// A folder with a scenario whose controller is started by this command, and with a script.
class OwnProgram : public ::testing::Test {
 protected:
  void SetUp() override {
    char name[] = "/tmp/skidpad-own-XXXXXX";
    folder_ = ::mkdtemp(name);
    std::ofstream(folder_ / "healer.sh") << "#!/bin/sh\n";
  }
  void TearDown() override { fs::remove_all(folder_); }

  Scenario load(const std::string& command) const {
    std::ofstream(folder_ / "mine.yaml")
        << "# It heals.\nname: mine\ntopology: {type: standalone, etcd: 1, control_plane: 1, workers: 0}\ncontrollers:\n  "
           "own_controller:\n    command: "
        << command
        << "\nsteady_state: {hold: 1s, within: 1m, nodes_ready: all}\nfaults: [{kind: kill_process, process: own_controller, target: "
           "own_controller_leader}]\n"
           "blast_radius: {nodes: 1, roles: [control_plane, etcd, worker]}\nexpect: {recovered_within: 30s}\ndeadline: 1m\n";
    return load_scenario(folder_ / "mine.yaml");
  }
  std::string error_of(const std::string& command) const {
    try {
      (void)load(command);
    } catch (const ScenarioError& error) {
      return error.what();
    }
    return "";
  }

  fs::path folder_;
};

TEST_F(OwnProgram, MustBeThere) {
  const std::string place = (folder_ / "mine.yaml").string() + ":6:14: controllers.own_controller.command: " + folder_.string();
  EXPECT_EQ(error_of("./heeler.sh --after=5s"), place + "/heeler.sh does not exist; expected your controller's program");
  EXPECT_EQ(error_of("./healer.sh"),
            place + "/healer.sh is not executable; expected a program, or after chmod +x a script that begins with #!");
  EXPECT_EQ(error_of("sh ./healer.sh"), "");
  EXPECT_EQ(error_of("sleep 10"), "");
  fs::permissions(folder_ / "healer.sh", fs::perms::owner_all);
  EXPECT_EQ(error_of("./healer.sh --after=5s"), "");
}

TEST_F(OwnProgram, IsTheSameForACopyOfTheScenario) {
  const Scenario scenario = load("sh ./healer.sh --after=5s");
  const Scenario copy = parse_scenario(write_short_scenario(scenario), "mine.yaml");
  EXPECT_EQ(own_program_file(copy.controllers.settings.at(cluster::own_controller_word)), folder_ / "healer.sh");
}

TEST_F(OwnProgram, TakesThePlaceOfOurHealerInAnyScenario) {
  Scenario scenario = load_scenario(SKIDPAD_SOURCE_DIR "/scenarios/controllers/node_healer/healer-frozen.yaml");
  put_own_controller(scenario, own_controller_by("sh ./healer.sh --after=5s", folder_));
  EXPECT_FALSE(scenario.controllers.runs("node_healer"));
  EXPECT_EQ(own_controller_of(scenario)->text(cluster::command_key), "sh " + folder_.string() + "/healer.sh --after=5s");
  EXPECT_TRUE(std::any_of(scenario.faults.begin(), scenario.faults.end(), [](const Fault& fault) {
    return fault.process == cluster::own_controller_word && to_text(fault.target) == "own_controller_leader";
  }));
  EXPECT_EQ(std::count(scenario.expect.guarantees.begin(), scenario.expect.guarantees.end(), "one_leader_acts"), 0);
  const auto contradiction = find_contradiction(scenario);
  EXPECT_FALSE(contradiction.has_value()) << contradiction->path << " " << contradiction->what;
  EXPECT_ANY_THROW(own_controller_by("./heeler.sh", folder_));
}

}  // namespace
}  // namespace skidpad::scenario
