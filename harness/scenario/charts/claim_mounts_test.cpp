#include "harness/scenario/charts/claim_mounts.hpp"

#include <gtest/gtest.h>

namespace skidpad::scenario::claim_mounts_test {
namespace {

std::vector<Manifest> database(const std::string& patch) {
  Json set = Json::parse(R"({"kind": "StatefulSet", "apiVersion": "apps/v1", "metadata": {"name": "db"}, "spec": {"replicas": 2,
    "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
    "template": {"spec": {"containers": [{"name": "db", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}]}}}})");
  set["spec"].merge_patch(Json::parse(patch));
  return {{.object = set}};
}

std::string with_mounts(const std::string& of_container, const std::string& of_init = "") {
  return R"({"template": {"spec": {"containers": [{"name": "db", "volumeMounts": [)" + of_container +
         R"(]}], "initContainers": [{"name": "move", "volumeMounts": [)" + of_init + "]}]}}}";
}

TEST(ClaimsOfCustomResources, CountIfTheyAreInAPodTemplate) {
  const Json claim{{"metadata", {{"name", "data"}}}};
  const Json rollout = Json::parse(R"({"apiVersion": "example.com/v1", "kind": "Rollout", "spec": {"template": {"spec": {
    "volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "data"}}],
    "containers": [{"name": "a", "volumeMounts": [{"name": "v", "mountPath": "/data"}]}]}}}})");
  EXPECT_TRUE(uses_claim(rollout, claim));
  EXPECT_TRUE(is_still_mounted(claim, {Manifest{rollout}}, {Manifest{rollout}}));
  EXPECT_FALSE(is_still_mounted(claim, {Manifest{rollout}}, {}));
}

TEST(ClaimMounts, TellWhetherTheProgramStillFindsItsData) {
  const Json claim{{"metadata", {{"name", "data-db-1"}}}};
  const std::string elsewhere = R"({"name": "data", "mountPath": "/old"})",
                    below = R"({"name": "data", "mountPath": "/data", "subPath": "v2"})";
  const std::pair<std::string, bool> cases[] = {{"{}", true},
                                                {R"({"replicas": 1})", true},
                                                {R"({"ordinals": {"start": 1}})", true},
                                                {R"({"ordinals": {"start": 2}})", false},
                                                {with_mounts(""), false},
                                                {with_mounts(elsewhere), true},
                                                {with_mounts(elsewhere + R"(, {"name": "scratch", "mountPath": "/data/"})"), false},
                                                {with_mounts("", elsewhere), false},
                                                {with_mounts(below), false},
                                                {with_mounts(below, elsewhere), true}};
  for (const auto& [patch, is_mounted] : cases) EXPECT_EQ(is_still_mounted(claim, database("{}"), database(patch)), is_mounted) << patch;
  EXPECT_FALSE(is_still_mounted(claim, database(R"({"replicas": 1, "ordinals": {"start": 1}})"), database(R"({"replicas": 1})")));
  EXPECT_TRUE(is_still_mounted(claim, database(with_mounts("")), {})) << "it was never mounted";
}

}  // namespace
}  // namespace skidpad::scenario::claim_mounts_test
