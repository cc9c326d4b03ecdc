#include "controllers/common/reconcile.hpp"

#include <gmock/gmock.h>

#include "harness/runtime/sim/world.hpp"

namespace skidpad::controllers::reconcile_sim_test {

using runtime::Duration;
using runtime::Task;
using ::testing::HasSubstr;
using namespace std::chrono_literals;

TEST(ErrorBackoff, DoublesWithJitterAndNeverExceedsFiveMinutes) {
  runtime::Random random(1);
  ErrorBackoff backoff(1s, 1h);
  std::set<Duration> waits;
  for (Duration least = 1s; backoff.failures() < 100; least = std::min<Duration>(2 * least, 200s)) {
    const Duration wait = backoff.next(random);
    EXPECT_GE(wait, least);
    EXPECT_LE(wait, least * 3 / 2);
    waits.insert(wait);
  }
  EXPECT_GT(waits.size(), 90U);
  backoff.reset();
  EXPECT_LE(backoff.next(random), 1500ms);
}

Task<runtime::Result<void>> end_after(runtime::Runtime& runtime, Duration time, runtime::Result<void> outcome) {
  co_await runtime.sleep_for(time);
  co_return outcome;
}

Task<int> succeed_fail_and_hang(client::Metrics* metrics, runtime::Runtime& runtime, std::vector<std::string>) {
  const runtime::Error conflict(runtime::ErrorCode::conflict, "changed meanwhile");
  (void)co_await run_reconcile(runtime, *metrics, "a", end_after(runtime, 1s, runtime::success()));
  (void)co_await run_reconcile(runtime, *metrics, "a", end_after(runtime, 2s, conflict));
  (void)co_await run_reconcile(runtime, *metrics, "a", end_after(runtime, 24h, runtime::success()));
  co_return 0;
}

TEST(RunReconcile, StopsAtTheDeadlineAndCountsFailuresByReason) {
  client::Metrics metrics;
  runtime::sim::World world{runtime::sim::WorldOptions()};
  world.register_program("loop", std::bind_front(succeed_fail_and_hang, &metrics));
  runtime::sim::MachineSpec machine;
  machine.name = "host";
  machine.address = "10.0.0.1";
  runtime::ProcessSpec process;
  process.executable = "/bin/loop";
  ASSERT_TRUE(world.add_machine(machine).start(process));
  world.run_until(world.now() + 1h);
  for (const std::string line :
       {R"(duration_seconds_count{controller="a"} 3)", R"(duration_seconds_sum{controller="a"} 1803)",
        R"(errors_total{controller="a",reason="conflict"} 1)", R"(errors_total{controller="a",reason="timeout"} 1)"}) {
    EXPECT_THAT(metrics.text(), HasSubstr("controller_reconcile_" + line + "\n"));
  }
}

}  // namespace skidpad::controllers::reconcile_sim_test
