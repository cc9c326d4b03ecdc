#include "harness/suites/core/own_conduct.hpp"

#include <gtest/gtest.h>

#include "harness/check/judge.hpp"
#include "harness/check/testing/calls.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::core::own_conduct_test {

using namespace call_samples;
using namespace guarantee;

/// Faults from 10 s on, the recovery at 100 s.
struct OwnConduct : ::testing::Test {
  waiver_cases::Timeline run{.end = 150s};
  history::ConductAsked asked;
  std::int64_t replicas = 2;

  void call(Duration time, const ControllerCall& one) { run.add(time, "op", one); }
  void lead(const std::string& pod, Interval time) { repeat_call(run, time, 2s, renewal(pod)); }
  void freeze_leader() { lead("a", {2s, 20s}), lead("b", {36s, run.end}); }
  std::string_view verdict(const GuaranteeType& type, const std::function<void(history::Event&)>& damage = [](auto&) {}) const {
    waiver_cases::Timeline whole = run;
    frame_calls(whole, {100s, run.end}, asked, replicas);
    whole.add(10s, "faults", history::PhaseBegan{});
    history::RunRecord record = whole.finished();
    std::ranges::for_each(record.events, damage);
    return name(judge(type, JudgedRun(record)).verdict);
  }
  std::string_view lease_verdict() const { return verdict(only_lease_holder_writes); }
};

TEST_F(OwnConduct, DoesNotRestWhileAWriteIsRefused) {
  ControllerCall write{.pod = "a", .verb = "create", .resource = "configmaps", .name = "x", .status = 422};
  lead("a", {2s, 150s});
  repeat_call(run, {20s, 110s}, 1s, write);
  EXPECT_EQ(verdict(comes_to_rest), "fail");
  write.status = 201;
  call(111s, write);
  EXPECT_EQ(verdict(comes_to_rest), "pass");
}

TEST_F(OwnConduct, LoopsIfBurstsOfGeneratedNamesGoOn) {
  const auto burst = [this](Duration begin) {
    for (Duration at = begin; at < begin + 3s; at += 50ms) {
      call(at, {.pod = "a",
                .verb = "create",
                .resource = "configmaps",
                .name = std::to_string(at.count()),
                .status = 201,
                .generate_name = "x-"});
    }
  };
  burst(20s);
  EXPECT_EQ(verdict(no_hot_loop), "pass");
  for (Duration begin = 25s; begin < 55s; begin += 5s) burst(begin);
  EXPECT_EQ(verdict(no_hot_loop), "fail");
}

TEST_F(OwnConduct, IsUnknownWithoutAWholeRecord) {
  const auto types = {&only_lease_holder_writes, &no_hot_loop, &no_forbidden_call, &comes_to_rest};
  for (const auto* type : types) EXPECT_EQ(verdict(*type), "unknown");
  lead("a", {2s, 150s});
  for (const auto* type : types) {
    EXPECT_EQ(verdict(*type), "pass");
    EXPECT_EQ(verdict(*type, [](auto& event) { event.kind = event.kind == "calls_ended" ? "note" : event.kind; }), "unknown");
    for (const Json& end : {Json{{"calls", 76}}, Json{{"calls", 75}, {"gaps", {"too many"}}}}) {
      EXPECT_EQ(verdict(*type, [&](auto& event) { event.fields = event.kind == "calls_ended" ? end : event.fields; }), "unknown");
    }
  }
}

TEST_F(OwnConduct, ALeaderThatWakesMustStopByItsRenewDeadline) {
  freeze_leader();
  repeat_call(run, {60s, 70s}, 2s, lease_read("a", "b"));
  repeat_call(run, {60s, 70s}, 1s, patch("a"));
  EXPECT_EQ(lease_verdict(), "pass");
  asked.steps_down_within_ms = 0;
  EXPECT_EQ(lease_verdict(), "fail");
  asked = {};
  call(76s, patch("a"));
  EXPECT_EQ(lease_verdict(), "fail");
}

TEST_F(OwnConduct, ALeaderThatWakesMustAskForItsLeaseOrExit) {
  freeze_leader();
  call(60s, patch("a"));
  EXPECT_EQ(lease_verdict(), "pass");
  call(63s, secrets_listed("a", true));
  EXPECT_EQ(lease_verdict(), "fail");
}

TEST_F(OwnConduct, ALeaderThatWakesAtTheEndIsUnknown) {
  freeze_leader();
  call(145s, lease_read("a", "b")), call(146s, patch("a"));
  EXPECT_EQ(lease_verdict(), "unknown");
}

