#include "harness/suites/core/watchers/placement_watch.hpp"

#include <gtest/gtest.h>

namespace skidpad::scenario {
namespace {

TEST(PlacementWatch, BindsNoControllerToAPlaneThatItOnlyPrefers) {
  Json pod = Json::parse(R"({"metadata": {"namespace": "kube-system", "labels": {"app": "etcd-operator"}}})");
  EXPECT_EQ(plane_of_pod(pod), "control-plane");
  pod["spec"]["affinity"]["nodeAffinity"]["preferredDuringSchedulingIgnoredDuringExecution"] = Json::array({{{"weight", 100}}});
  EXPECT_EQ(plane_of_pod(pod), "");
}

TEST(PlacementWatch, TellsThePlaneOfAPodByItsLabels) {
  const auto plane = [](const char* place, Json labels) {
    return plane_of_pod({{"metadata", {{"name", "a"}, {"namespace", place}, {"labels", std::move(labels)}}}});
  };
  EXPECT_EQ(plane("kube-system", {{"component", "etcd"}, {"tier", "control-plane"}}), "etcd");
  EXPECT_EQ(plane("kube-system", {{"component", "kube-apiserver"}, {"tier", "control-plane"}}), "control-plane");
  EXPECT_EQ(plane("kube-system", {{"app", "node-healer"}}), "control-plane");
  EXPECT_EQ(plane("default", {{"app", "web"}}), "worker");
  // On every node, as kubeadm and kind label them.
  EXPECT_EQ(plane("kube-system", {{"k8s-app", "kube-proxy"}}), "");
  EXPECT_EQ(plane("kube-system", {{"app", "kindnet"}, {"k8s-app", "kindnet"}, {"tier", "node"}}), "");
}

}  // namespace
}  // namespace skidpad::scenario
