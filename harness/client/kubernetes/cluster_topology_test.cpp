#include "harness/client/kubernetes/cluster_topology.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/random.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::client::cluster_topology_test {
namespace {

/// "MEMBERS SERVERS", or the field that is refused.
std::string outcome(const std::string& spec) {
  const auto goal = topology_goal(runtime::parse_yaml(spec).value());
  if (!goal) return goal.error().message.substr(0, goal.error().message.find(':'));
  return std::to_string(goal.value().etcd) + " " + std::to_string(goal.value().control_plane) +
         (goal.value().lacks_etcd_hosts ? " locked" : "");
}

TEST(ClusterTopology, FillsInDefaultsAndRefusesByName) {
  const std::pair<const char*, const char*> cases[] = {
      {"{type: standalone}", "1 1"},
      {"{type: overlapping-planes}", "3 3"},
      {"{type: overlapping-planes, etcd: 5}", "5 5"},
      {"{type: overlapping-planes, controlPlane: 1}", "3 1"},
      {"{type: separated-planes}", "3 2"},
      {"{type: standalone, etcdScalePolicy: {max: 3}}", "1 1 locked"},
      {"{type: overlapping-planes, controlPlane: 4, etcdScalePolicy: {max: 5}}", "3 4 locked"},
      {"{type: separated-planes, etcdScalePolicy: {max: 6}}", "5 2"},
      {"{}", "spec.type"},
      {"{type: stacked}", "spec.type"},
      {"{type: separated-planes, etcd: 2}", "spec.etcd"},
      {"{type: separated-planes, etcd: 0}", "spec.etcd"},
      {"{type: separated-planes, workers: 0}", "spec.workers"},
      {"{type: standalone, etcd: 3}", "spec.etcd"},
      {"{type: standalone, controlPlane: 2}", "spec.controlPlane"},
      {"{type: standalone, etcdScalePolicy: {min: 3}}", "spec.etcdScalePolicy.min"},
      {"{type: separated-planes, etcdScalePolicy: {min: 2, max: 2}}", "spec.etcdScalePolicy.max"},
      {"{type: separated-planes, etcdScalePolicy: {increment: 0}}", "spec.etcdScalePolicy.increment"},
  };
  for (const auto& [spec, expected] : cases) EXPECT_EQ(outcome(spec), expected) << spec;
}

TEST(ClusterTopology, AnyAcceptedSpecHasAnOddEtcdAndAServer) {
  runtime::Random random(1);
  const Json types = {topology_type::standalone, topology_type::overlapping, topology_type::separated},
             values = {-1, 0, 1, 1, 2, 3, 3, 4, 5, 7, 8, "3", 1.5};
  for (int round = 0; round < 1000; ++round) {
    Json spec = {{"type", types[random.below(types.size())]}};
    for (const char* path : {"/etcd", "/controlPlane", "/workers", "/etcdScalePolicy/min", "/etcdScalePolicy/max"}) {
      if (random.chance({1, 3})) spec[Json::json_pointer(path)] = values[random.below(values.size())];
    }
    const auto goal = topology_goal(spec);
    EXPECT_TRUE(goal ? goal.value().etcd % 2 == 1 && goal.value().etcd >= goal.value().etcd_min && goal.value().control_plane > 0
                     : goal.error().message.starts_with("spec."))
        << spec.dump();
  }
}

}  // namespace
}  // namespace skidpad::client::cluster_topology_test