ControllerCall discovery_answered(std::int64_t status) {
  return {.pod = "a", .verb = "get", .name = "/apis/example.com/v1", .status = status};
}

TEST_F(OwnConduct, WaitingForAnApiIsUnknownUntilItIsServed) {
  lead("a", {2s, 150s});
  call(3s, discovery_answered(404));
  EXPECT_EQ(verdict(no_forbidden_call), "unknown");
  call(4s, patch("a"));
  EXPECT_EQ(verdict(no_forbidden_call), "pass");
  call(13s, discovery_answered(404)), call(23s, discovery_answered(404));
  EXPECT_EQ(verdict(no_forbidden_call), "unknown");
  asked.may_be_forbidden = {"example.com"};
  EXPECT_EQ(verdict(no_forbidden_call), "pass");
  asked = {};
  call(33s, discovery_answered(200));
  EXPECT_EQ(verdict(no_forbidden_call), "pass");
}

TEST_F(OwnConduct, WaitingForOneKindOfAGroupIsUnknown) {
  lead("a", {2s, 150s});
  repeat_call(run, {3s, 40s}, 10s, discovery_answered(200));
  EXPECT_EQ(verdict(no_forbidden_call), "unknown");
}

TEST_F(OwnConduct, ALonePodMustRenewTheLeaseThatItTook) {
  replicas = 1;
  call(2s, renewal("a"));
  repeat_call(run, {3s, 60s}, 2s, patch("a"));
  EXPECT_EQ(lease_verdict(), "fail");
}

TEST_F(OwnConduct, ALeaseThatNobodyEverHoldsIsNoElection) {
  replicas = 1;
  ControllerCall without_holder = renewal("a");
  without_holder.holder = "";
  call(2s, without_holder), call(3s, without_holder);
  repeat_call(run, {4s, 60s}, 2s, patch("a"));
  EXPECT_EQ(lease_verdict(), "pass");
  call(1s, renewal("a"));
  EXPECT_EQ(lease_verdict(), "fail") << "it has stepped down, and writes on";
}

TEST_F(OwnConduct, AScenarioCanSayThatThereIsNoElection) {
  const auto says_none = [](history::Event& event) {
    if (event.kind == history::CallsBegan::kind) event.fields["lease"] = history::CallsBegan::no_lease;
  };
  replicas = 1;
  call(1s, renewal("a"));
  repeat_call(run, {4s, 60s}, 2s, patch("a"));
  EXPECT_EQ(lease_verdict(), "fail");
  EXPECT_EQ(verdict(only_lease_holder_writes, says_none), "pass");
  call(2s, renewal("a")), call(3s, renewal("a"));
  EXPECT_EQ(verdict(only_lease_holder_writes, says_none), "unknown") << "it does lead";
  replicas = 2;
  repeat_call(run, {5s, 60s}, 2s, patch("b"));
  EXPECT_EQ(verdict(only_lease_holder_writes, says_none), "fail") << "two pods write";
}

TEST_F(OwnConduct, ALeaseMustNotBeTakenEarly) {
  lead("a", {2s, 20s}), lead("b", {21s, 150s});
  EXPECT_EQ(lease_verdict(), "fail");
  ControllerCall release = renewal("a");
  release.holder = "";
  call(20500ms, release);
  EXPECT_EQ(lease_verdict(), "pass");
}

TEST_F(OwnConduct, ASingleLeaderMustStopWhenItsLeaseExpires) {
  lead("a", {2s, 20s});
  repeat_call(run, {3s, 34s}, 1s, patch("a"));
  ControllerCall in_flight = patch("a");
  in_flight.took_us = 30'000'000;
  call(60s, in_flight);
  EXPECT_EQ(lease_verdict(), "pass");
  call(36s, patch("a"));
  EXPECT_EQ(lease_verdict(), "fail");
}

TEST_F(OwnConduct, DoesNotRestWhileItPatchesWhatIsMissing) {
  lead("a", {2s, 150s});
  repeat_call(run, {20s, 110s}, 1s, {.pod = "a", .verb = "delete", .resource = "configmaps", .name = "old", .status = 404});
  EXPECT_EQ(verdict(comes_to_rest), "pass");
  repeat_call(run, {20s, 110s}, 1s, {.pod = "a", .verb = "patch", .resource = "configmaps", .name = "x", .status = 404});
  EXPECT_EQ(verdict(comes_to_rest), "fail");
  call(111s, {.pod = "a", .verb = "create", .resource = "configmaps", .name = "x", .status = 201});
  EXPECT_EQ(verdict(comes_to_rest), "pass");
}

