#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

/// Three nodes, and every ten seconds so many writes.
history::RunRecord writing_record(const std::vector<int>& writes) {
  testing::Story story;
  story.record.header.timers = history::kubernetes();
  for (const char* node : {"Node/a", "Node/b", "Node/c"}) {
    story.event(history::event_kind::object, node, {{"change", "added"}, {"healthy", true}});
  }
  double revision = 1000;
  runtime::Duration time{};
  for (const int count : writes) {
    history::MetricSample sample;
    sample.time = time += 10s;
    sample.target = "api";
    sample.metric = api_revision_metric;
    sample.value = revision += count;
    story.record.metrics.push_back(sample);
  }
  return story.record;
}

TEST(ApiWrites, MayBeManyAtTimesButNotAllTheTime) {
  const std::vector<int> calm(12, 50), storm(12, 2000);
  std::vector<int> busy = calm;
  for (std::size_t i = 0; i < 6; ++i) busy[i] = 3000;
  EXPECT_EQ(testing::judged(guarantee::api_writes_bounded, writing_record(calm)).verdict, Verdict::pass);
  EXPECT_EQ(testing::judged(guarantee::api_writes_bounded, writing_record(busy)).verdict, Verdict::pass);
  EXPECT_EQ(testing::judged(guarantee::api_writes_bounded, writing_record(storm)).verdict, Verdict::fail)
      << testing::judged(guarantee::api_writes_bounded, writing_record(storm)).reason;
}

TEST(ApiWrites, OfTheRunsOwnTrafficAreNobodysFault) {
  history::RunRecord record = writing_record(std::vector<int>(12, 2000));
  for (int i = 0; i < 2000 * 13; ++i) {
    history::Operation write;
    write.operation = "put";
    write.outcome = history::Outcome::ok;
    write.call = i * 5ms;
    write.returned = write.call + 1ms;
    write.revision = 1000 + i;
    record.operations.push_back(write);
  }
  EXPECT_EQ(testing::judged(guarantee::api_writes_bounded, record).verdict, Verdict::pass);
}

TEST(ApiWrites, AreNotJudgedByAFewSamplesOrARevisionThatFell) {
  EXPECT_EQ(testing::judged(guarantee::api_writes_bounded, {}).verdict, Verdict::not_applicable);
  EXPECT_EQ(testing::judged(guarantee::api_writes_bounded, writing_record({50, 2000, 2000})).verdict, Verdict::not_applicable);
  EXPECT_EQ(testing::judged(guarantee::api_writes_bounded, writing_record({50, 50, 50, 50, -900, 50, 50, 50, 50})).verdict, Verdict::pass);
}

}  // namespace
}  // namespace skidpad::suites::core
