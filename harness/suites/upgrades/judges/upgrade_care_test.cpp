#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades {
namespace {

/// Two workers, and a pod on the first.
class CareStory : public testing::Story {
 public:
  CareStory() {
    record.header.timers = history::kubernetes();
    record.header.driver = "sim";
    worker("a", true).worker("b", true).kubelet("v1.32.1").says(R"({"desired":"v1.32.1"})");
    event("object", "Pod/default/web-1-a", {{"layer", "workload"}, {"healthy", true}, {"node", "a"}});
    wait(1min);
  }
  CareStory& worker(const std::string& name, bool healthy) {
    return told("object", "Node/" + name, {{"worker", true}, {"healthy", healthy}});
  }
  CareStory& kubelet(const char* version) {
    return told(InstanceSeen::kind, "kubelet/a", {{"version", version}, {"runs", true}, {"ready", true}});
  }
  CareStory& says(const char* status) { return told(ClusterVersion::kind, "version", Json::parse(status)); }
  CareStory& begins() { return says(R"({"desired":"v1.32.2","going_to":"v1.32.2"})"); }
  CareStory& later(runtime::Duration time) {
    wait(time);
    return *this;
  }
  CareStory& told(std::string_view kind, const std::string& subject, Json fields) {
    event(kind, subject, std::move(fields));
    return *this;
  }
  Verdict verdict() {
    end();
    return testing::judged(guarantee::upgrades_careful, record).verdict;
  }
};

TEST(UpgradeCare, BeginsNothingOnASickCluster) {
  EXPECT_EQ(CareStory().verdict(), Verdict::not_applicable);
  EXPECT_EQ(CareStory().worker("b", false).later(1min).begins().verdict(), Verdict::fail);
  EXPECT_EQ(CareStory().worker("b", false).later(1s).begins().verdict(), Verdict::pass);
  EXPECT_EQ(CareStory().worker("b", false).later(1min).says(R"({"going_to":"v1.32.2","force":true})").verdict(), Verdict::pass);
}

TEST(UpgradeCare, DrainsWherePodsHaveARefuge) {
  EXPECT_EQ(CareStory().begins().kubelet("v1.32.2").verdict(), Verdict::fail);
  EXPECT_EQ(CareStory().begins().worker("b", false).kubelet("v1.32.2").verdict(), Verdict::pass);
  EXPECT_EQ(CareStory()
                .begins()
                .told("object", "Pod/default/web-1-a", {{"layer", "workload"}, {"change", "deleted"}})
                .kubelet("v1.32.2")
                .verdict(),
            Verdict::pass);
}

TEST(UpgradeCare, ExchangesTheApiServerFirstThatIsDown) {
  const Json ready = {{"version", "v1.32.1"}, {"ready", true}}, down = {{"version", "v1.32.1"}}, gone = {{"gone", true}};
  const auto exchanges = [&](const char* server, runtime::Duration down_for) {
    return CareStory()
        .told(InstanceSeen::kind, "kube-apiserver/x/1", ready)
        .begins()
        .told(InstanceSeen::kind, "kube-apiserver/y/2", down)
        .later(down_for)
        .told(InstanceSeen::kind, server, gone)
        .verdict();
  };
  EXPECT_EQ(exchanges("kube-apiserver/x/1", 1min), Verdict::fail);
  EXPECT_EQ(exchanges("kube-apiserver/y/2", 1min), Verdict::pass);
  EXPECT_EQ(exchanges("kube-apiserver/x/1", 0s), Verdict::pass);
}

TEST(UpgradeCare, LeavesNoComponentOut) {
  const char* const both = R"({"going_to":"v1.32.2","components":[{"name":"version-operator"},{"name":"kubelet"}]})";
  EXPECT_EQ(CareStory().says(both).says(R"({"going_to":"v1.32.2","components":[{"name":"version-operator"}]})").verdict(), Verdict::fail);
  EXPECT_EQ(CareStory().says(both).says(R"({"going_to":"v1.32.2","components":[{"name":"kubelet"}]})").verdict(), Verdict::pass);
}

TEST(UpgradeCare, NotesOnlyBackupsThatThereAre) {
  const auto ends_with = [](Json nodes) {
    return CareStory()
        .begins()
        .says(R"({"etcd":{"backup":"2026-01-01T00:05:00Z"}})")
        .told(UpgradeBackups::kind, "after", {{"nodes", std::move(nodes)}})
        .verdict();
  };
  EXPECT_EQ(ends_with(Json::array()), Verdict::fail);
  EXPECT_EQ(ends_with(Json::array({"x"})), Verdict::pass);
}

TEST(UpgradeCare, TurnsBackWhenCancelled) {
  EXPECT_EQ(CareStory().begins().says(R"({"going_to":"v1.32.2","cancelled":true,"seen":true})").verdict(), Verdict::fail);
  EXPECT_EQ(CareStory().begins().says(R"({"going_to":"v1.32.2","cancelled":true,"seen":false})").verdict(), Verdict::pass);
  EXPECT_EQ(CareStory().begins().says(R"({"going_to":"v1.32.2","cancelled":true,"seen":true,"back":true})").verdict(), Verdict::pass);
}

TEST(UpgradeCare, ChoosesOnlyWhatIsAllowed) {
  const char* const allowed = R"({"desired":"v1.32.1","automatic":true,"delay_ms":600000})";
  const char* const chosen = R"({"desired":"v1.32.2","automatic":true,"delay_ms":600000,"own_wish":true})";
  EXPECT_EQ(CareStory().says(allowed).later(10min).says(chosen).begins().verdict(), Verdict::pass);
  EXPECT_EQ(CareStory().says(allowed).says(chosen).begins().verdict(), Verdict::fail);
  EXPECT_EQ(CareStory().says(R"({"desired":"v1.32.2","own_wish":true})").begins().verdict(), Verdict::fail);
  EXPECT_EQ(CareStory().says(R"({"going_to":"v1.32.2","back":true})").says(allowed).later(10min).says(chosen).verdict(), Verdict::fail);
}

TEST(UpgradeCare, BeginsNothingWhileEtcdCanSpareNoMember) {
  const auto begins = [](const char* fault, int healthy, int wanted, runtime::Duration later) {
    CareStory story;
    story.told("fault_injected", "f", {{"fault_kind", fault}, {"process", "etcd"}, {"targets", {"x"}}})
        .told("level", "etcd", {{"healthy", healthy}, {"wanted", wanted}});
    return story.later(later).begins().told("fault_healed", "f", Json::object()).verdict();
  };
  EXPECT_EQ(begins("kill_process", 2, 3, 1min), Verdict::fail);
  EXPECT_EQ(begins("kill_process", 2, 3, 1s), Verdict::pass);
  EXPECT_EQ(begins("kill_process", 4, 5, 1min), Verdict::pass);
  EXPECT_EQ(begins("stop_process", 2, 3, 1min), Verdict::fail);
}

TEST(UpgradeCare, TakesEtcdBackWhollyAndForGood) {
  const auto after_way_back = [](const char* status, const char* runs) {
    return CareStory()
        .begins()
        .says(R"({"etcd":{"to":"3.5.33"}})")
        .says(R"({"etcd_back":"3.5.33"})")
        .says(status)
        .told(UpgradeBackups::kind, "after", {{"etcd", {{"x", runs}}}})
        .verdict();
  };
  EXPECT_EQ(after_way_back(R"({"etcd":{"version":"3.5.4"}})", "3.5.4"), Verdict::pass);
  EXPECT_EQ(after_way_back(R"({"etcd":{"version":"3.5.4"}})", "3.5.33"), Verdict::fail);
  EXPECT_EQ(after_way_back(R"({"etcd":{"version":"3.5.4","to":"3.5.33"}})", "3.5.4"), Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::upgrades
