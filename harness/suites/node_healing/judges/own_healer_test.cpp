#include <gtest/gtest.h>

#include "harness/check/conduct/own_healing.hpp"
#include "harness/check/judge.hpp"
#include "harness/check/testing/calls.hpp"
#include "harness/suites/node_healing/judges.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::node_healing::own_healer_test {

/// Of three workers, the first is not Ready from 100 s on.
struct OwnHealer : ::testing::Test {
  waiver_cases::Timeline run{.end = 1000s};
  history::ConductAsked asked{.heals_nodes = true, .unhealthy_after_ms = 60'000};
  history::MachineActions machines;

  OwnHealer() {
    for (const char* worker : {"worker-1", "worker-2", "worker-3"}) run.node(0s, worker, true, "added");
    run.node(100s, "worker-1", false);
    run.add(1s, "op", call_samples::renewal("a"));
  }
  void cordon(Duration time, const std::string& node) {
    run.add(time, "op", ControllerCall{.pod = "a", .verb = "patch", .resource = "nodes", .name = node, .status = 200, .marks = {"cordon"}});
  }
  history::RunRecord record() const {
    waiver_cases::Timeline whole = run;
    call_samples::frame_calls(whole, {900s, run.end}, asked);
    whole.add(run.end, "run", machines);
    return whole.finished();
  }
  /// Of fuse, patience and one at a time.
  std::string verdicts() const {
    std::string all;
    for (const auto* type : {&guarantee::fuse_respected, &guarantee::healer_patient, &guarantee::one_remediation_at_a_time}) {
      all += (all.empty() ? "" : " ") + std::string(name(judge(*type, JudgedRun(record())).verdict));
    }
    return all;
  }
};

TEST_F(OwnHealer, AllStepsOnOneNodeAreOneRemediation) {
  run.add(160s, "op",
          ControllerCall{.pod = "a",
                         .verb = "create",
                         .group = "example.com",
                         .resource = "fencings",
                         .name = "worker-1",
                         .status = 201,
                         .about_node = "worker-1"});
  machines.actions = {{"worker-1", "power off", 162'000}, {"worker-1", "power on", 163'000}};
  run.node(170s, "worker-1", true);
  cordon(180s, "worker-1");
  EXPECT_EQ(verdicts(), "pass pass pass");
  EXPECT_EQ(own_healing(JudgedRun(record())).remediations.size(), 1U);
  run.node(300s, "worker-1", false);
  machines.actions.push_back({"worker-1", "power off", 310'000});
  EXPECT_EQ(verdicts(), "pass fail pass");
}

TEST_F(OwnHealer, IsJudgedByDefaultsIfItDeclaresNothing) {
  asked = {};
  run.node(100s, "worker-2", false);
  cordon(101s, "worker-1"), cordon(102s, "worker-2");
  EXPECT_EQ(verdicts(), "fail pass fail");
  asked = {.heals_nodes = true, .max_unhealthy = 2, .at_once = 2};
  EXPECT_EQ(verdicts(), "pass pass pass");
}

TEST_F(OwnHealer, MustWaitForTheReplacement) {
  asked.max_unhealthy = 2;
  run.node(100s, "worker-2", false);
  cordon(160s, "worker-1");
  run.node(161s, "worker-1", false, "deleted"), run.node(400s, "fresh", true, "added");
  cordon(400s, "worker-2");
  EXPECT_EQ(verdicts(), "pass pass pass");
  cordon(390s, "worker-2");
  EXPECT_EQ(verdicts(), "pass pass fail");
}

TEST_F(OwnHealer, LeavesReadyNodesAlone) {
  cordon(50s, "worker-2");
  EXPECT_EQ(verdicts(), "pass fail pass");
  asked = {};
  EXPECT_EQ(verdicts(), "not_applicable not_applicable not_applicable");
  EXPECT_TRUE(own_healing(JudgedRun(record())).notes.at(0).ends_with("are not judged without heals_nodes"));
}

TEST_F(OwnHealer, IsNotBlamedForTheCordonOfSomebodyElse) {
  run.add(40s, "worker-2", history::NodeMarks{.marks = {"cordon"}});
  cordon(50s, "worker-2"), cordon(160s, "worker-1");
  EXPECT_EQ(verdicts(), "pass pass pass");
}

TEST_F(OwnHealer, IsUnknownIfItsPartnerMadeNoCall) {
  cordon(160s, "worker-1");
  run.add(0s, "fencer", history::ConductAsked{});
  EXPECT_EQ(verdicts(), "unknown unknown unknown");
}

TEST_F(OwnHealer, ItsWaitCountsInTheFloor) {
  run.record.header.expectations.remediation_metric.clear();
  run.record.header.timers.healer_unhealthy_after = 60s;
  run.inject(55s, std::nullopt, "power_off", {"worker-1"});
  EXPECT_EQ(floor_of(record()).value().shortest, 40s + 60s);
}

}  // namespace skidpad::suites::node_healing::own_healer_test
