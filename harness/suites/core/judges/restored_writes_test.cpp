// Which writes a restore may lose: each rule with a good history and the smallest bad one.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

class RestoreStory : public testing::Story {
 public:
  void silence() { event("etcd_members", "data", {{"serves", false}, {"wanted", 3}}); }
  void put(const std::string& value, std::int64_t revision) { operation("put", value, revision); }
  void get(const std::string& value) { operation("get", value, 0); }

 private:
  void operation(const std::string& name, const std::string& value, std::int64_t revision) {
    history::Operation operation;
    operation.client = "client";
    operation.operation = name;
    operation.key = "k";
    if (name == "put") operation.value = value;
    else operation.observed = value;
    if (revision > 0) operation.revision = revision;
    operation.call = now_ += 1s;
    operation.returned = now_ += 1s;
    operation.outcome = history::Outcome::ok;
    record.operations.push_back(std::move(operation));
  }
};

TEST(OnlyWritesSinceSnapshotLost, TellsGoodFromBad) {
  const auto all_ended = [](RestoreStory& s) {
    s.event("kubernetes_event", "EtcdCluster/data", {{"reason", "RecoveryStep"}, {"message", "Recovery r1: Restore"}});
  };
  const auto restored = [](RestoreStory& s) { s.event("etcd_recovery", "data", {{"restoredRevision", 10}, {"raisedTo", 1030}}); };
  const struct {
    const char* name;
    Verdict verdict;
    std::function<void(RestoreStory& story)> tell;
  } cases[] = {
      {"no restore, nothing lost", Verdict::pass,
       [](RestoreStory& s) {
    s.put("1", 5);
    s.get("1");
  }},
      {"an old member serves once more before it ends", Verdict::pass,
       [&](RestoreStory& s) {
    s.put("1", 10);
    s.put("2", 11);
    s.silence();
    s.get("2");
    s.wait(1s);
    all_ended(s);
    restored(s);
    s.get("1");
  }},
      {"an old member serves after all were said to have ended", Verdict::fail,
       [&](RestoreStory& s) {
    s.put("1", 10);
    s.put("2", 11);
    s.silence();
    all_ended(s);
    s.get("2");
    restored(s);
    s.get("1");
  }},
      {"no restore, a write lost", Verdict::fail,
       [](RestoreStory& s) {
    s.put("1", 5);
    s.put("2", 6);
    s.get("1");
  }},
      {"the write after the snapshot is lost", Verdict::pass,
       [&](RestoreStory& s) {
    s.put("1", 10);
    s.put("2", 11);
    restored(s);
    s.get("1");
  }},
      {"the write in the snapshot is lost", Verdict::fail,
       [&](RestoreStory& s) {
    s.put("1", 9);
    s.put("2", 10);
    restored(s);
    s.get("1");
  }},
      {"a write after the restore is lost", Verdict::fail,
       [&](RestoreStory& s) {
    s.put("1", 10);
    s.put("2", 11);
    restored(s);
    s.put("3", 1031);
    s.get("1");
  }},
      {"a revision that was given up comes again", Verdict::fail,
       [&](RestoreStory& s) {
    s.put("1", 10);
    s.put("2", 11);
    restored(s);
    s.put("3", 11);
    s.get("3");
  }},
      {"revisions go on above", Verdict::pass,
       [&](RestoreStory& s) {
    s.put("1", 10);
    s.put("2", 11);
    restored(s);
    s.put("3", 1031);
    s.get("3");
  }},
      {"more was kept than the operator says", Verdict::fail,
       [&](RestoreStory& s) {
    s.put("1", 10);
    s.put("2", 11);
    restored(s);
    s.get("2");
    s.put("3", 1031);
    s.get("3");
  }},
      {"less was kept than the operator says", Verdict::fail,
       [&](RestoreStory& s) {
    s.put("1", 9);
    s.put("2", 10);
    restored(s);
    s.get("1");
    s.put("3", 1031);
    s.get("3");
  }},
      {"what the first restore gave up stays lost in the second", Verdict::pass,
       [&](RestoreStory& s) {
    s.put("1", 10);
    s.put("2", 11);
    restored(s);
    s.event("etcd_recovery", "data", {{"restoredRevision", 1040}, {"raisedTo", 2040}});
    s.get("1");
  }},
      {"the second restore takes a backup that the first passed over", Verdict::pass,
       [&](RestoreStory& s) {
    s.put("1", 10);
    s.put("2", 11);
    restored(s);
    s.event("etcd_recovery", "data", {{"restoredRevision", 11}, {"raisedTo", 2040}});
    s.get("2");
  }},
      {"what the second brings back is read before it", Verdict::fail,
       [&](RestoreStory& s) {
    s.put("1", 10);
    s.put("2", 11);
    restored(s);
    s.get("2");
    s.event("etcd_members", "data", {{"serves", false}});
    s.event("etcd_recovery", "data", {{"restoredRevision", 11}, {"raisedTo", 2040}});
    s.get("2");
  }},
      {"what the first gave up is back without such a backup", Verdict::fail,
       [&](RestoreStory& s) {
    s.put("1", 10);
    s.put("2", 11);
    restored(s);
    s.event("etcd_recovery", "data", {{"restoredRevision", 1040}, {"raisedTo", 2040}});
    s.get("2");
  }},
      {"begun anew", Verdict::pass,
       [&](RestoreStory& s) {
    s.put("1", 10);
    restored(s);
    s.get("1");
    s.event("etcd_restored", "cluster", {{"same_cluster", false}, {"compacted", true}});
  }},
      {"goes on as the lost cluster", Verdict::fail,
       [&](RestoreStory& s) {
    s.put("1", 10);
    restored(s);
    s.get("1");
    s.event("etcd_restored", "cluster", {{"same_cluster", true}, {"compacted", true}});
  }},
      {"watchers are not told", Verdict::fail,
       [&](RestoreStory& s) {
    s.put("1", 10);
    restored(s);
    s.get("1");
    s.event("etcd_restored", "cluster", {{"same_cluster", false}, {"compacted", false}});
  }},
      {"a write beyond what the restore knew of is lost", Verdict::fail,
       [&](RestoreStory& s) {
    s.put("1", 10);
    s.put("2", 1031);
    restored(s);
    s.get("1");
  }},
  };
  for (const auto& each : cases) {
    RestoreStory story;
    each.tell(story);
    const Guarantee result = testing::judged(guarantee::only_writes_since_snapshot_lost, story.record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

}  // namespace
}  // namespace skidpad::suites::core
