#include "controllers/health_checker/survey.hpp"

#include <gtest/gtest.h>

namespace skidpad::controllers::health_checker::survey_test {
namespace {

ObjectPointer object(const char* text, const char* patch = "{}") {
  Json json = Json::parse(text);
  json.merge_patch(Json::parse(patch));
  return std::make_shared<const Json>(std::move(json));
}

constexpr char pod[] =
    R"({"metadata": {"name": "a", "uid": "1", "labels": {"app": "web", "pod-template-hash": "x"}, "ownerReferences": [{"kind": "ReplicaSet", "name": "web-x", "controller": true}]},
  "spec": {"nodeName": "n", "containers": [{"name": "proxy"}, {"name": "app", "ports": [{"containerPort": 80}]}]},
  "status": {"containerStatuses": [{"name": "app", "containerID": "c1", "state": {"running": {}}}, {"name": "proxy", "containerID": "c2"}]}})";
constexpr char check[] =
    R"({"metadata": {"name": "web", "namespace": "shop"}, "spec": {"selector": {"matchLabels": {"app": "web"}}, "port": 80, )"
    R"("strategy": "recreateOnQuorum"}})";

struct HealthSurvey : ::testing::Test {
  HealthSurvey() { view.pods = {object(pod)}; }
  Service surveyed(const char* patch = "{}") { return survey(*object(check, patch), view, moment); }
  std::string recovery() { return surveyed().subjects.at("a").recovery; }
  NamespaceView view;
  Moment moment{WallTime(std::chrono::years(50))};
};

TEST_F(HealthSurvey, TakesTheScaleFromTheWorkloadAndTheContainerFromThePort) {
  view.workloads["Deployment/web"] = object(R"({"spec": {"replicas": 5, "template": {"metadata": {"labels": {"app": "web"}}}}})");
  EXPECT_EQ(surveyed().scale, 5);
  EXPECT_EQ(surveyed().subjects.at("a").instance, "c1");
  EXPECT_EQ(surveyed(R"({"spec": {"container": "proxy"}})").subjects.at("a").instance, "c2");
}

TEST_F(HealthSurvey, RefusesWhatTheSchemaCannotSee) {
  for (const char* patch : {R"({"spec": {"quorum": 2}})", R"({"spec": {"container": "db"}})", R"({"spec": {"loopback": true}})",
                            R"({"spec": {"hostService": "kubelet"}})"}) {
    const Service service = surveyed(patch);
    ASSERT_FALSE(is_watched(service)) << patch;
    EXPECT_TRUE(service.status.refusal->message.starts_with(Json::parse(patch)["spec"].begin().key()));
  }
}

TEST_F(HealthSurvey, SeesRecoveryOnPodsNodesAndEtcdClusters) {
  view.nodes["n"] =
      object(R"({"metadata": {"name": "n", "annotations": {"health.skidpad.dev/recovering-until": "2010-01-01T00:00:00Z"}}})");
  EXPECT_EQ(recovery(), "");
  view.nodes["n"] = object(R"({"metadata": {"name": "n", "annotations": {"skidpad.dev/reboot-step": "rebooting"}}})");
  EXPECT_EQ(recovery(), "its node is being rebooted");
  view.nodes.clear();
  view.pods = {object(pod, R"({"metadata": {"annotations": {"health.skidpad.dev/recovering-until": "2030-01-01T00:00:00Z"}}})")};
  EXPECT_EQ(recovery(), "it is marked until 2030-01-01T00:00:00Z");
  view.pods = {object(
      pod, R"({"metadata": {"ownerReferences": [{"apiVersion": "etcd.database.coreos.com/v1beta2", "kind": "EtcdCluster", "name": "db", )"
           R"("controller": true}]}})")};
  const std::pair<const char*, const char*> clusters[] = {
      {R"({"status": {"memberRecords": [{"name": "a", "voter": false}]}})", "it is an etcd learner"},
      {R"({"status": {"memberRecords": [{"name": "a", "voter": true}]}})", ""},
      {R"({"status": {"recovery": {}}})", "its etcd cluster is being restored"}};
  for (const auto& [cluster, why] : clusters) {
    view.workloads["EtcdCluster/db"] = object(cluster);
    EXPECT_EQ(recovery(), why);
  }
}

TEST_F(HealthSurvey, FindsChecksThatAreLinkedByAThirdOne) {
  view.pods.push_back(object(pod, R"({"metadata": {"name": "b", "labels": {"app": "db"}}})"));
  view.checks = {object(check), object(check, R"({"metadata": {"name": "db"}, "spec": {"selector": {"matchLabels": {"app": "db"}}}})")};
  EXPECT_TRUE(checks_near(*view.checks[0], view).empty());
  view.checks.push_back(object(check, R"({"metadata": {"name": "all"}, "spec": {"selector": {"matchLabels": null}}})"));
  EXPECT_EQ(checks_near(*view.checks[0], view).size(), 2U);
}

}  // namespace
}  // namespace skidpad::controllers::health_checker::survey_test
