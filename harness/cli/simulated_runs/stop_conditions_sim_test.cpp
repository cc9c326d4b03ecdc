// A run that a stop condition ends: it fails with the reason, and everything is taken back.
#include <gtest/gtest.h>

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"

namespace skidpad::cli {
namespace {

using namespace std::chrono_literals;

scenario::Scenario small_scenario() { return scenario::load_scenario(SKIDPAD_SOURCE_DIR "/harness/cli/testdata/small.yaml"); }

struct Case {
  const char* name;
  void (*change)(scenario::Scenario&);
  const char* reason;  ///< part of it; "" = the run goes on to its end
};

TEST(StopWhen, EndsTheRunAndTakesEverythingBack) {
  const Case cases[] = {
      {"nothing is met",
       [](scenario::Scenario& it) {
    it.stop_when.nodes_ready_below = 2;
    it.stop_when.api_down = scenario::TimeSpan(1min);
  }, ""},
      {"too few nodes",
       [](scenario::Scenario& it) {
    it.stop_when.nodes_ready_below = 3;
    it.faults.front().duration = scenario::TimeSpan(10min);  // longer than it takes to be noticed
    it.deadline = scenario::TimeSpan(20min);
  }, "2 of 3 nodes are ready, and fewer than 3 end the run"},
      {"no API",
       [](scenario::Scenario& it) {
    it.stop_when.api_down = scenario::TimeSpan(15s);
    it.faults.front().target.role = scenario::Role::control_plane;
    it.faults.front().duration = scenario::TimeSpan(5min);
    it.blast_radius.roles = {scenario::Role::control_plane, scenario::Role::etcd};
    it.expect.recovered_within.reset();
  }, "no API server has been ready for 15s"},
  };
  for (const Case& one : cases) {
    SCOPED_TRACE(one.name);
    scenario::Scenario scenario = small_scenario();
    one.change(scenario);
    const Recorded recorded = run(std::move(scenario), 1);
    const check::Judgement judgement = check::judge(recorded.texts, one.name);
    const check::Guarantee& kept = named(judgement, "stayed_within_limits");
    EXPECT_EQ(named(judgement, "nothing_left_behind").verdict, check::Verdict::pass);
    EXPECT_EQ(named(judgement, "faults_healed").verdict, check::Verdict::pass) << reasons(judgement);
    if (*one.reason == '\0') {
      EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
      EXPECT_EQ(kept.verdict, check::Verdict::pass);
      continue;
    }
    EXPECT_EQ(judgement.verdict, check::Verdict::fail);
    EXPECT_EQ(kept.verdict, check::Verdict::fail);
    EXPECT_NE(kept.reason.find(one.reason), std::string::npos) << kept.reason;
    EXPECT_LT(judgement.run_duration, 5min) << "the fault was to last longer";
  }
}

}  // namespace
}  // namespace skidpad::cli
