#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/history/control_plane_events.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

/// A worker is lost at 1 s; the requests are told at the end.
testing::Story lost_worker() {
  testing::Story story;
  story.record.header.timers = history::kubernetes();
  story.event(history::event_kind::object, "Node/worker-1", {{"change", "modified"}, {"healthy", false}, {"worker", true}});
  return story;
}

Json asked(const char* verb, int tries, int failures, double from, double until) {
  return {{"machine", "worker-1"}, {"verb", verb},        {"tries", tries},
          {"failures", failures},  {"failed_from", from}, {"failed_until", until}};
}

TEST(MachineRequests, AreBoundedByTheWorkersThatWereLostAndByTheTimeSpent) {
  const struct {
    Json request;
    Verdict verdict;
  } cases[] = {{asked("create", 1, 0, 0, 0), Verdict::pass},
               {asked("create", 7, 0, 0, 0), Verdict::pass},
               {asked("create", 8, 0, 0, 0), Verdict::fail},
               {asked("delete", 20, 19, 100, 400), Verdict::pass},
               {asked("delete", 300, 299, 100, 400), Verdict::fail}};
  for (const auto& it : cases) {
    testing::Story story = lost_worker();
    story.event(MachineRequests::kind, "after", {{"requests", Json::array({it.request})}});
    EXPECT_EQ(testing::judged(guarantee::machine_requests_bounded, story.record).verdict, it.verdict) << it.request;
  }
  EXPECT_EQ(testing::judged(guarantee::machine_requests_bounded, {}).verdict, Verdict::not_applicable);
}

TEST(MachineRequests, ForTheControlPlaneAreBoundedByItsLostMachines) {
  for (const auto& [node, created, verdict] :
       {std::tuple("NotReady", 7, Verdict::pass), std::tuple("NotReady", 8, Verdict::fail), std::tuple("Ready", 1, Verdict::fail)}) {
    history::ControlPlaneLook look{.machines = {{"a", {.slot = "a", .state = "Running", .node = node, .pods_ready = true}}}};
    MachineRequests requests;
    for (int number = 1; number <= created; ++number) {
      const std::string name = "a-r" + std::to_string(number);
      look.machines[name].slot = "a";
      requests.requests.push_back({.machine = name, .verb = "create", .tries = 1});
    }
    testing::Story story = lost_worker();
    story.event(history::ControlPlaneLimits::kind, "healer",
                history::EventFields::write(history::ControlPlaneLimits{.max_retry = 5, .slots = {"a"}}));
    story.event(history::ControlPlaneLook::kind, "seats", history::EventFields::write(look));
    story.event(MachineRequests::kind, "after", history::EventFields::write(requests));
    EXPECT_EQ(testing::judged(guarantee::machine_requests_bounded, story.record).verdict, verdict) << node << created;
  }
}

TEST(MachineRequests, ThatFailForLongAreToldOf) {
  const auto judged = [](double until, const char* source, bool counted, runtime::Duration seen = 200s) {
    testing::Story story = lost_worker();
    story.wait(150s);
    if (source != nullptr) story.event(history::event_kind::kubernetes_event, "Node/worker-1", {{"reason", "Trouble"}, {"source", source}});
    for (const double errors : {1.0, 1.0 + (counted ? 1 : 0)}) {
      history::MetricSample sample;
      sample.time = errors == 1.0 && story.record.metrics.empty() ? runtime::Duration(50s) : seen;
      sample.metric = "controller_reconcile_total";
      sample.labels = {{"result", "error"}};
      sample.value = errors;
      story.record.metrics.push_back(sample);
    }
    story.wait(300s);
    story.event(MachineRequests::kind, "after", {{"requests", Json::array({asked("delete", 9, 9, 100, until)})}});
    return testing::judged(guarantee::trouble_told, story.record);
  };
  EXPECT_EQ(judged(400, "node-healer", false).verdict, Verdict::pass);
  EXPECT_EQ(judged(400, nullptr, true).verdict, Verdict::pass);
  EXPECT_EQ(judged(400, nullptr, true, 101s).verdict, Verdict::pass) << "the first failure is one, too";
  EXPECT_EQ(judged(400, nullptr, true, 405s).verdict, Verdict::pass) << "seen at the next scrape";
  EXPECT_EQ(judged(400, nullptr, true, 415s).verdict, Verdict::fail);
  EXPECT_EQ(judged(400, nullptr, false).verdict, Verdict::fail);
  EXPECT_EQ(judged(400, "node-controller", false).verdict, Verdict::fail)
      << "Kubernetes telling of the node is not the healer telling of its trouble";
  EXPECT_EQ(judged(120, nullptr, false).verdict, Verdict::pass) << "not for long";
}

TEST(MachineRequests, AreNotToldOfByAControllerThatIsFrozen) {
  for (const runtime::Duration frozen_for : {runtime::Duration(10s), runtime::Duration(300s)}) {
    testing::Story story = lost_worker();
    story.wait(100s);
    story.event(history::event_kind::fault_injected, "frozen",
                {{"fault_kind", "stop_process"}, {"process", "node_healer"}, {"layer", "controllers"}});
    story.wait(frozen_for);
    story.event(history::event_kind::fault_healed, "frozen", Json::object());
    story.event(MachineRequests::kind, "after", {{"requests", Json::array({asked("create", 2, 2, 100, 400)})}});
    EXPECT_EQ(testing::judged(guarantee::trouble_told, story.record).verdict, frozen_for == 10s ? Verdict::fail : Verdict::pass);
  }
}

TEST(TroubleTold, IsNotToldAsASuccess) {
  for (const auto& [tries, verdict] : {std::pair(1, Verdict::fail), std::pair(2, Verdict::pass)}) {
    testing::Story story;
    story.event(history::event_kind::kubernetes_event, "Node/a",
                {{"reason", "MachineCreated"}, {"message", "Machine a-r1 was created to replace it"}});
    story.event(MachineRequests::kind, "after",
                {{"requests", Json::array({{{"verb", "create"}, {"machine", "a-r1"}, {"tries", tries}, {"failures", 1}}})}});
    EXPECT_EQ(testing::judged(guarantee::trouble_told, story.record).verdict, verdict) << tries;
  }
}

}  // namespace
}  // namespace skidpad::suites::core
