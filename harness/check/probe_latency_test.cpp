#include <gtest/gtest.h>

#include "harness/check/probes.hpp"

namespace skidpad::check::probe_latency_test {

using namespace std::chrono_literals;

TEST(UsualLatency, IsNotRaisedByAColdStart) {
  EXPECT_EQ(usual_latency({1800ms, 3ms, 5ms}), 10ms);
  EXPECT_EQ(usual_latency({1800ms, 1500ms, 1600ms}), 1800ms);
  EXPECT_EQ(usual_latency({}), 0s);
}

TEST(MainCause, IsWhatCostMostTime) {
  ProbeSummary probe{.gaps = {{0s, 3s, 3, true, "refused", "refused"}, {3s, 5s, 0, true, "answered after 2 s"}}};
  EXPECT_EQ(probe.main_cause(), "refused");
  probe.gaps.push_back({5s, 6500ms, 0, true, "answered after 1.5 s"});
  EXPECT_EQ(probe.main_cause(), "answered after 1.5 s");
}

}  // namespace skidpad::check::probe_latency_test
