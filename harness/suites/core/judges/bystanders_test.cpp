#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

/// @param wiped  a node whose disk is lost while the files lie there, or before
Verdict verdict_of_strays(bool is_removed, const char* wiped, bool is_wiped_before = false) {
  testing::Story story;
  const auto wipe = [&] {
    story.event("fault_injected", "wipe", {{"fault_kind", "reinstall_machine"}, {"targets", {wiped}}});
    story.wait(std::chrono::minutes(1));
  };
  if (is_wiped_before) wipe();
  story.event("fault_injected", "strays", {{"fault_kind", "stray_files"}, {"targets", {"a"}}});
  if (!is_wiped_before) wipe();
  Json harmed = Json::array();
  if (is_removed) harmed.push_back({{"machine", "a"}, {"what", "notes.json was removed"}});
  story.event(Bystanders::kind, "strays", {{"harmed", std::move(harmed)}});
  return testing::judged(guarantee::bystanders_unharmed, story.record).verdict;
}

TEST(Bystanders, GoOnlyWithTheirDisk) {
  EXPECT_EQ(testing::judged(guarantee::bystanders_unharmed, history::RunRecord()).verdict, Verdict::not_applicable);
  EXPECT_EQ(verdict_of_strays(false, "b"), Verdict::pass);
  EXPECT_EQ(verdict_of_strays(true, "b"), Verdict::fail);
  EXPECT_EQ(verdict_of_strays(true, "a"), Verdict::pass);
  EXPECT_EQ(verdict_of_strays(true, "a", true), Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::core
