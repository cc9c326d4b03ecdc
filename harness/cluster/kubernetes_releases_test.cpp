// Images of every release on every node, and what the version operator is told of them.
#include "harness/cluster/kubernetes_releases.hpp"

#include <gtest/gtest.h>

#include "harness/cluster/manifests.hpp"
#include "harness/runtime/release.hpp"

namespace skidpad::cluster {
namespace {

ClusterSpec cluster_with(std::vector<KubernetesRelease> releases) {
  ClusterSpec spec;
  for (const char* component : released_components) spec.components[component].executable = std::string("/ours/") + component;
  spec.releases = std::move(releases);
  return spec;
}

TEST(KubernetesReleases, AreImagesOfTheSameProgramsThatStandForAnotherVersion) {
  const Json table = image_table(cluster_with({{.version = "v1.33.12"}}));
  for (const char* component : released_components) {
    for (const char* version : {"v1.32.13", "v1.33.12"}) {
      const Json entry = runtime::find(table, {released_image(component, version)});
      EXPECT_EQ(runtime::text_at(entry, {"executable"}), std::string("/ours/") + component) << version;
      EXPECT_EQ(runtime::text_at(entry, {"environment", runtime::release_variable}), version) << component;
    }
  }
}

TEST(KubernetesReleases, OfOthersAreTheirPrograms) {
  KubernetesRelease release{.version = "v1.33.12"};
  release.components["kube-apiserver"].executable = "/real/kube-apiserver";
  const Json table = image_table(cluster_with({release}));
  const Json real = {{"executable", "/real/kube-apiserver"}};
  EXPECT_EQ(table["registry.k8s.io/kube-apiserver:v1.33.12"], real);
  EXPECT_EQ(table["registry.k8s.io/kube-proxy:v1.33.12"]["executable"], "/ours/kube-proxy");
}

TEST(KubernetesReleases, AreFlawedInTheirApiServerAlone) {
  const Json table = image_table(cluster_with({{.version = "v1.32.14", .flaw = ReleaseFlaw::ends_at_start},
                                               {.version = "v1.32.15", .flaw = ReleaseFlaw::never_ready},
                                               {.version = "v1.32.16", .flaw = ReleaseFlaw::wrong_checksum}}));
  EXPECT_EQ(table["registry.k8s.io/kube-apiserver:v1.32.14"]["arguments"].size(), 1U);
  EXPECT_EQ(table["registry.k8s.io/kube-apiserver:v1.32.15"]["environment"][runtime::flaw_variable], "never_ready");
  EXPECT_EQ(table["registry.k8s.io/kube-apiserver:v1.32.16"]["sha256"].get<std::string>().size(), 64U);
  for (const char* version : {"v1.32.13", "v1.32.14", "v1.32.15", "v1.32.16"}) {
    const Json& sound = table[released_image("kube-scheduler", version)];
    EXPECT_FALSE(sound.contains("sha256") || sound.contains("arguments") || sound["environment"].contains(runtime::flaw_variable))
        << version;
  }
}

TEST(KubernetesReleases, AreGoneThroughOneMinorVersionAtATime) {
  const struct {
    const char* from;
    const char* to;
    const char* refusal;
  } cases[] = {
      {"v1.32.13", "v1.32.14", ""},      {"v1.32.13", "v1.33.0", ""},         {"v1.32.13", "v1.34.9", "skips v1.33"},
      {"v1.33.12", "v1.32.13", "older"}, {"v1.32.13", "1.32.13", "the same"}, {"v1.32.13", "v2.0.0", "another major"},
  };
  for (const auto& each : cases) {
    const std::string refusal = refusal_between(parse_version(each.from).value(), parse_version(each.to).value());
    if (std::string_view(each.refusal).empty()) EXPECT_EQ(refusal, "") << each.from << " to " << each.to;
    else EXPECT_NE(refusal.find(each.refusal), std::string::npos) << each.from << " to " << each.to << ": " << refusal;
  }
  EXPECT_EQ(next_minor_after(parse_version("v1.32.13").value()), "v1.33.13");
  EXPECT_EQ(next_minor_after(parse_version("v1.40.1").value()), "v1.41.0");
}

TEST(KubernetesReleases, AreToldToTheOperatorWithTheOneThatRuns) {
  const std::vector<Json> objects = release_objects(cluster_with({{.version = "v1.33.12", .flaw = ReleaseFlaw::newer_storage}}));
  ASSERT_EQ(objects.size(), 2U);
  EXPECT_EQ(objects[0]["metadata"]["name"], "release-v1.32.13");
  const Json told = runtime::parse_json(objects[1]["data"]["release.json"].get<std::string>()).value();
  EXPECT_EQ(told["version"], "v1.33.12");
  EXPECT_EQ(told["images"]["kubelet"], "registry.k8s.io/kubelet:v1.33.12");
  EXPECT_EQ(told["storage_version"], 2);
  EXPECT_EQ(objects[1]["metadata"]["labels"]["skidpad.dev/release"], "true");
}

}  // namespace
}  // namespace skidpad::cluster
