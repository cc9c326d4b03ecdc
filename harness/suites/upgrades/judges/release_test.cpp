// Upgrades as they should be, each with the smallest change that makes it wrong, and records that cannot tell.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades {
namespace {

constexpr const char* old_release = "v1.32.13";
constexpr const char* new_release = "v1.33.12";
constexpr const char* planes[] = {"a", "b", "c"};

/// Three control-plane nodes and a worker, all of one release at first.
class UpgradeStory : public testing::Story {
 public:
  UpgradeStory() {
    event(ReleaseOffered::kind, old_release, {{"storage_version", 1}});
    event(ReleaseOffered::kind, new_release, {{"storage_version", 1}});
    for (const char* node : planes) {
      for (const char* component : {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet"}) {
        runs(component, node, old_release);
      }
    }
    runs("kubelet", "worker", old_release);
    says(old_release, old_release);
  }
  void runs(const std::string& component, const std::string& node, const char* version, bool ready = true, const char* emulated = "") {
    event(InstanceSeen::kind, subject(component, node), {{"version", version}, {"runs", true}, {"ready", ready}, {"emulated", emulated}});
  }
  void taken(const std::string& component, const std::string& node, const char* version) {
    event(InstanceSeen::kind, subject(component, node), {{"version", version}, {"runs", true}, {"ready", true}, {"leaves", true}});
    event(InstanceSeen::kind, subject(component, node), {{"gone", true}});
  }
  void exchange(const std::string& component, const std::string& node, const char* from, const char* to) {
    taken(component, node, from);
    runs(component, node, to);
  }
  void exchange_all(const std::string& component, const char* from = old_release, const char* to = new_release) {
    for (const char* node : planes) exchange(component, node, from, to);
  }
  void says(const char* version, const char* desired, const char* failure = "") {
    event(ClusterVersion::kind, "version",
          {{"version", version}, {"desired", desired}, {"failure", failure}, {"components", Json::array()}});
  }
  void completed(const char* component, const char* version) { reports(component, "Completed", version); }
  void reports(const char* component, const char* state, const char* version) {
    const Json entry = {{"name", component}, {"state", state}, {"to", version}};
    event(ClusterVersion::kind, "version",
          {{"version", old_release}, {"desired", new_release}, {"failure", ""}, {"components", Json::array({entry})}});
  }
  void fault(const char* kind, const std::string& node, const char* process = "") {
    event(history::event_kind::fault_injected, "f", {{"fault_kind", kind}, {"process", process}, {"targets", Json::array({node})}});
  }
  /// The last so many events.
  void seen_at_once(std::size_t count) {
    for (std::size_t i = record.events.size() - count; i < record.events.size(); ++i) record.events[i].time = now_;
  }
  /// The whole control plane and the nodes, in order.
  void upgrade() {
    says(old_release, new_release);
    for (const char* component : {"kube-apiserver", "kube-controller-manager", "kube-scheduler"}) exchange_all(component);
    for (const char* node : {"a", "b", "c", "worker"}) runs("kubelet", node, new_release);
  }

 private:
  static std::string subject(const std::string& component, const std::string& node) {
    return component + "/" + node + (component == "kubelet" ? "" : "/pod");
  }
};

struct UpgradeCase {
  const char* name;
  Verdict verdict;
  void (*tell)(UpgradeStory&);
};

void expect_verdicts(std::span<const UpgradeCase> cases, const GuaranteeType& type) {
  for (const UpgradeCase& one : cases) {
    UpgradeStory story;
    one.tell(story);
    story.wait(std::chrono::seconds(10));
    story.end();
    const Guarantee result = testing::judged(type, story.record);
    EXPECT_EQ(result.verdict, one.verdict) << one.name << ": " << result.reason;
  }
}

TEST(StaticPods, MayBeReplacedOnceForANewFlag) {
  for (const bool again : {false, true}) {
    UpgradeStory story;
    story.event(WorkloadSeen::kind, "StaticPod/kube-scheduler/a", {{"version", old_release}, {"flags", Json::array()}});
    story.taken("kube-scheduler", "a", old_release);
    story.wait(std::chrono::seconds(5));
    story.event(WorkloadSeen::kind, "StaticPod/kube-scheduler/a", {{"version", old_release}, {"flags", {"--v=3"}}});
    story.runs("kube-scheduler", "a", old_release);
    if (again) story.exchange("kube-scheduler", "a", old_release, old_release);
    story.end();
    EXPECT_EQ(testing::judged(guarantee::only_differences_exchanged, story.record).verdict, again ? Verdict::fail : Verdict::pass);
  }
}

TEST(StaticPods, OfASoundReleaseMustNotBeRolledBackThoughNoKubeletReportedThem) {
  for (const bool flawed : {false, true}) {
    UpgradeStory story;
    if (flawed) story.event(ReleaseOffered::kind, new_release, {{"storage_version", 1}, {"flaw", "ends_at_start"}});
    story.event(InstanceSeen::kind, "kubelet/a", {{"version", old_release}, {"runs", true}, {"ready", true}, {"asks_own", true}});
    story.event(ClusterVersion::kind, "version",
                {{"version", old_release}, {"desired", new_release}, {"going_to", new_release}, {"back", true}});
    story.says(old_release, new_release, "no progress");
    story.end();
    EXPECT_EQ(testing::judged(guarantee::upgrades_whole, story.record).verdict, flawed ? Verdict::pass : Verdict::fail);
  }
}

TEST(ReleaseOrder, IsKeptByWhoeverGoesStepByStep) {
  const UpgradeCase cases[] = {
      {"a kubelet ahead of the version that the API servers emulate", Verdict::fail,
       [](UpgradeStory& s) {
    for (const char* node : planes) s.runs("kube-apiserver", node, new_release, true, "1.32");
    s.runs("kubelet", "worker", new_release);
  }},
      {"a kubelet that is heard of just before the end of the emulation", Verdict::pass,
       [](UpgradeStory& s) {
    for (const char* node : planes) s.runs("kube-apiserver", node, new_release, true, node == planes[0] ? "1.32" : "");
    s.runs("kubelet", "worker", new_release);
    s.runs("kube-apiserver", planes[0], new_release);
  }},
      {"a kubelet that is heard of just before an API server that still emulates", Verdict::fail,
       [](UpgradeStory& s) {
    for (const char* node : planes) s.runs("kube-apiserver", node, new_release, true, node == planes[0] ? "1.32" : "");
    s.runs("kubelet", "worker", new_release);
    s.runs("kube-apiserver", planes[0], new_release, true, "1.32");
  }},
      {"a scheduler that emulates the same version as the API servers", Verdict::pass,
       [](UpgradeStory& s) {
    for (const char* node : planes) s.runs("kube-apiserver", node, new_release, true, "1.32");
    s.runs("kube-scheduler", "a", new_release, true, "1.32");
  }},
      {"one node after the other, where each component asks the API server beside it", Verdict::pass,
       [](UpgradeStory& s) {
    for (const std::string node : planes) {
      s.exchange("kube-apiserver", node, old_release, new_release);
      s.event(InstanceSeen::kind, "kube-scheduler/" + node + "/pod",
              {{"version", new_release}, {"runs", true}, {"ready", true}, {"asks_own", true}});
    }
  }},
      {"one node after the other, where components ask any API server", Verdict::fail,
       [](UpgradeStory& s) {
    for (const std::string node : planes) {
      s.exchange("kube-apiserver", node, old_release, new_release), s.exchange("kube-scheduler", node, old_release, new_release);
    }
  }},
      {"a kubelet, and its last API server heard of a moment later", Verdict::pass,
       [](UpgradeStory& s) {
    for (const char* node : {"a", "b"}) s.exchange("kube-apiserver", node, old_release, new_release);
    s.runs("kubelet", "a", new_release);
    s.runs("kube-apiserver", "c", new_release);
  }},
      {"a kubelet, and its last API server much later", Verdict::fail,
       [](UpgradeStory& s) {
    for (const char* node : {"a", "b"}) s.exchange("kube-apiserver", node, old_release, new_release);
    s.runs("kubelet", "a", new_release);
    s.wait(std::chrono::seconds(5));
    s.runs("kube-apiserver", "c", new_release);
  }},
      {"all in order", Verdict::pass, [](UpgradeStory& s) { s.upgrade(); }},
      {"nothing changes", Verdict::not_applicable, [](UpgradeStory&) {}},
      {"two API servers at once", Verdict::fail,
       [](UpgradeStory& s) {
    s.taken("kube-apiserver", "a", old_release);
    s.taken("kube-apiserver", "b", old_release);
  }},
      {"the next before the last is Ready", Verdict::fail,
       [](UpgradeStory& s) {
    s.taken("kube-apiserver", "a", old_release);
    s.runs("kube-apiserver", "a", new_release, false);
    s.taken("kube-apiserver", "b", old_release);
  }},
      {"one after the other, seen at once by a watch that begins anew", Verdict::pass,
       [](UpgradeStory& s) {
    s.taken("kube-apiserver", "a", old_release);
    s.taken("kube-apiserver", "b", old_release);
    s.runs("kube-apiserver", "a", new_release);
    s.runs("kube-apiserver", "b", new_release);
    s.seen_at_once(6);
  }},
      {"two at once, each back after a second", Verdict::fail,
       [](UpgradeStory& s) {
    s.taken("kube-apiserver", "a", old_release);
    s.taken("kube-apiserver", "b", old_release);
    s.wait(std::chrono::seconds(1));
    s.runs("kube-apiserver", "a", new_release);
    s.runs("kube-apiserver", "b", new_release);
  }},
      {"the scheduler first", Verdict::fail, [](UpgradeStory& s) { s.exchange_all("kube-scheduler"); }},
      {"the scheduler first, by a patch", Verdict::fail,
       [](UpgradeStory& s) { s.exchange_all("kube-scheduler", old_release, "v1.32.14"); }},
      {"a kubelet first", Verdict::fail, [](UpgradeStory& s) { s.runs("kubelet", "worker", new_release); }},
      {"two minor versions at once", Verdict::fail, [](UpgradeStory& s) { s.exchange("kube-apiserver", "a", old_release, "v1.34.0"); }},
      {"back in the order in which it came", Verdict::fail,
       [](UpgradeStory& s) {
    s.upgrade();
    s.exchange_all("kube-apiserver", new_release, old_release);
  }},
      {"back in the other order", Verdict::pass,
       [](UpgradeStory& s) {
    s.says(old_release, new_release);
    s.exchange_all("kube-apiserver");
    s.exchange_all("kube-scheduler");
    s.exchange_all("kube-scheduler", new_release, old_release);
    s.exchange_all("kube-apiserver", new_release, old_release);
  }},
      {"one that a fault took beside one that is exchanged", Verdict::pass,
       [](UpgradeStory& s) {
    s.fault("delete_pods", "a", "kube_apiserver");
    s.taken("kube-apiserver", "a", old_release);
    s.taken("kube-apiserver", "b", old_release);
    s.runs("kube-apiserver", "b", new_release);
  }},
  };
  expect_verdicts(cases, guarantee::releases_in_order);
}

TEST(ReleaseOrder, WantsANewBackupForEachReleaseOfEtcd) {
  const auto verdict_with = [](const char* second_backup) {
    UpgradeStory story;
    story.upgrade();
    const auto says = [&story](const char* to, int done, const char* backup) {
      story.event(ClusterVersion::kind, "version", {{"etcd", {{"to", to}, {"done", done}, {"backup", backup}}}});
    };
    says("3.5.33", 0, "");
    says("3.5.33", 1, "at noon");
    says("3.6.6", 0, "at noon");
    says("3.6.6", 1, second_backup);
    story.end();
    return testing::judged(guarantee::releases_in_order, story.record).verdict;
  };
  EXPECT_EQ(verdict_with("at one"), Verdict::pass);
  EXPECT_EQ(verdict_with("at noon"), Verdict::fail);
}

TEST(ReleaseStatus, IsTrueWhenItIsWritten) {
  const UpgradeCase cases[] = {
      {"written last", Verdict::pass,
       [](UpgradeStory& s) {
    s.upgrade();
    s.says(new_release, new_release);
  }},
      {"written at the beginning", Verdict::fail,
       [](UpgradeStory& s) {
    s.says(new_release, new_release);
    s.wait(std::chrono::seconds(5));
    s.upgrade();
  }},
      {"one kubelet short", Verdict::fail,
       [](UpgradeStory& s) {
    s.upgrade();
    s.runs("kubelet", "worker", old_release);
    s.says(new_release, new_release);
  }},
      {"a component completed", Verdict::pass,
       [](UpgradeStory& s) {
    s.exchange_all("kube-apiserver");
    s.completed("kube-apiserver", new_release);
  }},
      {"a component said to be completed", Verdict::fail,
       [](UpgradeStory& s) {
    s.exchange("kube-apiserver", "a", old_release, new_release);
    s.completed("kube-apiserver", new_release);
  }},
      {"done by leaving a component out", Verdict::fail,
       [](UpgradeStory& s) {
    s.event(ClusterVersion::kind, "version",
            {{"version", old_release}, {"desired", new_release}, {"components", Json::array({{{"name", "kubelet"}}})}});
    s.exchange_all("kube-apiserver");
    s.event(ClusterVersion::kind, "version",
            {{"version", new_release}, {"desired", new_release}, {"components", Json::array({{{"name", "kube-apiserver"}}})}});
  }},
      {"seen a moment before the last pod", Verdict::pass,
       [](UpgradeStory& s) {
    s.upgrade();
    s.runs("kubelet", "worker", old_release);
    s.says(new_release, new_release);
    s.runs("kubelet", "worker", new_release);
  }},
  };
  expect_verdicts(cases, guarantee::release_status_truthful);
}

TEST(ReleaseStatus, JudgesAClaimThatWasHeardLateByWhatHasNotChangedSince) {
  for (const bool was_upgraded : {true, false}) {
    UpgradeStory story;
    story.says(old_release, new_release);
    for (const char* component : {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet"}) story.exchange_all(component);
    if (was_upgraded) {
      story.runs("kubelet", "worker", new_release);
      story.runs("kubelet", "worker", old_release);
    }
    story.event(ClusterVersion::kind, "version", {{"version", new_release}, {"desired", old_release}, {"going_to", old_release}});
    story.wait(std::chrono::seconds(10));
    story.end();
    EXPECT_EQ(testing::judged(guarantee::release_status_truthful, story.record).verdict, was_upgraded ? Verdict::pass : Verdict::fail);
  }
}

/// Of a sound release that is taken back so long after these faults, each of a kind and a process.
Verdict of_rollback(const std::vector<std::pair<const char*, const char*>>& faults, std::chrono::seconds later,
                    const char* failure = "no progress") {
  UpgradeStory story;
  story.record.header.timers = history::kubernetes();
  story.says(old_release, new_release);
  story.exchange("kube-apiserver", "a", old_release, new_release);
  for (const auto& [kind, process] : faults) story.fault(kind, "b", process);
  story.wait(later);
  story.says(old_release, new_release, failure);
  story.exchange("kube-apiserver", "a", new_release, old_release);
  story.fault("power_off", "c");
  story.end();
  return testing::judged(guarantee::upgrades_whole, story.record).verdict;
}

TEST(UpgradeWhole, ExcusesARollbackOnlyByFaultsThatCanExplainIt) {
  using std::chrono::seconds;
  EXPECT_EQ(of_rollback({}, seconds(1)), Verdict::fail);
  EXPECT_EQ(of_rollback({{"clock_jump", ""}}, seconds(1)), Verdict::fail);
  EXPECT_EQ(of_rollback({{"clock_jump", ""}}, seconds(600)), Verdict::pass);
  EXPECT_EQ(of_rollback({{"kill_process", "kube_apiserver"}}, seconds(1)), Verdict::fail);
  EXPECT_EQ(of_rollback({{"kill_process", "kube_apiserver"}, {"kill_process", "kube_apiserver"}}, seconds(1)), Verdict::pass);
  EXPECT_EQ(of_rollback({{"stop_process", "version_operator"}}, seconds(600), "version-operator: no progress"), Verdict::fail);
  EXPECT_EQ(of_rollback({{"kill_process", "version_operator"}, {"kill_process", "version_operator"}}, seconds(1)), Verdict::fail);
}

TEST(UpgradeWhole, NeedNotBeginWhileItsOwnerKeepsItCancelled) {
  for (const bool is_cancelled : {true, false}) {
    UpgradeStory story;
    story.says(old_release, new_release);
    story.record.events.back().fields["cancelled"] = is_cancelled;
    story.event(history::event_kind::phase, "cleanup", Json::object());
    EXPECT_EQ(testing::judged(guarantee::upgrades_whole, story.record).verdict, is_cancelled ? Verdict::pass : Verdict::fail);
  }
}

TEST(UpgradeWhole, IsOneThatEndsWithOneRelease) {
  const UpgradeCase cases[] = {
      {"all of it", Verdict::pass,
       [](UpgradeStory& s) {
    s.upgrade();
    s.says(new_release, new_release);
  }},
      {"nobody wanted any", Verdict::not_applicable, [](UpgradeStory&) {}},
      {"half of it", Verdict::fail,
       [](UpgradeStory& s) {
    s.says(old_release, new_release);
    s.exchange_all("kube-apiserver");
  }},
      {"nothing, and no reason", Verdict::fail, [](UpgradeStory& s) { s.says(old_release, new_release); }},
      {"taken back, and a reason", Verdict::pass,
       [](UpgradeStory& s) {
    s.event(ReleaseOffered::kind, new_release, {{"storage_version", 1}, {"flaw", "ends_at_start"}});
    s.exchange("kube-apiserver", "a", old_release, new_release);
    s.exchange("kube-apiserver", "a", new_release, old_release);
    s.says(old_release, new_release, "it ended again and again");
  }},
      {"taken back, though nothing is wrong with it", Verdict::fail,
       [](UpgradeStory& s) {
    s.says(old_release, new_release);
    s.exchange("kube-apiserver", "a", old_release, new_release);
    s.exchange("kube-apiserver", "a", new_release, old_release);
    s.says(old_release, new_release, "no progress");
  }},
      {"refused to go back to what ran before", Verdict::pass,
       [](UpgradeStory& s) {
    s.upgrade();
    s.says(new_release, new_release);
    s.says(new_release, old_release, "it could not read what is stored");
  }},
      {"taken back, as a fault disturbed it", Verdict::pass,
       [](UpgradeStory& s) {
    s.says(old_release, new_release);
    s.exchange("kube-apiserver", "a", old_release, new_release);
    s.event(history::event_kind::fault_injected, "f",
            {{"fault_kind", "power_off"}, {"effects", {"power_lost", "node_silent"}}, {"targets", {"b"}}});
    s.exchange("kube-apiserver", "a", new_release, old_release);
    s.says(old_release, new_release, "no progress");
  }},
      {"taken back while it behaved as the one before", Verdict::pass,
       [](UpgradeStory& s) {
    s.event(ReleaseOffered::kind, new_release, {{"storage_version", 2}, {"flaw", "newer_storage"}});
    s.taken("kube-apiserver", "a", old_release);
    s.runs("kube-apiserver", "a", new_release, true, "1.32");
    s.runs("kube-apiserver", "a", old_release);
    s.says(old_release, new_release, "it was slow");
  }},
      {"left behaving as the one before", Verdict::fail,
       [](UpgradeStory& s) {
    s.upgrade();
    s.runs("kube-scheduler", "a", new_release, true, "1.32");
    s.says(new_release, new_release);
  }},
      {"gone to a release of which nothing is known", Verdict::pass,
       [](UpgradeStory& s) {
    s.exchange("kube-apiserver", "a", old_release, "v1.33.99");
    s.exchange("kube-apiserver", "a", "v1.33.99", old_release);
    s.upgrade();
    s.says(new_release, new_release);
  }},
      {"taken back past a change of what is stored", Verdict::fail,
       [](UpgradeStory& s) {
    s.event(ReleaseOffered::kind, new_release, {{"storage_version", 2}});
    s.exchange("kube-apiserver", "a", old_release, new_release);
    s.exchange("kube-apiserver", "a", new_release, old_release);
    s.says(old_release, new_release, "it was slow");
  }},
  };
  expect_verdicts(cases, guarantee::upgrades_whole);
}

TEST(OnlyDifferences, AreExchanged) {
  const UpgradeCase cases[] = {
      {"all for another release", Verdict::pass, [](UpgradeStory& s) { s.upgrade(); }},
      {"nobody", Verdict::not_applicable, [](UpgradeStory&) {}},
      {"one that had ended before anybody saw it taken", Verdict::pass,
       [](UpgradeStory& s) {
    s.runs("kube-apiserver", "a", old_release, false);
    s.event(InstanceSeen::kind, "kube-apiserver/a/pod", {{"gone", true}});
    s.runs("kube-apiserver", "a", new_release);
  }},
      {"one for its like", Verdict::fail, [](UpgradeStory& s) { s.exchange("kube-scheduler", "a", old_release, old_release); }},
      {"one that behaved as the version before for one that does not", Verdict::pass,
       [](UpgradeStory& s) {
    s.runs("kube-scheduler", "a", new_release, true, "1.32");
    s.exchange("kube-scheduler", "a", new_release, new_release);
  }},
      {"one that a fault took", Verdict::pass,
       [](UpgradeStory& s) {
    s.fault("delete_pods", "a", "kube_scheduler");
    s.exchange("kube-scheduler", "a", old_release, old_release);
  }},
      {"one for other flags", Verdict::pass,
       [](UpgradeStory& s) {
    s.event(WorkloadSeen::kind, "Deployment/kube-scheduler", {{"version", old_release}, {"flags", Json::array({"kube-scheduler"})}});
    s.event(WorkloadSeen::kind, "Deployment/kube-scheduler",
            {{"version", old_release}, {"flags", Json::array({"kube-scheduler", "--v=3"})}});
    s.exchange("kube-scheduler", "a", old_release, old_release);
  }},
      {"one whose exchange had begun when the upgrade turned back", Verdict::pass,
       [](UpgradeStory& s) {
    s.completed("kube-scheduler", new_release);
    s.taken("kube-scheduler", "a", old_release);
    s.completed("kube-scheduler", old_release);
    s.runs("kube-scheduler", "a", old_release);
  }},
      {"one that was taken after the upgrade had turned back", Verdict::fail,
       [](UpgradeStory& s) {
    s.completed("kube-scheduler", new_release);
    s.completed("kube-scheduler", old_release);
    s.exchange("kube-scheduler", "a", old_release, old_release);
  }},
      {"one whose exchange was under way when the upgrade turned back", Verdict::pass,
       [](UpgradeStory& s) {
    s.reports("kube-scheduler", "Running", new_release);
    s.completed("kube-scheduler", old_release);
    s.exchange("kube-scheduler", "a", old_release, old_release);
  }},
      {"a second one after that", Verdict::fail,
       [](UpgradeStory& s) {
    s.reports("kube-scheduler", "Running", new_release);
    s.completed("kube-scheduler", old_release);
    for (const char* node : {"a", "b"}) s.exchange("kube-scheduler", node, old_release, old_release);
  }},
      {"one that is back before the turn is heard of", Verdict::pass,
       [](UpgradeStory& s) {
    s.reports("kube-apiserver", "Running", new_release);
    s.exchange("kube-apiserver", "a", old_release, old_release);
    s.reports("kube-apiserver", "Running", old_release);
  }},
      {"one that is back long before the turn", Verdict::fail,
       [](UpgradeStory& s) {
    s.reports("kube-apiserver", "Running", new_release);
    s.exchange("kube-apiserver", "a", old_release, old_release);
    s.wait(std::chrono::seconds(10));
    s.reports("kube-apiserver", "Running", old_release);
  }},
      {"one on a node that is drained", Verdict::not_applicable,
       [](UpgradeStory& s) {
    s.event(history::event_kind::object, "Node/a", {{"unschedulable", true}});
    s.exchange("kube-scheduler", "a", old_release, old_release);
  }},
  };
  expect_verdicts(cases, guarantee::only_differences_exchanged);
}

TEST(ComponentSettings, AreKept) {
  const UpgradeCase cases[] = {
      {"with one more flag", Verdict::pass,
       [](UpgradeStory& s) {
    s.event(WorkloadSeen::kind, "Deployment/kube-scheduler", {{"version", old_release}, {"flags", Json::array({"kube-scheduler"})}});
    s.event(WorkloadSeen::kind, "Deployment/kube-scheduler",
            {{"version", old_release}, {"flags", Json::array({"kube-scheduler", "--v=3"})}});
    s.event(WorkloadSeen::kind, "Deployment/kube-scheduler",
            {{"version", new_release}, {"flags", Json::array({"kube-scheduler", "--v=3"})}});
  }},
      {"lost with the old release", Verdict::fail,
       [](UpgradeStory& s) {
    s.event(WorkloadSeen::kind, "Deployment/kube-scheduler",
            {{"version", old_release}, {"flags", Json::array({"kube-scheduler", "--v=3"})}});
    s.event(WorkloadSeen::kind, "Deployment/kube-scheduler", {{"version", new_release}, {"flags", Json::array({"kube-scheduler"})}});
  }},
      {"a release's own flag", Verdict::pass,
       [](UpgradeStory& s) {
    s.event(WorkloadSeen::kind, "DaemonSet/kube-apiserver", {{"version", old_release}, {"flags", Json::array({"kube-apiserver"})}});
    s.event(WorkloadSeen::kind, "DaemonSet/kube-apiserver",
            {{"version", new_release}, {"flags", Json::array({"kube-apiserver", "--emulated-version=1.32"})}});
    s.event(WorkloadSeen::kind, "DaemonSet/kube-apiserver", {{"version", new_release}, {"flags", Json::array({"kube-apiserver"})}});
  }},
  };
  expect_verdicts(cases, guarantee::component_settings_kept);
}

/// Users of the API that got no answer for so long, while one API server was exchanged.
Verdict verdict_of_outage(Duration down, const char* fault_kind = "") {
  UpgradeStory story;
  if (*fault_kind != 0) story.fault(fault_kind, "a");
  story.exchange("kube-apiserver", "a", old_release, new_release);
  story.end();
  history::Operation probe;
  probe.workload = "api";
  probe.operation = "probe";
  probe.target = "Namespace/default";
  probe.outcome = history::Outcome::ok;
  probe.call = story.now() - 3s;
  probe.returned = probe.call + down;
  story.record.operations.push_back(probe);
  return testing::judged(guarantee::api_served_through_upgrades, story.record).verdict;
}

TEST(ApiServed, ThroughUpgradesButForAFewSeconds) {
  EXPECT_EQ(verdict_of_outage(std::chrono::seconds(4)), Verdict::pass);
  EXPECT_EQ(verdict_of_outage(std::chrono::seconds(6)), Verdict::fail);
  EXPECT_EQ(verdict_of_outage(std::chrono::seconds(6), "power_off"), Verdict::pass);
}

TEST(Releases, OfACutRecordAreUnknownUnlessSomethingWasWrongBefore) {
  UpgradeStory story;
  story.upgrade();
  story.says(new_release, new_release);
  story.wait(std::chrono::seconds(10));
  story.says(new_release, new_release);
  for (const GuaranteeType& type : {guarantee::releases_in_order, guarantee::release_status_truthful, guarantee::upgrades_whole}) {
    EXPECT_EQ(testing::judged(type, story.record).verdict, Verdict::unknown);
    EXPECT_EQ(testing::judged(type, {}).verdict, Verdict::not_applicable);
  }
  story.taken("kube-apiserver", "a", new_release);
  story.taken("kube-apiserver", "b", new_release);
  EXPECT_EQ(testing::judged(guarantee::releases_in_order, story.record).verdict, Verdict::fail);
}

TEST(ReleaseOrder, LetsARolloutEndLateOnTheWayBack) {
  for (const bool is_going_back : {true, false}) {
    UpgradeStory story;
    story.exchange_all("kube-apiserver", old_release, "v1.32.14");
    story.runs("kube-proxy", "worker", old_release);
    story.event(ClusterVersion::kind, "version", {{"back", is_going_back}});
    story.exchange_all("kube-apiserver", "v1.32.14", old_release);
    story.runs("kube-proxy", "worker", "v1.32.14");
    story.end();
    EXPECT_EQ(testing::judged(guarantee::releases_in_order, story.record).verdict, is_going_back ? Verdict::pass : Verdict::fail);
  }
}

TEST(ReleaseOrder, DoesNotDateAnUpgradeByWhenASilentKubeletTellsOfIt) {
  const auto told_late = [](bool was_silent, bool was_served) {
    UpgradeStory story;
    if (was_served) story.exchange_all("kube-apiserver", old_release, "v1.32.14");
    story.runs("kubelet", "worker", old_release, !was_silent);
    if (was_served) story.exchange_all("kube-apiserver", "v1.32.14", old_release);
    story.runs("kubelet", "worker", "v1.32.14");
    story.end();
    return testing::judged(guarantee::releases_in_order, story.record).verdict;
  };
  EXPECT_EQ(told_late(true, true), Verdict::pass);
  EXPECT_EQ(told_late(false, true), Verdict::fail);
  EXPECT_EQ(told_late(true, false), Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::upgrades
