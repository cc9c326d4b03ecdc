#include "harness/cli/asset_folders.hpp"

#include <gtest/gtest.h>

#include "harness/cli/assets.hpp"
#include "harness/cli/command_testing.hpp"
#include "harness/cli/releases.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli::testing {
namespace {

class AssetLayouts : public ::testing::Test {
 protected:
  void put(const std::string& path, const std::string& answer) {
    fs::create_directories(fs::path(scratch_.path(path)).parent_path());
    fs::permissions(scratch_.write(path, "#!/bin/sh\necho " + answer + "\n"), fs::perms::owner_all);
  }
  void put_environment(const std::string& path, const std::string& release) {
    fs::create_directories(scratch_.path(path + "/conda-meta"));
    for (const char* program : control_plane_programs) put(path + "/bin/" + program, "Kubernetes " + release);
  }
  Assets found_in(const std::string& directory) {
    AssetOptions options;
    options.directory = scratch_.path(directory);
    return find_assets(options);
  }

  Scratch scratch_;
};

TEST_F(AssetLayouts, OfSetupEnvtestAreTakenAtEveryLevel) {
  const std::string leaf = std::string("store/k8s/1.34.1-linux-") + host_architecture;
  for (const std::string& folder : std::vector<std::string>{leaf, "store/k8s/1.33.0-darwin-arm64", "store/k8s/1.34.1-linux-s390x"}) {
    put(folder + "/kube-apiserver", "Kubernetes v1.34.1");
    put(folder + "/etcd", "etcd Version: 3.6.4");
  }
  for (const std::string& directory : std::vector<std::string>{"store", "store/k8s", leaf, leaf + "/", leaf + "/."}) {
    const Assets assets = found_in(directory);
    EXPECT_EQ(assets.release, "v1.34.1") << directory;
    EXPECT_TRUE(fs::equivalent(assets.components.at("etcd").executable, scratch_.path(leaf + "/etcd"))) << directory;
  }
  EXPECT_THROW(found_in("store/k8s/1.33.0-darwin-arm64"), UsageError);
}

TEST_F(AssetLayouts, WithOnlyAnApiServerCostAGroupOnlyItsUpgrades) {
  put("envtest/kube-apiserver", "Kubernetes v1.34.1");
  const Outcome plan =
      run_skidpad(scratch_, {"run", "conformance", "--driver=process", "--dry-run", "--assets=" + scratch_.path("envtest")});
  EXPECT_EQ(plan.code, 0) << plan.error;
  EXPECT_NE(plan.out.find("not run   --assets: kube-controller-manager"), std::string::npos) << plan.out;
}

TEST_F(AssetLayouts, OfCondaAreTakenAloneOrTogether) {
  put_environment("conda/envs/new", "v1.34.3");
  put_environment("conda/envs/old", "v1.33.4");
  fs::create_directories(scratch_.path("conda/envs/python/conda-meta"));
  for (const char* directory : {"conda/envs/new", "conda/envs/new/bin"}) EXPECT_EQ(found_in(directory).release, "v1.34.3");
  for (const char* directory : {"conda", "conda/envs"}) {
    EXPECT_EQ(listed_versions(asset_folders(scratch_.path(directory))), "v1.33.4, v1.34.3");
    EXPECT_EQ(read_release("--to", scratch_.path(directory), "1.34.3").components.at("kube-scheduler").executable,
              scratch_.path("conda/envs/new/bin/kube-scheduler"));
  }
  EXPECT_THROW(found_in("conda/envs/python"), UsageError);
}

// A real kubelet stops the other pods of the host's runtime, and conda installs one with the API server.
TEST_F(AssetLayouts, DoNotBringAKubeletThatNobodyAskedFor) {
  put_environment("v1.34.3", "v1.34.3");
  put("v1.34.3/bin/kubelet", "Kubernetes v1.34.3");
  const Assets assets = found_in("");
  EXPECT_FALSE(assets.components.contains("kubelet"));
  ASSERT_EQ(assets.notes.size(), 1U);
  EXPECT_TRUE(assets.notes.front().ends_with("is not used without --container-runtime-endpoint"));
}

TEST_F(AssetLayouts, NeverRunAnAlteredBinaryForItsVersion) {
  put("flat/kube-apiserver", "ran >" + scratch_.path("ran"));
  scratch_.write("flat/kube-apiserver.sha256", std::string(64, '0'));
  EXPECT_THROW(found_in("flat"), UsageError);
  EXPECT_FALSE(fs::exists(scratch_.path("ran")));
}

}  // namespace
}  // namespace skidpad::cli::testing
