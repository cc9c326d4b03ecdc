#include <gtest/gtest.h>

#include "harness/check/end_facts.hpp"
#include "harness/check/testing/sample_run.hpp"
#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

history::RunRecord sample_record() { return history::decode_run(sample_run(), "sample"); }

/// Before the cleanup.
void say(history::RunRecord& record, std::string_view kind, std::string_view subject, Json fields) {
  history::Event event;
  event.kind = kind;
  event.subject = subject;
  event.fields = std::move(fields);
  const auto cleanup = std::ranges::find_if(record.events, history::is_cleanup);
  event.time = cleanup->time;
  record.events.insert(cleanup, std::move(event));
}

TEST(SameEnd, HoldsForEqualRunsAndNamesWhatDiffers) {
  EXPECT_EQ(check_same_end(sample_record(), sample_record()).verdict, Verdict::pass)
      << check_same_end(sample_record(), sample_record()).reason;
  history::RunRecord crashed = sample_record();
  say(crashed, "etcd_status", "data", {{"phase", "Recovering"}, {"voters", 1}});
  history::RunRecord calm = sample_record();
  say(calm, "etcd_status", "data", {{"phase", "Running"}, {"voters", 1}});
  const Guarantee result = check_same_end(crashed, calm);
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_EQ(result.evidence, (std::vector<std::string>{"etcd_status of data, phase: Recovering with the crash, Running without"}));
}

TEST(SameEnd, CanBeExpectedByFacts) {
  history::RunRecord record = sample_record();
  say(record, "etcd_status", "data", {{"voters", 3}});
  record.header.expectations.end = facts_of_end(record);
  EXPECT_EQ(testing::judged(guarantee::same_end, record).verdict, Verdict::pass);
  record.header.expectations.end = {"etcd_status of data, voters: 5", "node worker-9: replaced"};
  const Guarantee result = testing::judged(guarantee::same_end, record);
  EXPECT_EQ(result.verdict, Verdict::fail);
  ASSERT_EQ(result.evidence.size(), 2U);
  EXPECT_TRUE(result.evidence[0].ends_with(R"(expected "etcd_status of data, voters: 5", and it is 3)")) << result.evidence[0];
  EXPECT_TRUE(result.evidence[1].ends_with(R"(expected "node worker-9: replaced", and the run has no such fact)")) << result.evidence[1];
}

TEST(SameEnd, NoticesANodeThatIsReplacedOnlyOnce) {
  history::RunRecord crashed = sample_record();
  std::erase_if(crashed.events, [](const history::Event& event) {
    return event.kind == history::event_kind::remediation && runtime::text_at(event.fields, {"state"}) == "finished";
  });
  const Guarantee result = check_same_end(crashed, sample_record());
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_EQ(result.reason, "nodes replaced: 0 with the crash, 1 without");
  EXPECT_TRUE(result.evidence.back().ends_with(": replaced only without the crash")) << result.evidence.back();
}

TEST(SameEnd, NoticesANodeThatIsReplacedBesideThoseExpected) {
  history::RunRecord calm = sample_record(), record = sample_record();
  std::erase_if(calm.events, [](const history::Event& event) { return event.kind == history::event_kind::remediation; });
  record.header.expectations.end = facts_of_end(calm);
  EXPECT_TRUE(testing::judged(guarantee::same_end, record).reason.ends_with(R"(expected "nodes replaced: 0", and it is 1)"));
}

TEST(SameEnd, CannotBeToldOfRunsThatStoppedOrAreOfOtherSeeds) {
  history::RunRecord stopped = sample_record(), other = sample_record();
  stopped.events.pop_back();
  ++other.header.seed;
  EXPECT_EQ(check_same_end(stopped, sample_record()).verdict, Verdict::unknown);
  EXPECT_EQ(check_same_end(sample_record(), stopped).verdict, Verdict::unknown);
  EXPECT_EQ(check_same_end(sample_record(), other).verdict, Verdict::unknown);
}

}  // namespace
}  // namespace skidpad::suites::core
