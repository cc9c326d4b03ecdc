#include "harness/driver/adopted/node_changes.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace skidpad::driver::adopted {
namespace {

using ::testing::ElementsAre;
using ::testing::Pair;
using ::testing::SizeIs;

TEST(NodeChanges, AreGroupedByWhatAnUpgradeMayExplain) {
  const std::string in = "/etc/kubernetes/manifests/";
  const machines::NodeSnapshot before{{"files", {in + "etcd.yaml 1", in + "kube-apiserver.yaml 1", in + "kube-scheduler.yaml 1"}}};
  const machines::NodeSnapshot after{{"files", {in + "etcd.yaml 2", in + "kube-apiserver.yaml 2", "/run/skidpad"}}};
  EXPECT_THAT(changes_on_node(&before, after, Upgrader::none), ElementsAre(Pair(unexpected_changes, SizeIs(6))));
  EXPECT_THAT(changes_on_node(&before, after, Upgrader::version_operator),
              ElementsAre(Pair(unexpected_changes, SizeIs(4)), Pair("rewritten_manifests", SizeIs(2))));
  EXPECT_THAT(changes_on_node(&before, after, Upgrader::owner),
              ElementsAre(Pair(unexpected_changes, SizeIs(1)), Pair("kubernetes_files", SizeIs(5))));
  EXPECT_THAT(changes_on_node(nullptr, after, Upgrader::none), ElementsAre(Pair(unexpected_changes, ElementsAre("files: + /run/skidpad"))));
  EXPECT_TRUE(changes_on_node(&before, before, Upgrader::owner).empty());
}

TEST(NodeChanges, CountANodeAsReplacedOnlyByANewReadyOneWithItsRoles) {
  const std::vector<cluster::NodePlan> before{{.name = "host", .control_plane = true, .is_node = false},
                                              {.name = "a", .worker = true},
                                              {.name = "b", .worker = true},
                                              {.name = "c", .worker = true}};
  const NodeFacts kept{.name = "c", .worker = true, .ready = true}, fresh{.name = "x", .worker = true, .ready = true};
  EXPECT_THAT(successors(before, {kept, fresh}), ElementsAre(Pair("a", "x")));
  EXPECT_TRUE(successors(before, {kept, {.name = "x", .worker = true}, {.name = "y", .control_plane = true, .ready = true}}).empty());
}

TEST(NodeChanges, OfAnUpgradeAreThoseInTheDistributionsOwnDirectory) {
  const machines::NodeSnapshot before, after{{"files", {"/etc/k0s/k0s.yaml 1", "/etc/kubernetes/a 1"}}};
  const NodeChanges changes = changes_on_node(&before, after, Upgrader::owner, {.configuration = "/etc/k0s"});
  EXPECT_THAT(changes.at("kubernetes_files"), ElementsAre("files: + /etc/k0s/k0s.yaml 1"));
}

TEST(NodeChanges, IncludeAnOrphanedNodeAndACordonedReplacement) {
  const cluster::NodeSettings cordoned{{"cordon", ""}, {"label zone", "a"}, {"taint dedicated:NoSchedule", ""}};
  const SettingsOfNodes before{{"kept", cordoned}}, after{{"kept", cordoned}, {"lost", {}}, {"lost-r2", cordoned}};
  EXPECT_THAT(left_by_replacements(before, after, {"lost", "lost-r1"}),
              ElementsAre("Node lost: its machine is gone", "Node lost-r2: + cordon"));
}

}  // namespace
}  // namespace skidpad::driver::adopted
