#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

struct SingleBackupCase {
  int claimed = 0, whole = 0;
  const char* trouble = nullptr;  ///< comes with the request
  runtime::Duration troubled{}, calm = 10min;
};

Verdict single_backup_verdict(const SingleBackupCase& it) {
  testing::Story story;
  story.record.header.timers = history::kubernetes();
  story.event("fault_injected", "single", {{"fault_kind", "back_up_etcd"}, {"targets", {"a"}}});
  if (it.trouble != nullptr) {
    story.event("fault_injected", "trouble", {{"fault_kind", it.trouble}, {"targets", {"a"}}});
    story.wait(it.troubled);
    story.event("fault_healed", "trouble", Json::object());
  }
  story.wait(it.calm);
  story.event(Outcome::kind, "single", {{"claimed", it.claimed}, {"whole", it.whole}});
  story.event("fault_healed", "single", Json::object());
  return testing::judged(guarantee::single_backup_taken, story.record).verdict;
}

TEST(SingleBackup, IsTakenOnce) {
  EXPECT_EQ(single_backup_verdict({.claimed = 1, .whole = 1}), Verdict::pass);
  EXPECT_EQ(single_backup_verdict({.claimed = 2, .whole = 2, .calm = 1s}), Verdict::fail);
  EXPECT_EQ(single_backup_verdict({.calm = 30s}), Verdict::not_applicable);
  EXPECT_EQ(single_backup_verdict({.calm = 3min}), Verdict::fail);
}

TEST(SingleBackup, IsInTheStoreWhateverHappened) {
  EXPECT_EQ(single_backup_verdict({.claimed = 1, .trouble = "backup_store", .troubled = 10s}), Verdict::fail);
  EXPECT_EQ(single_backup_verdict({.claimed = 1, .trouble = "power_off", .troubled = 10s}), Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::etcd_operator
