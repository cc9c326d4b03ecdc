// The real scripts on a folder that is laid out like a kubeadm node, with small scripts as kubelets and systemctl.
#include "harness/machines/kubeadm_exchange.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "harness/machines/node_access.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::machines {
namespace {

class KubeadmExchangeTest : public ::testing::Test {
 protected:
  static constexpr const char* manifest = "/etc/kubernetes/manifests/kube-scheduler.yaml";
  static constexpr const char* settings = "/var/lib/kubelet/kubeadm-flags.env";
  static constexpr const char* first_settings = "KUBELET_KUBEADM_ARGS=\"--node-ip=10.0.0.1 --removed=yes --node-labels=\"\n";
  static constexpr const char* first_manifest =
      "spec:\n  containers:\n  - name: kube-scheduler\n    image: kube-scheduler:v1.34.3\n    command:\n    - kube-scheduler\n    - "
      "--v=3\n";

  KubeadmExchangeTest() {
    put(manifest, first_manifest);
    put(settings, first_settings);
    put("/usr/bin/kubelet", "first");
    put("/usr/bin/systemctl", "#!/bin/sh\necho \"$1\" >>" + root_ + "/calls\n[ ! -e " + root_ + "/busy ]\n");
    put(kubelet_of("v1.34.3"), "#!/bin/sh\n");
    put(kubelet_of("v1.35.0"), "#!/bin/sh\ncase $1 in --removed=*) echo 'unknown flag: --removed' >&2; exit 1 ;; esac\n");
  }
  ~KubeadmExchangeTest() override { std::filesystem::remove_all(root_); }

  static std::string kubelet_of(const std::string& release) { return staged_releases_directory + ("/" + release) + "/kubelet"; }
  void put(const std::string& path, const std::string& text) const {
    const std::filesystem::path file = root_ + path;
    std::filesystem::create_directories(file.parent_path());
    std::ofstream(file) << text;
    std::filesystem::permissions(file, std::filesystem::perms::owner_all);
  }
  std::string text_of(const std::string& path) { return runtime_.disk().read(root_ + path).value(); }
  Result<void> kubelet_to(const std::string& release) {
    return runtime_.run_until_complete(exchange_.exchange_kubelet("node", "kubelet:" + release));
  }
  Result<void> scheduler_to(const std::string& release) {
    return runtime_.run_until_complete(exchange_.exchange_static_pod("node", "kube-scheduler", PodProgram("kube-scheduler:" + release)));
  }
  Task<Result<CommandOutput>> run_here(const std::string& /*node*/, std::vector<std::string> argv, const std::string& input,
                                       Duration timeout) {
    argv.insert(argv.begin(), {"env", "PATH=" + root_ + "/usr/bin:/usr/bin:/bin"});
    return host_->run(std::move(argv), input.substr(0, input_bytes_max_), timeout);
  }

  runtime::RealRuntime runtime_;
  std::string root_ = ::testing::TempDir() + "kubeadm-exchange-" + runtime_.random().name_suffix(8);
  std::size_t input_bytes_max_ = std::string::npos;
  std::unique_ptr<NodeAccess> host_ = make_host_access(runtime_, "node");
  KubeadmExchange exchange_{std::bind_front(&KubeadmExchangeTest::run_here, this), root_};
};

TEST_F(KubeadmExchangeTest, RestartsTheKubeletOnceWithTheFlagsItKnowsAndGoesBack) {
  ASSERT_TRUE(kubelet_to("v1.35.0"));
  ASSERT_TRUE(kubelet_to("v1.35.0"));
  EXPECT_EQ(text_of("/calls"), "restart\n");
  EXPECT_EQ(text_of("/usr/bin/kubelet"), text_of(kubelet_of("v1.35.0")));
  EXPECT_EQ(text_of(settings), "KUBELET_KUBEADM_ARGS=\"--node-ip=10.0.0.1 --node-labels=\"\n");
  ASSERT_TRUE(kubelet_to("v1.34.3"));
  EXPECT_EQ(text_of("/usr/bin/kubelet"), text_of(kubelet_of("v1.34.3")));
  EXPECT_EQ(text_of(settings), first_settings);
}

TEST_F(KubeadmExchangeTest, RepeatsARestartThatFailed) {
  put("/busy", "");
  EXPECT_FALSE(kubelet_to("v1.35.0"));
  std::filesystem::remove(root_ + "/busy");
  EXPECT_TRUE(kubelet_to("v1.35.0"));
  EXPECT_EQ(text_of("/calls"), "restart\nrestart\n");
}

TEST_F(KubeadmExchangeTest, ChangesOnlyTheImageOfAStaticPod) {
  ASSERT_TRUE(scheduler_to("v1.34.3"));
  EXPECT_EQ(text_of(manifest), first_manifest);
  ASSERT_TRUE(scheduler_to("v1.35.0"));
  Json expected = runtime::parse_yaml(first_manifest).value();
  expected["spec"]["containers"][0]["image"] = "kube-scheduler:v1.35.0";
  EXPECT_EQ(runtime::parse_yaml(text_of(manifest)).value(), expected);
  EXPECT_EQ(std::filesystem::status(root_ + manifest).permissions(), std::filesystem::perms::owner_all);
}

TEST_F(KubeadmExchangeTest, KeepsTheManifestIfTheConnectionBreaks) {
  input_bytes_max_ = 20;
  EXPECT_FALSE(scheduler_to("v1.35.0"));
  EXPECT_EQ(text_of(manifest), first_manifest);
  EXPECT_EQ(std::distance(std::filesystem::directory_iterator(root_ + "/etc/kubernetes/manifests"), {}), 1);
}

TEST_F(KubeadmExchangeTest, RefusesAReleaseThatIsNotStaged) {
  for (const char* release : {"v1.36.0", "latest", "", "v1.35.0/."}) {
    EXPECT_EQ(kubelet_to(release).error().code, runtime::ErrorCode::not_found) << release;
    EXPECT_EQ(scheduler_to(release).error().code, runtime::ErrorCode::not_found) << release;
  }
  EXPECT_EQ(text_of("/usr/bin/kubelet"), "first");
  EXPECT_EQ(text_of(manifest), first_manifest);
}

}  // namespace
}  // namespace skidpad::machines
