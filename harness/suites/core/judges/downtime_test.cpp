// How long users waited: slow answers, the sum of the gaps beside the longest, and probes that are too rare to tell.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

/// The probe "web" is answered after each of these times, with a pause before each call.
history::RunRecord answered_after(std::initializer_list<Duration> latencies, Duration pause = 500ms) {
  history::RunRecord record;
  Duration now{};
  for (const Duration latency : latencies) {
    record.operations.push_back({.workload = "web",
                                 .operation = "probe",
                                 .target = "Service/default/web",
                                 .call = now,
                                 .returned = now + latency,
                                 .outcome = history::Outcome::ok});
    now += latency + pause;
  }
  return record;
}

Verdict downtime_verdict(history::RunRecord record, Duration sum_max, std::optional<Duration> gap_max = std::nullopt) {
  record.header.expectations.downtime_max["web"] = sum_max;
  if (gap_max) record.header.expectations.gap_max["web"] = *gap_max;
  return testing::judged(guarantee::downtime_within_limit, record).verdict;
}

TEST(Downtime, CountsAnAnswerForWhichAUserWaited) {
  EXPECT_EQ(downtime_verdict(answered_after({10ms, 15s, 10ms}), 10s), Verdict::fail);
  EXPECT_EQ(downtime_verdict(answered_after({10ms, 15s, 10ms}), 15s), Verdict::pass);
}

TEST(Downtime, IsTheSumOfTheGapsAndGapMaxTheLongest) {
  const history::RunRecord record = answered_after({4s, 10ms, 4s, 10ms, 4s, 10ms});
  EXPECT_EQ(downtime_verdict(record, 11s, 4s), Verdict::fail);
  EXPECT_EQ(downtime_verdict(record, 12s, 4s), Verdict::pass);
  EXPECT_EQ(downtime_verdict(record, 12s, 3s), Verdict::fail);
}

TEST(Downtime, IsUnknownOfAProbeThatIsTooRareForItsLimit) {
  EXPECT_EQ(downtime_verdict(answered_after({10ms, 10ms, 10ms}, 6s), 5s), Verdict::unknown);
  EXPECT_EQ(downtime_verdict(answered_after({10ms, 10ms, 10ms}, 6s), 1min, 5s), Verdict::unknown);
  EXPECT_EQ(downtime_verdict(answered_after({10ms, 10ms, 10ms}, 4s), 5s), Verdict::pass);
}

}  // namespace
}  // namespace skidpad::suites::core
