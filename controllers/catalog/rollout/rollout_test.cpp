// Single decisions of a rollout, in states that scenarios reach only by luck.
#include "controllers/catalog/rollout/rollout.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "controllers/catalog/rollout/held_workload.hpp"
#include "harness/catalog/next_blueprint.hpp"
#include "harness/client/machines/template_flags.hpp"

namespace skidpad::controllers::catalog::rollout_test {
namespace {

using namespace std::chrono_literals;
using client::machines::set_template_flags;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

Layout version(const std::string& name, const std::string& services) {
  return layout_of(templates::next_blueprint({}, {.version = name, .files = {{"docker-compose.yml", services}}}, {}, {}));
}

Json ready(bool is_ready) { return {{"conditions", Json::array({{{"type", "Ready"}, {"status", is_ready ? "True" : "False"}}})}}; }

class EtcdFlags : public ::testing::Test {
 protected:
  EtcdFlags() {
    for (const char* node : {"a", "b", "c"}) put_member(node, from_, true);
  }

  void put_member(const std::string& node, const Layout& layout, bool is_ready, bool is_node_ready = true) {
    Json pod = Json::parse(R"({"metadata": {"labels": {"component": "etcd"}, "annotations": {"kubernetes.io/config.mirror": "1"}}, )"
                           R"("spec": {"containers": [{"command": ["etcd"]}]}})");
    pod["metadata"]["name"] = "etcd-" + node;
    pod["spec"]["nodeName"] = node;
    pod["status"] = ready(is_ready);
    set_template_flags(pod, "etcd", layout.part("etcd").gates.front().flags);
    cluster_.objects["Pod"]["etcd-" + node] = std::make_shared<Json>(pod);
    cluster_.objects["Node"][node] = std::make_shared<Json>(Json{{"metadata", {{"name", node}}}, {"status", ready(is_node_ready)}});
  }

  RolloutDecision after(runtime::Duration time, Batch batch = {}, Direction direction = Direction::forward) {
    const bool is_back = direction == Direction::back;
    return decide_rollout({is_back ? from_ : to_, is_back ? to_ : from_, cluster_, direction, 1min, 2s, time, time, time},
                          {.step = "roll etcd", .batch = std::move(batch), .touched = {"etcd"}});
  }

  const Layout from_ = version("v1.33.4-1", "etcd: {image: etcd, command: [etcd]}");
  const Layout to_ = version("v1.33.4-2", "etcd: {image: etcd, command: [etcd, --snapshot-count=5000], upgrade_strategy: {batch_size: 3}}");
  ObservedCluster cluster_;
};

TEST_F(EtcdFlags, GoToOneMemberAndFirstToOneThatIsDown) {
  EXPECT_THAT(after(0s).progress.batch.nodes, ElementsAre("a"));
  EXPECT_TRUE(after(0s).outcome.flags.empty()) << "the batch is saved first";
  put_member("c", from_, false);
  EXPECT_THAT(after(0s).progress.batch.nodes, ElementsAre("c"));
}

TEST_F(EtcdFlags, WaitForALostNodeWithoutFailing) {
  put_member("c", from_, true, false);
  const RolloutDecision decision = after(1h);
  EXPECT_EQ(decision.progress.batch.number, 0U);
  EXPECT_EQ(decision.outcome.failure, "");
  EXPECT_THAT(decision.progress.stall, HasSubstr("etcd-c is on c, a node that is not Ready"));
}

TEST_F(EtcdFlags, FailByNameAtTheDeadlineAndAreTakenFromTheBrokenMemberFirst) {
  put_member("a", to_, true);
  put_member("b", to_, false);
  EXPECT_EQ(after(59s, {2, {"b"}, 1}).outcome.failure, "");
  EXPECT_THAT(after(2min, {2, {"b"}, 1}).outcome.failure, HasSubstr("etcd: etcd-b is not Ready"));
  EXPECT_THAT(after(0s, {}, Direction::back).progress.batch.nodes, ElementsAre("b"));
}

TEST(BatchGate, TakesNoStatusThatIsAboutSomethingElse) {
  Json check = Json::parse(R"({"metadata": {"generation": 2}, "status": {"observedGeneration": 2, "members": [{"name": "web", "uid": "1", )"
                           R"("instance": "c1", "state": "healthy"}]}})");
  const auto containers = [](const char* id) { return Json::array({{{"containerID", id}}}); };
  EXPECT_EQ(why_not_healthy(check, "web", "1", containers("c1")), "");
  EXPECT_THAT(why_not_healthy(check, "web", "2", containers("c1")), HasSubstr("has not been checked"));
  EXPECT_THAT(why_not_healthy(check, "web", "1", containers("c2")), HasSubstr("has not been checked"));
  check["status"]["members"][0]["state"] = "initializing";
  EXPECT_THAT(why_not_healthy(check, "web", "1"), HasSubstr("is initializing"));
  check["metadata"]["generation"] = 3;
  EXPECT_THAT(why_not_healthy(check, "web", "1"), HasSubstr("has not been checked"));
}

TEST(TemplateFlags, LeaveTheCommandAsItWasAfterAnySeriesOfVersions) {
  const client::machines::MachineUnit own{.argv = {"kubelet", "--a=own", "--ab=own", "--c"}};
  const std::vector<std::vector<std::string>> versions = {{"--a=1"}, {"--a=own", "--b=1", "--b=2"}, {"--c=false", "--ab"}, {}};
  for (const auto& first : versions) {
    for (const auto& second : versions) {
      client::machines::MachineUnit unit = own, direct = own;
      set_template_flags(unit, first);
      set_template_flags(unit, second);
      set_template_flags(direct, second);
      EXPECT_THAT(unit.argv, ::testing::UnorderedElementsAreArray(direct.argv));
      EXPECT_EQ(template_flags_of(unit), second);
    }
  }
}

TEST(HeldDeployment, TurnsBackWithoutRoomUntilNoPodCountsAsAvailable) {
  const Part old_web = version("v1.33.4-1", "web: {image: 'web:1', scale: 4}").part("template-web"),
             new_web = version("v1.33.4-2", "web: {image: 'web:2', scale: 4}").part("template-web");
  const auto room = [](const Json& workload) {
    return runtime::integer_at(workload, {"spec", "strategy", "rollingUpdate", "maxUnavailable"});
  };
  Json web = held_workload(old_web.workload(), new_web, {}, {2, {}, 1});
  EXPECT_EQ(room(web), 2);
  web["status"]["availableReplicas"] = 2;
  for (int look = 0; look < 2; ++look) EXPECT_EQ(room(web = held_workload(web, old_web, {}, {1, {}, 2})), 0);
  web["status"]["availableReplicas"] = 0;
  EXPECT_EQ(room(held_workload(web, old_web, {}, {1, {}, 2})), 3);
  EXPECT_EQ(released_workload(web, old_web).at("spec"), old_web.workload().at("spec"));
}

}  // namespace
}  // namespace skidpad::controllers::catalog::rollout_test
