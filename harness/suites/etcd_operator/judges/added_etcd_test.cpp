#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

/// A cluster of one is asked for, and looked at after `lasts`; `meanwhile` comes at once.
Verdict verdict_of(int serving, runtime::Duration lasts, const char* phase = "Creating",
                   std::initializer_list<const char*> meanwhile = {}) {
  testing::Story story;
  story.record.header.timers = history::kubernetes();
  story.event("object", "Node/b", {{"worker", true}, {"healthy", true}});
  story.event("fault_injected", "added", {{"fault_kind", "add_etcd"}, {"targets", {"a"}}});
  for (const char* kind : meanwhile) story.event("fault_injected", kind, {{"fault_kind", kind}, {"targets", {"a"}}});
  story.wait(lasts);
  story.event(Outcome::kind, "added", {{"size", 1}, {"serving", serving}, {"phase", phase}});
  story.event("fault_healed", "added", Json::object());
  return testing::judged(guarantee::added_etcd_serves, story.record).verdict;
}

TEST(AddedEtcd, ServesOnceItHasHadItsTime) {
  EXPECT_EQ(verdict_of(1, 1min, "Running"), Verdict::pass);
  EXPECT_EQ(verdict_of(0, 1min), Verdict::unknown);
  EXPECT_EQ(verdict_of(0, 20min), Verdict::fail);
}

TEST(AddedEtcd, MustServeThoughItsHostWasLost) {
  EXPECT_EQ(verdict_of(0, 20min, "Creating", {"power_off", "delete_node"}), Verdict::fail);
  EXPECT_EQ(verdict_of(0, 20min, "Running", {"power_off", "delete_node"}), Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::etcd_operator
