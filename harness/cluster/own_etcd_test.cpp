// Releases of the cluster's own etcd: whose program, which flags.
#include <gtest/gtest.h>

#include "harness/cluster/manifests.hpp"
#include "harness/cluster/own_etcd.hpp"

namespace skidpad::cluster {
namespace {

ClusterSpec with_two_releases() {
  ClusterSpec spec;
  spec.components["etcd"] = Component{.executable = "/usr/bin/etcd",
                                      .arguments = {},
                                      .environment = {{"GOGC", "400"}},
                                      .owner = "host",
                                      .version = "3.4.23",
                                      .sha256 = "",
                                      .help_flags = {}};
  spec.managed_etcd.releases["3.4.23"] = spec.components["etcd"];
  spec.managed_etcd.releases["3.5.4"] = Component{.executable = "/opt/3.5.4/etcd",
                                                  .arguments = {},
                                                  .environment = {},
                                                  .owner = "--assets",
                                                  .version = "3.5.4",
                                                  .sha256 = "",
                                                  .help_flags = {}};
  return spec;
}

std::vector<std::string> command_in(const Json& pod) { return pod["spec"]["containers"][0]["command"].get<std::vector<std::string>>(); }

TEST(OwnEtcd, IsTheReleaseThatIsNamedAndRunsAsTheOtherDid) {
  ClusterSpec spec = with_two_releases();
  choose_etcd(spec);
  EXPECT_EQ(spec.components["etcd"].executable, "/usr/bin/etcd");
  spec.etcd_version = "3.5.4";
  choose_etcd(spec);
  EXPECT_EQ(spec.components["etcd"].executable, "/opt/3.5.4/etcd");
  EXPECT_EQ(spec.components["etcd"].environment.at("GOGC"), "400");
  EXPECT_EQ(spec.etcdctl, "/opt/3.5.4/etcdctl");
  EXPECT_EQ(image_of(spec, "etcd"), "registry.k8s.io/etcd:3.5.4-0");
}

TEST(OwnEtcd, HasTheReleasesThatItIsTakenToAmongItsImages) {
  ClusterSpec spec = with_two_releases();
  spec.further_etcd_versions = {"3.5.4"};
  const Json images = image_table(spec);
  EXPECT_EQ(images["registry.k8s.io/etcd:3.5.4-0"]["executable"], "/opt/3.5.4/etcd");
  EXPECT_EQ(images["registry.k8s.io/etcd:3.4.23-0"]["executable"], "/usr/bin/etcd");
}

TEST(OwnEtcd, TakesArgumentsThatReplaceWhatSkidpadWouldSay) {
  ClusterSpec spec = with_two_releases();
  spec.etcd_arguments = {"--snapshot-count=100", "--max-txn-ops=500"};
  const ClusterPlan plan = plan_cluster(spec);
  const std::vector<std::string> command = command_in(etcd_manifest(spec, plan, *plan.etcd_nodes().front()));
  const auto count = [&command](std::string_view begin) {
    return std::count_if(command.begin(), command.end(), [&](const std::string& word) { return word.starts_with(begin); });
  };
  EXPECT_EQ(count("--snapshot-count="), 1);
  EXPECT_EQ(count("--snapshot-count=100"), 1);
  EXPECT_EQ(count("--max-txn-ops=500"), 1);
}

TEST(OwnEtcd, LosesFlagsThatTheNextReleaseDoesNotKnow) {
  const Json pod = {{"spec",
                     {{"containers", Json::array({{{"image", "registry.k8s.io/etcd:3.5.4-0"},
                                                   {"command", {"etcd", "--name=a", "--enable-v2=true", "--of-the-user=1"}}}})}}}};
  const Json next = etcd_manifest_of_release(pod, "3.6.6");
  EXPECT_EQ(command_in(next), (std::vector<std::string>{"etcd", "--name=a", "--of-the-user=1"}));
  EXPECT_EQ(next["spec"]["containers"][0]["image"], "registry.k8s.io/etcd:3.6.6-0");
}

TEST(OwnEtcd, BeginsAnewFromASnapshotAsAnotherClusterWithTheReleasesOwnTool) {
  const std::vector<std::string> command{"etcd",
                                         "--name=a",
                                         "--data-dir=/disk/var/lib/etcd",
                                         "--initial-cluster=a=https://1",
                                         "--initial-cluster-token=skidpad",
                                         "--snapshot-count=5"};
  const Json pod = {{"spec", {{"containers", Json::array({{{"image", "registry.k8s.io/etcd:3.4.23-0"}, {"command", command}}})}}}};
  const Json anew = etcd_manifest_from_snapshot(pod, {"abc", "restored-abc"}, "operator:1", "/opt/3.4.23/etcdctl");
  EXPECT_EQ(command_in(anew)[4], "--initial-cluster-token=restored-abc");
  const Json& init = anew["spec"]["initContainers"][0];
  EXPECT_EQ(init["image"], "operator:1");
  const auto restore = init["command"].get<std::set<std::string>>();
  for (const char* word :
       {"restore-data", "--name=a", "--data-dir=/disk/var/lib/etcd", "--object=/disk/var/lib/etcd-snapshot.db",
        "--initial-cluster=a=https://1", "--initial-cluster-token=restored-abc", "--sha256=abc", "--etcdctl=/opt/3.4.23/etcdctl"}) {
    EXPECT_TRUE(restore.contains(word)) << word;
  }
  EXPECT_FALSE(restore.contains("--snapshot-count=5"));
}

TEST(OwnEtcd, IsRestoredByTheToolBesideItAndOtherwiseByTheHosts) {
  const ClusterSpec spec = with_two_releases();
  const auto only = [](std::string there) { return [there = std::move(there)](const std::string& path) { return path == there; }; };
  EXPECT_EQ(etcd_restore_tool(spec, "3.5.4", only("/opt/3.5.4/etcdutl")), "/opt/3.5.4/etcdctl");
  EXPECT_EQ(etcd_restore_tool(spec, "3.5.4", only("")), "/usr/bin/etcdctl");
  EXPECT_EQ(etcd_restore_tool(ClusterSpec(), "3.5.4", only("")), "/usr/bin/etcdctl") << "a plan that no driver has seen yet";
}

}  // namespace
}  // namespace skidpad::cluster
