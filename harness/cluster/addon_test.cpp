// The list of controllers and what their descriptors promise to those who read it.
#include "harness/cluster/addon.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <set>

#include "harness/cluster/manifests.hpp"

namespace skidpad::cluster {
namespace {

// A forgotten line in addons.cpp is no error for the linker: the controller would just never run.
TEST(Addons, AreAllThatLieInTheFoldersOfControllers) {
  std::size_t described = 0;
  for (const auto& folder : std::filesystem::directory_iterator(SKIDPAD_SOURCE_DIR "/controllers")) {
    described += std::filesystem::exists(folder.path() / "addon.cpp") ? 1 : 0;
  }
  EXPECT_EQ(addons().size(), described + 1);  // and the user's own
  std::set<std::string_view> programs, images;
  for (const Addon* addon : addons()) {
    EXPECT_TRUE(programs.insert(addon->program).second) << addon->program;
    EXPECT_TRUE(images.insert(addon->image).second) << addon->image;
    EXPECT_EQ(find_addon(addon->program), addon);
    std::string word(addon->program);
    std::replace(word.begin(), word.end(), '-', '_');
    EXPECT_TRUE(addon->word.empty() || addon->word == word) << addon->word;
  }
  EXPECT_EQ(find_addon("kube-scheduler"), nullptr);
  EXPECT_EQ(find_addon(""), nullptr);
}

const Json* deployment_in(const std::vector<Json>& objects, std::string_view name) {
  for (const Json& object : objects) {
    if (object["kind"] == "Deployment" && object["metadata"]["name"] == name) return &object;
  }
  return nullptr;
}

// The run's record finds a controller's pods by their label and reads their metrics at the descriptor's port.
TEST(Addons, RenderPodsThatCanBeFoundByTheirDescriptor) {
  ClusterSpec spec;
  for (const Addon* addon : addons()) {
    if (addon->objects != nullptr) spec.controllers[std::string(addon->key())] = language::default_settings(addon->keys);
  }
  const std::vector<Json> objects = addon_objects(spec, plan_cluster(spec), Json::object(), EtcdCredentials());
  std::size_t found = 0;
  for (const Addon* addon : addons()) {
    if (addon->objects == nullptr) continue;
    SCOPED_TRACE(addon->program);
    const Json* deployment = deployment_in(objects, addon->program);
    ASSERT_NE(deployment, nullptr);
    const Json& pod = (*deployment)["spec"]["template"];
    EXPECT_EQ(pod["metadata"]["labels"]["app"], addon->program);
    const std::string image = image_of(spec, std::string(addon->program));
    EXPECT_EQ(pod["spec"]["containers"][0]["image"], image);
    if (addon->metrics_port != 0) EXPECT_EQ(pod["spec"]["containers"][0]["ports"][0]["containerPort"], addon->metrics_port);
    EXPECT_EQ(image, std::string(addon->image) + (addon->released ? ":" + spec.release : ""));
    ++found;
  }
  EXPECT_GE(found, 2U);
  spec.controllers.clear();
  const std::vector<Json> without = addon_objects(spec, plan_cluster(spec), Json::object(), EtcdCredentials());
  for (const Addon* addon : addons()) EXPECT_EQ(deployment_in(without, addon->program), nullptr) << addon->program;
}

}  // namespace
}  // namespace skidpad::cluster
