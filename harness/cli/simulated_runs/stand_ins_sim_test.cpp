// Faults cost users on the simulator what they cost on a real cluster.
#include <gtest/gtest.h>

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::cli {
namespace {

TEST(DeadEndpoint, FailsItsShareOfProbesUntilItsNodeIsNotReady) {
  if (SKIDPAD_SANITIZED) GTEST_SKIP() << "run by the ordinary build";
  const Recorded recorded = run(scenario::load_scenario(SKIDPAD_SOURCE_DIR "/harness/cli/testdata/dead-endpoint.yaml"), 1);
  EXPECT_EQ(named(check::judge(recorded.texts, "dead endpoint"), "downtime_within_limit").verdict, check::Verdict::fail);

  const history::RunRecord record = history::decode_run(recorded.texts, "dead endpoint");
  const history::Timers& timers = record.header.timers;
  const runtime::Duration lost = history::fault_intervals(record.events).at(0).injected;
  const runtime::Duration noticed_earliest = lost + timers.node_monitor_grace_period - timers.node_lease_renew_interval;
  const runtime::Duration noticed_latest = lost + timers.node_monitor_grace_period + 2 * timers.node_monitor_period;
  int sent = 0;
  int failed = 0;
  int failed_later = 0;
  for (const history::Operation& probe : record.operations) {
    const int failure = probe.outcome == history::Outcome::ok ? 0 : 1;
    if (probe.call > noticed_latest) failed_later += failure;
    if (probe.call < lost || probe.call > noticed_earliest) continue;
    ++sent;
    failed += failure;
  }
  ASSERT_GT(sent, 100);
  EXPECT_NEAR(static_cast<double>(failed) / sent, 0.5, 0.1);
  EXPECT_EQ(failed_later, 0);
}

}  // namespace
}  // namespace skidpad::cli
