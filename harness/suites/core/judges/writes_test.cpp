// Writes say something about a fault only if they were made near it.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

TEST(Writes, AreUnknownWhereNoneWasNearTheFault) {
  for (const auto& [before_fault, verdict] : {std::pair<Duration, Verdict>(5s, Verdict::pass), {5min, Verdict::unknown}}) {
    testing::Story story;
    story.record.header.timers = history::kubernetes();
    story.record.operations.push_back(
        {.client = "a", .operation = "put", .key = "k", .value = "1", .call = 0s, .returned = 1ms, .outcome = history::Outcome::ok});
    story.wait(before_fault);
    story.inject("kill_process", {"control-plane-1"}, "etcd");
    story.record.operations.push_back({.client = "a",
                                       .operation = "get",
                                       .key = "k",
                                       .observed = "1",
                                       .call = story.now(),
                                       .returned = story.now(),
                                       .outcome = history::Outcome::ok});
    story.end();
    for (const GuaranteeType& type :
         {guarantee::no_acknowledged_write_lost, guarantee::linearizable, guarantee::only_writes_since_snapshot_lost}) {
      EXPECT_EQ(testing::judged(type, story.record).verdict, verdict) << type.name;
    }
  }
}

}  // namespace
}  // namespace skidpad::suites::core
