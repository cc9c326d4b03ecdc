// Pods in place of a lost scheduler: in time, too soon, and left too soon.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/history/rescue_patience.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

class RescueStory : public testing::Story {
 public:
  RescueStory() {
    record.header.timers = history::kubernetes();
    event("phase", "faults", Json::object());
    wait(std::chrono::seconds(5));
  }
  void scheduler(bool ready) {
    event("object", "Pod/kube-system/kube-scheduler-6884d7779c-xtb5h",
          {{"change", "modified"}, {"layer", "controllers"}, {"healthy", ready}});
  }
  void make_rescue() {
    event("kubernetes_event", "Deployment/kube-scheduler", {{"reason", "Rescued"}, {"message", "one was put on control-plane-1"}});
  }
  void stop_rescue() {
    event("kubernetes_event", "Pod/kube-scheduler-rescue", {{"reason", "Killing"}, {"message", "Stopping container kube-scheduler"}});
  }
  void patience(int percent) { wait(history::rescue_patience(record.header.timers) * percent / 100); }
  /// Lost, replaced, back, and left by its stand-in after these shares of the patience.
  Verdict told(int until_rescued, int until_left) {
    scheduler(true);
    patience(300);
    scheduler(false);
    patience(until_rescued);
    make_rescue();
    scheduler(true);
    patience(until_left);
    stop_rescue();
    return testing::judged(guarantee::rescues_patient, record).verdict;
  }
};

TEST(Rescues, ComeAndGoInTheirTime) { EXPECT_EQ(RescueStory().told(100, 100), Verdict::pass); }

TEST(Rescues, MustNotComeWhenThePodMayStillComeBack) { EXPECT_EQ(RescueStory().told(30, 100), Verdict::fail); }

TEST(Rescues, MustNotLeaveAPodThatHasJustComeBack) { EXPECT_EQ(RescueStory().told(100, 30), Verdict::fail); }

TEST(Rescues, MayBeHeardOfBeforeTheLossAfterAnOutage) {
  for (const auto& [has_heard, verdict] : {std::pair(false, Verdict::not_applicable), std::pair(true, Verdict::fail)}) {
    RescueStory story;
    story.record.header.timers = history::fast();
    story.scheduler(true);
    story.level("api", 0);
    story.wait(std::chrono::minutes(2));
    story.level("api", 1);
    if (has_heard) story.scheduler(true);
    story.wait(std::chrono::seconds(50));
    story.make_rescue();
    EXPECT_EQ(testing::judged(guarantee::rescues_patient, story.record).verdict, verdict) << has_heard;
  }
}

TEST(Rescues, MustNotStayAway) {
  const auto lost_for = [](int percent, const char* frozen) {
    RescueStory story;
    story.event("kubernetes_event", "Pod/pod-checkpointer-w94d8", {{"reason", "Started"}});
    story.scheduler(true);
    story.event("fault_injected", "frozen", {{"fault_kind", "stop_process"}, {"process", frozen}, {"targets", {"control-plane-1"}}});
    story.scheduler(false);
    story.patience(percent);
    story.event("fault_healed", "frozen", Json::object());
    story.scheduler(true);
    story.end();
    return testing::judged(guarantee::rescues_patient, story.record).verdict;
  };
  EXPECT_EQ(lost_for(400, "kube_scheduler"), Verdict::not_applicable);
  EXPECT_EQ(lost_for(800, "kube_scheduler"), Verdict::fail);
  EXPECT_EQ(lost_for(800, "checkpointer"), Verdict::not_applicable);
  EXPECT_EQ(lost_for(800, "kubelet"), Verdict::not_applicable) << "there is no other node";
}

TEST(Rescues, MustNotAddUpAbsences) {
  RescueStory story;
  for (int absence = 0; absence < 2; ++absence) {
    story.scheduler(true);
    story.patience(200);
    story.scheduler(false);
    story.patience(50);
  }
  EXPECT_EQ(testing::judged(guarantee::rescues_patient, story.record).verdict, Verdict::not_applicable);
  story.make_rescue();
  EXPECT_EQ(testing::judged(guarantee::rescues_patient, story.record).verdict, Verdict::fail);
}

TEST(Rescues, AreNotJudgedByWhatIsHeardAfterAnOutage) {
  RescueStory story;
  story.scheduler(true);
  story.event("level", "api", {{"healthy", 0}, {"wanted", 3}});
  story.patience(100);
  story.event("level", "api", {{"healthy", 3}, {"wanted", 3}});
  story.make_rescue();
  EXPECT_EQ(testing::judged(guarantee::rescues_patient, story.record).verdict, Verdict::not_applicable);
}

TEST(Rescues, MayBeDeletedByAFault) {
  RescueStory story;
  story.scheduler(true);
  story.inject("delete_pods", {"control-plane-1"}, "kube_scheduler");
  story.stop_rescue();
  EXPECT_NE(testing::judged(guarantee::rescues_patient, story.record).verdict, Verdict::fail);
}

TEST(Rescues, MustLeaveWhenTheOwnerWantsNoScheduler) {
  for (const auto& [percent, verdict] : {std::pair(120, Verdict::pass), std::pair(300, Verdict::fail)}) {
    RescueStory story;
    story.scheduler(true);
    story.scheduler(false);
    story.patience(100);
    story.make_rescue();
    story.event("fault_injected", "off", {{"fault_kind", "no_scheduler"}, {"targets", {"control-plane-1"}}});
    story.patience(percent);
    story.stop_rescue();
    story.patience(300);
    story.event("fault_healed", "off", Json::object());
    EXPECT_EQ(testing::judged(guarantee::rescues_patient, story.record).verdict, verdict) << percent;
  }
}

}  // namespace
}  // namespace skidpad::suites::self_hosting
