#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

class BackupStory : public testing::Story {
 public:
  BackupStory() { record.header.timers.healer_poll_interval = 1s; }
  void written(std::int64_t revision) {
    record.operations.push_back(
        {.operation = "put", .target = "etcd", .revision = revision, .call = now_, .returned = now_, .outcome = history::Outcome::ok});
  }
  void backup(runtime::Duration after, std::int64_t revision) {
    wait(after);
    objects_.push_back({{"name", std::to_string(objects_.size())}, {"revision", revision}, {"whole", true}});
    event(Backups::kind, "data", {{"answers", true}, {"objects", objects_}});
  }

 private:
  Json objects_ = Json::array();
};

/// Revision 9 is written, and two backups follow.
Verdict judged(runtime::Duration first_after, std::int64_t second_holds, void (*between)(BackupStory&) = nullptr) {
  BackupStory story;
  story.written(5);
  story.wait(1min);
  story.written(9);
  story.backup(first_after, 5);
  if (between != nullptr) between(story);
  story.backup(20s, second_holds);
  story.end();
  return testing::judged(guarantee::backups_current, story.record).verdict;
}

TEST(BackupsCurrent, HoldWhatWasWrittenBeforeTheyWereBegun) {
  EXPECT_EQ(judged(30s, 9), Verdict::pass);
  EXPECT_EQ(judged(30s, 5), Verdict::fail);
  EXPECT_EQ(judged(1s, 5), Verdict::pass) << "the operator need not know yet that its member was left behind";
}

TEST(BackupsCurrent, AreUnknownWhereTheRecordIsCut) {
  BackupStory story;
  story.written(5);
  story.backup(30s, 5);
  story.backup(20s, 5);
  EXPECT_EQ(testing::judged(guarantee::backups_current, story.record).verdict, Verdict::unknown);
}

TEST(BackupsCurrent, AreNotBlamedWhereTheyMayBeLateOrCountAnew) {
  const auto frozen = [](BackupStory& story) {
    story.event(history::event_kind::fault_injected, "f", {{"fault_kind", "stop_process"}, {"process", "etcd_operator"}});
  };
  const auto recovering = [](BackupStory& story) { story.event(ClusterStatus::kind, "data", {{"phase", "Recovering"}}); };
  EXPECT_EQ(judged(30s, 5, frozen), Verdict::pass);
  EXPECT_EQ(judged(30s, 5, recovering), Verdict::not_applicable);
}

}  // namespace
}  // namespace skidpad::suites::etcd_operator
