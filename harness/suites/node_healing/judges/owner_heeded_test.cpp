#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

namespace kind = history::event_kind;

/// A silent worker is marked, and its replacement begins so much later; before that the mark may be taken back.
Verdict judged(const char* wish, runtime::Duration later, bool is_taken_back = false) {
  testing::Story story;
  story.record.header.timers = history::kubernetes();
  const auto node = [&](const char* wanted) {
    story.event(kind::object, "Node/a", {{"change", "modified"}, {"worker", true}, {"healthy", false}, {"wish", wanted}});
  };
  node("");
  node(wish);
  story.wait(later);
  if (is_taken_back) node("");
  story.event(kind::remediation, "a", {{"state", "started"}});
  return testing::judged(guarantee::owner_heeded, story.record).verdict;
}

TEST(OwnerHeeded, IsBrokenByAReplacementLongAfterTheWish) {
  EXPECT_EQ(judged("leave_alone", 10min), Verdict::fail);
  EXPECT_EQ(judged("leave_alone", 1s), Verdict::pass) << "it had not heard of it yet";
  EXPECT_EQ(judged("leave_alone", 10min, true), Verdict::pass);
  EXPECT_EQ(judged("replace", 10min), Verdict::not_applicable);
}

TEST(OwnerHeeded, IsBrokenByWhoeverOpensANodeThatHeHasCordoned) {
  const auto judged_cordon = [](bool was_closed, bool he_opens) {
    testing::Story story;
    const auto node = [&](bool is_closed) { story.event(kind::object, "Node/a", {{"change", "modified"}, {"unschedulable", is_closed}}); };
    node(was_closed);
    story.event(kind::fault_injected, "drain", {{"fault_kind", "drain_node"}, {"targets", {"a"}}});
    node(true);
    story.wait(1min);
    node(false);
    if (!he_opens) story.wait(1min);
    story.event(kind::fault_healed, "drain", Json::object());
    return testing::judged(guarantee::owner_heeded, story.record).verdict;
  };
  EXPECT_EQ(judged_cordon(false, true), Verdict::pass);
  EXPECT_EQ(judged_cordon(false, false), Verdict::fail);
  EXPECT_EQ(judged_cordon(true, false), Verdict::not_applicable) << "a controller had closed it first";
}

}  // namespace
}  // namespace skidpad::suites::node_healing
