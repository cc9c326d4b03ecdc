// What became of upgrades that were interrupted, told event by event.
#include <gtest/gtest.h>

#include "harness/check/interrupted_upgrade.hpp"
#include "harness/check/testing/story.hpp"
#include "harness/history/etcd_events.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades {
namespace {

constexpr const char* release_before = "v1.32.13";
constexpr const char* release_after = "v1.33.12";

class Interrupted : public testing::Story {
 public:
  Interrupted() {
    event(ReleaseOffered::kind, release_after, {{"storage_version", 2}, {"flaw", "newer_storage"}});
    says(release_before, release_before, false);
    says(release_before, release_after, true);
  }
  void says(const char* version, const char* desired, bool progressing, const char* failure = "", int done = 3) {
    const Json components = Json::array({{{"name", "kube-apiserver"}, {"done", done}, {"of", 3}}});
    event(ClusterVersion::kind, "version",
          {{"version", version},
           {"desired", desired},
           {"failure", failure},
           {"progress", "3 of 9 done"},
           {"components", components},
           {"conditions", {{"Progressing", progressing ? "True" : "False"}}}});
  }
  void interrupt() {
    const Json trigger = {{"when", "version_operator:api_server_replaced"}, {"seen", "1 of 3"}, {"sequence", 1}};
    event(history::event_kind::fault_injected, "power_cut", {{"fault_kind", "power_off"}, {"targets", {"a"}}, {"trigger", trigger}});
  }
};

TEST(InterruptedUpgrade, IsToldByHowTheClusterEnded) {
  const struct {
    const char* claim;
    void (*course)(Interrupted&);
    Aftermath aftermath;
    const char* why;
  } cases[] = {
      {"it goes on", [](Interrupted& it) { it.says(release_after, release_after, false); }, Aftermath::went_on, ""},
      {"the release fails and is taken back", [](Interrupted& it) { it.says(release_before, release_after, false, "v1.33.12 failed"); },
       Aftermath::taken_back, "v1.33.12 failed"},
      {"its owner wants it back", [](Interrupted& it) { it.says(release_before, release_before, false); }, Aftermath::taken_back, ""},
      {"a snapshot was left",
       [](Interrupted& it) {
    it.event(history::EtcdRecovery::kind, "cluster", {{"store", "api"}, {"fromBackup", true}});
    it.says(release_after, release_after, false);
  }, Aftermath::restored, ""},
      {"there is no way back from the middle",
       [](Interrupted& it) { it.says(release_before, release_before, false, "A person has to decide", 1); }, Aftermath::no_way_back,
       "A person has to decide"},
      {"nor from the end", [](Interrupted& it) { it.says(release_after, release_before, false, "stored data"); }, Aftermath::no_way_back,
       "stored data"},
      {"it does not get on", [](Interrupted& it) { it.says(release_before, release_after, true); }, Aftermath::stuck, "3 of 9 done"},
      {"nothing is heard any more", [](Interrupted&) {}, Aftermath::stuck, "3 of 9 done"},
  };
  for (const auto& each : cases) {
    Interrupted story;
    story.interrupt();
    each.course(story);
    story.end();
    story.event(history::event_kind::run_ended, "run", {{"outcome", "completed"}});
    const auto upgrade = interrupted_upgrade(story.record);
    ASSERT_TRUE(upgrade) << each.claim;
    EXPECT_EQ(name(upgrade->aftermath), name(each.aftermath)) << each.claim;
    EXPECT_EQ(upgrade->why, each.why) << each.claim;
    EXPECT_EQ(upgrade->from + " " + upgrade->to + " " + upgrade->flaw, "v1.32.13 v1.33.12 newer_storage");
    EXPECT_EQ(upgrade->step + " " + upgrade->interruption, "version_operator:api_server_replaced power_cut");
  }
}

TEST(InterruptedUpgrade, IsNotKnownWhereTheRunWasCutShort) {
  Interrupted story;
  story.interrupt();
  story.says(release_after, release_after, false);
  EXPECT_EQ(interrupted_upgrade(story.record)->aftermath, Aftermath::unknown);
  story.event(history::event_kind::run_ended, "run", {{"outcome", "error"}, {"reason", "no room left"}});
  EXPECT_EQ(interrupted_upgrade(story.record)->why, "no room left");
}

TEST(InterruptedUpgrade, IsNoneWithoutAnInterruption) {
  Interrupted story;
  story.says(release_after, release_after, false);
  EXPECT_FALSE(interrupted_upgrade(story.record));
}

}  // namespace
}  // namespace skidpad::suites::upgrades