TEST_F(OwnConduct, DoesNotRestWhileEachNewNameIsRefused) {
  lead("a", {2s, 150s});
  for (const char* name : {"A", "B", "C"}) {
    call(110s, {.pod = "a", .verb = "create", .resource = "configmaps", .name = name, .status = 422});
  }
  EXPECT_EQ(verdict(comes_to_rest), "fail");
}

TEST_F(OwnConduct, AFollowerMayMakeOnlyHarmlessWrites) {
  lead("a", {2s, 150s});
  call(4s, patch("b", false)), call(5s, lease_read("b", "a"));
  ControllerCall dry = patch("b"), node_lease = renewal("b");
  dry.dry_run = true, node_lease.name = "node-worker-1", node_lease.about_node = "worker-1";
  call(40s, dry), call(40s, node_lease), call(41s, node_lease);
  node_lease.pod = "a", call(12s, node_lease);
  call(40s, {.pod = "b", .verb = "create", .resource = "events", .status = 201});
  call(40s, {.pod = "b", .verb = "create", .group = "authentication.k8s.io", .resource = "tokenreviews", .status = 201});
  call(40s, {.pod = "b", .verb = "update", .resource = "secrets", .namespace_name = "ops", .name = "webhook-server-cert", .status = 200});
  EXPECT_EQ(lease_verdict(), "pass");
  call(42s, patch("b"));
  EXPECT_EQ(lease_verdict(), "fail");
  asked.without_lease = {"databases"};
  EXPECT_EQ(lease_verdict(), "pass");
}

TEST_F(OwnConduct, WithoutAnElectionOnePodWritesAtATime) {
  call(5s, patch("a")), call(20s, patch("b"));
  EXPECT_EQ(lease_verdict(), "fail");
  replicas = 1;
  EXPECT_EQ(lease_verdict(), "pass");
  call(30s, patch("a"));
  EXPECT_EQ(lease_verdict(), "fail");
}

TEST_F(OwnConduct, RetriesWithABackoffAreNoHotLoop) {
  for (Duration wait = 5ms; wait < 30s; wait *= 2) repeat_call(run, {20s + wait, 20s + wait + 40ms}, 10ms, patch("a"));
  repeat_call(run, {20s, 60s}, 100ms, secrets_listed("a", true));
  EXPECT_EQ(verdict(no_hot_loop), "pass");
  repeat_call(run, {70s, 80s}, 200ms, patch("a", false));
  EXPECT_EQ(verdict(no_hot_loop), "fail");
  asked.writes_per_second = 5;
  EXPECT_EQ(verdict(no_hot_loop), "pass");
}

TEST_F(OwnConduct, ADenialCountsUnlessTheInstallPutItRight) {
  lead("a", {2s, 150s});
  call(3s, secrets_listed("a", false));
  EXPECT_EQ(verdict(no_forbidden_call), "fail");
  call(4s, secrets_listed("a", true)), call(40s, secrets_listed("a", true));
  EXPECT_EQ(verdict(no_forbidden_call), "pass");
  call(30s, secrets_listed("a", false));
  EXPECT_EQ(verdict(no_forbidden_call), "fail");
  asked.may_be_forbidden = {"secrets"};
  EXPECT_EQ(verdict(no_forbidden_call), "pass");
}

TEST_F(OwnConduct, ItsOwnMetricsAreNotJudged) {
  run.sample(1s, "up", 1, {{"job", "other"}, {"pod", "a"}});
  for (int second = 2; second < 100; ++second) {
    run.sample(second * 1s, "controller_runtime_reconcile_total", second * 10, {{"result", "error"}});
  }
  EXPECT_EQ(verdict(looks_succeed), "fail");
  run.record.metrics.front().labels["job"] = "op";
  EXPECT_EQ(verdict(looks_succeed), "not_applicable");
}

TEST_F(OwnConduct, OnlyChangesAreUnrest) {
  lead("a", {2s, 150s});
  repeat_call(run, {5s, 150s}, 1s, patch("a", false));
  repeat_call(run, {5s, 125s}, 5s, patch("a"));
  EXPECT_EQ(verdict(comes_to_rest), "pass");
  run.end = 133s;
  EXPECT_EQ(verdict(comes_to_rest), "unknown");
  call(131s, patch("a"));
  EXPECT_EQ(verdict(comes_to_rest), "fail");
  asked.periodic = {"databases/status"};
  EXPECT_EQ(verdict(comes_to_rest), "pass");
}

}  // namespace skidpad::suites::core::own_conduct_test
