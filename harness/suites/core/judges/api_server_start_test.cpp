// Real API servers may take their time to start, and only where nobody was left to answer meanwhile.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

history::RunRecord run_with(const char* owner) {
  history::RunRecord record;
  record.header.binaries["kube-apiserver"].owner = owner;
  record.header.timers = history::kubernetes();
  record.header.expectations.recovery_floor_factor = 1;
  record.header.expectations.downtime_max = {{"api", 10s}, {"web", 10s}};
  return record;
}

/// API servers are killed, so many of three are left, and all are back after `away`. Of those that are gone, `unhit` were not killed.
history::RunRecord with_api_servers_left(history::RunRecord record, int count, Duration away, int unhit = 0) {
  std::vector<std::string> killed;
  for (int node = 1; node <= 3 - count - unhit; ++node) killed.push_back("control-plane-" + std::to_string(node));
  testing::Story story;
  story.record = std::move(record);
  story.level("api", 3);
  story.inject("kill_process", killed, "kube_apiserver");
  story.level("api", count);
  story.wait(away - 1s);
  story.level("api", 3);
  story.steady("after");
  story.wait(1min);
  story.end();
  return story.record;
}

TEST(ApiServerStart, IsExcusedForRealOnesOfWhichNoneWasLeft) {
  const auto verdict = [](const char* owner, int left, Duration away) {
    return testing::judged(guarantee::recovery_within_limit, with_api_servers_left(run_with(owner), left, away)).verdict;
  };
  EXPECT_EQ(verdict("--assets", 0, 55s), Verdict::pass) << "the timers explain 31 s";
  EXPECT_EQ(verdict("--assets", 1, 55s), Verdict::fail);
  EXPECT_EQ(verdict("skidpad", 0, 55s), Verdict::fail);
}

TEST(ApiServerStart, IsNotExcusedIfAServerWentWithoutAFault) {
  const history::RunRecord record = with_api_servers_left(run_with("--assets"), 0, 55s, 1);
  EXPECT_EQ(testing::judged(guarantee::recovery_within_limit, record).verdict, Verdict::fail);
}

TEST(ApiServerStart, ExcusesNoMissedDeadline) {
  history::RunRecord real = with_api_servers_left(run_with("--assets"), 0, 55s);
  real.header.expectations.deadline = 50s;
  EXPECT_EQ(testing::judged(guarantee::recovery_within_limit, real).verdict, Verdict::fail);
}

TEST(ApiServerStart, ExcusesNoDowntimeOfTheWorkload) {
  const auto verdict = [](const char* owner, Duration web_down) {
    history::RunRecord record = with_api_servers_left(run_with(owner), 0, 25s);
    for (const auto& [probe, target, down] :
         {std::tuple("api", "Namespace/default", Duration(25s)), std::tuple("web", "Service/default/web", web_down)}) {
      for (Duration call{}; call < 1min; call += 1s) {
        const history::Outcome outcome = call >= 3s && call < 3s + down ? history::Outcome::failed : history::Outcome::ok;
        record.operations.push_back(
            {.workload = probe, .operation = "probe", .target = target, .call = call, .returned = call, .outcome = outcome});
      }
    }
    return testing::judged(guarantee::downtime_within_limit, record).verdict;
  };
  EXPECT_EQ(verdict("--assets", 0s), Verdict::pass);
  EXPECT_EQ(verdict("skidpad", 0s), Verdict::fail);
  EXPECT_EQ(verdict("--assets", 11s), Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::core
