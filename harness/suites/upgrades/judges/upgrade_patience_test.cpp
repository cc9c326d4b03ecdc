#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades {
namespace {

/// Of a ClusterVersion that says these things one after the other, a minute apart, while a fault of that kind lasts.
Verdict of_statuses(std::initializer_list<const char*> statuses, const char* fault = nullptr,
                    const GuaranteeType& type = guarantee::upgrades_patient) {
  testing::Story story;
  story.record.header.timers = history::kubernetes();
  story.event(ClusterVersion::kind, "version", Json::object());
  if (fault != nullptr) {
    story.event(history::event_kind::fault_injected, "fault", {{"fault_kind", fault}, {"targets", {"control-plane-1"}}});
  }
  for (const char* status : statuses) {
    story.event(ClusterVersion::kind, "version", Json::parse(status));
    story.wait(1min);
  }
  if (fault != nullptr) story.event(history::event_kind::fault_healed, "fault", Json::object());
  story.end();
  return testing::judged(type, story.record).verdict;
}

TEST(UpgradePatience, AsksForTheWholeProvingTime) {
  EXPECT_EQ(of_statuses({"{}"}), Verdict::not_applicable);
  EXPECT_EQ(of_statuses({R"({"on_trial_ms":60000})", "{}"}), Verdict::pass);
  EXPECT_EQ(of_statuses({R"({"on_trial_ms":90000})", "{}"}), Verdict::fail);
  EXPECT_EQ(of_statuses({R"({"on_trial_ms":60000,"paused":true})", R"({"paused":true})"}), Verdict::fail);
  EXPECT_EQ(of_statuses({R"({"on_trial_ms":90000,"going_to":"a"})", R"({"going_to":"b"})"}), Verdict::not_applicable);
  EXPECT_EQ(of_statuses({R"({"on_trial_ms":90000,"going_to":"a"})", R"({"on_trial_ms":90000,"going_to":"b"})", R"({"going_to":"b"})"}),
            Verdict::fail)
      << "each release has its own";
  EXPECT_EQ(of_statuses({R"({"on_trial_ms":90000})", "{}"}, "reinstall_machine"), Verdict::pass) << "it may come from a snapshot";
  EXPECT_EQ(of_statuses({R"({"on_trial_ms":90000})", "{}"}, "partition"), Verdict::pass) << "its beginning may have been heard late";
  EXPECT_EQ(of_statuses({R"({"on_trial_ms":900000})", R"({"on_trial_ms":0})", "{}"}), Verdict::pass) << "its owner cut it short";
  EXPECT_EQ(of_statuses({R"({"on_trial_ms":90000})", R"({"back":true})"}), Verdict::not_applicable);
}

TEST(UpgradePatience, LetsOnlyWhatHasBegunGoOnInAPause) {
  const char* const done = R"({"paused":true,"seen":true,"components":[{"name":"a","state":"Completed","done":2}]})";
  EXPECT_EQ(of_statuses({R"({"paused":true,"seen":true,"components":[{"name":"a","state":"Running","done":0}]})", done}), Verdict::pass);
  EXPECT_EQ(of_statuses({R"({"paused":true,"seen":true,"components":[{"name":"a","state":"NotStarted","done":0}]})", done}), Verdict::fail);
  EXPECT_EQ(of_statuses({R"({"paused":true,"seen":false,"components":[{"name":"a","state":"NotStarted","done":0}]})", done}),
            Verdict::pass);
  EXPECT_EQ(of_statuses({R"({"paused":true,"seen":true,"etcd":{"done":0}})", R"({"paused":true,"etcd":{"done":1}})"}), Verdict::pass);
  EXPECT_EQ(of_statuses({R"({"paused":true,"seen":true,"etcd":{"done":0}})", R"({"paused":true,"etcd":{"done":2}})"}), Verdict::fail);
}

TEST(UpgradePatience, WantsAReasonForTakingEtcdBack) {
  EXPECT_EQ(of_statuses({R"({"etcd":{"version":"3.5.33","to":"3.6.6"}})", R"({"etcd_back":"3.6.6"})"}), Verdict::fail);
  EXPECT_EQ(of_statuses({R"({"etcd":{"version":"3.5.33","to":"3.6.6"}})", R"({"etcd_back":"3.6.6"})"}, "power_off"), Verdict::pass);
}

TEST(UpgradeCompletes, TakesNoExcuse) {
  const char* const arrived = R"({"version":"b","desired":"b"})";
  EXPECT_EQ(of_statuses({arrived}, "power_off", guarantee::upgrade_completes), Verdict::pass);
  EXPECT_EQ(of_statuses({R"({"halted":true})", arrived}, "power_off", guarantee::upgrade_completes), Verdict::fail);
  EXPECT_EQ(of_statuses({R"({"back":true})", arrived}, "power_off", guarantee::upgrade_completes), Verdict::fail);
  EXPECT_EQ(of_statuses({R"({"etcd_back":"3.6.6"})", arrived}, "power_off", guarantee::upgrade_completes), Verdict::fail);
  EXPECT_EQ(of_statuses({R"({"version":"a","desired":"b"})"}, "power_off", guarantee::upgrade_completes), Verdict::fail);
}

TEST(UpgradeTakenBack, WantsTheReleaseFromBeforeInTheEnd) {
  const char* const turned = R"({"version":"a","back":true})";
  EXPECT_EQ(of_statuses({turned, R"({"version":"a"})"}, nullptr, guarantee::upgrade_taken_back), Verdict::pass);
  EXPECT_EQ(of_statuses({R"({"version":"a"})"}, nullptr, guarantee::upgrade_taken_back), Verdict::fail);
  EXPECT_EQ(of_statuses({turned}, nullptr, guarantee::upgrade_taken_back), Verdict::fail);
  EXPECT_EQ(of_statuses({turned, R"({"version":"b"})"}, nullptr, guarantee::upgrade_taken_back), Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::upgrades
