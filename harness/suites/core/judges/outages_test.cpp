// Nodes that fall silent, as one does whose certificate was not renewed: with a cause, and without.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

TEST(NoOutageWithoutCause, WantsNoNodeToFallSilentUnlessAFaultSilencesIt) {
  const auto verdict = [](const char* fault, const char* target) {
    testing::Story story;
    story.record.header.timers = history::kubernetes();
    story.event("object", "Node/worker-1", {{"healthy", true}});
    story.steady("before");
    if (fault != nullptr) story.inject(fault, {target});
    story.event("object", "Node/worker-1", {{"healthy", false}, {"ready", "Unknown"}});
    story.wait(1min);
    story.end();
    return testing::judged(guarantee::no_outage_without_cause, story.record).verdict;
  };
  EXPECT_EQ(verdict("power_off", "worker-1"), Verdict::pass);
  EXPECT_EQ(verdict("power_off", "worker-2"), Verdict::fail);
  EXPECT_EQ(verdict("without_effects", "worker-1"), Verdict::fail);
  EXPECT_EQ(verdict(nullptr, ""), Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::core
