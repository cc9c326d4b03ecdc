// An API server of kubeadm's whose kubelet reports nothing more once it is exchanged. Each step is taken by a new leader that remembers
// nothing.
#include "controllers/version_operator/static_pod_exchange.hpp"

#include <gtest/gtest.h>

#include "controllers/version_operator/testing/small_control_plane.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::controllers::version_operator {
namespace {

class UnreportedApiServerTest : public ::testing::Test {
 protected:
  UnreportedApiServerTest() {
    world_.register_program("api",
                            [this](runtime::Runtime& runtime, const std::vector<std::string>&) { return plane_.serve_api(runtime); });
    world_.register_program("provider",
                            [this](runtime::Runtime& runtime, const std::vector<std::string>&) { return plane_.serve_provider(runtime); });
    world_.register_program(
        "leader", [this](runtime::Runtime& runtime, const std::vector<std::string>& arguments) { return lead(runtime, arguments.at(0)); });
    runtime::sim::MachineSpec machine;
    machine.name = "all";
    machine.address = "10.0.0.1";
    world_.add_machine(machine);
    run("api", "");
    run("provider", "");
    plane_.broken = {"v1.32.13"};  // so that the mirror pod stays unready
    plane_.api.put(client::types::pods, Json::parse(R"({
      "metadata": {"name": "server", "namespace": "kube-system", "labels": {"tier": "control-plane", "component": "server"},
                   "annotations": {"kubernetes.io/config.mirror": "1", "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint": "10.0.1.1:6443"}},
      "spec": {"nodeName": "control-plane-1", "containers": [{"name": "server", "image": "server:v1.32.13"}]}})"));
  }

  /// What the next leader takes the API server for.
  std::string seen_after_exchange_to(const std::string& version) {
    run("leader", version);
    run("leader", "");
    return seen_.version.value_or(Version()).text();
  }

  testing::SmallControlPlane plane_;
  Instance seen_;

 private:
  void run(const std::string& program, const std::string& argument) {
    runtime::ProcessSpec spec;
    spec.executable = "/bin/" + program;
    spec.arguments = {argument};
    ASSERT_TRUE(world_.machine("all")->start(std::move(spec)));
    world_.run_until(world_.now() + std::chrono::seconds(1));
  }

  Task<int> lead(runtime::Runtime& runtime, std::string version) {
    client::KubernetesClient api(runtime, client::testing::SmallApi::kubeconfig("10.0.0.1"));
    client::machines::MachineProviderClient provider(runtime, client::machines::provider_options(runtime, "10.0.0.1:7070", "").value());
    StaticPodExchange exchange(api, provider, PodQuestion("server", Duration::zero(), nullptr));
    const auto component = co_await exchange.look(Nodes());
    seen_ = component.value().instances.at(0);
    if (!version.empty()) (void)co_await exchange.replace(seen_, PodProgram("server:" + version));
    co_return 0;
  }

  runtime::sim::World world_{runtime::sim::WorldOptions()};
};

TEST_F(UnreportedApiServerTest, CountsAsTheNewReleaseUntilItsManifestIsBack) {
  EXPECT_EQ(seen_after_exchange_to("v1.32.14"), "v1.32.14");
  EXPECT_TRUE(seen_.locks_kubelet_out);
  plane_.machines_gone = {"control-plane-1"};
  EXPECT_EQ(seen_after_exchange_to("v1.32.13"), "v1.32.14") << "the provider has refused";
  plane_.machines_gone.clear();
  EXPECT_EQ(seen_after_exchange_to("v1.32.13"), "v1.32.13");
  EXPECT_FALSE(seen_.locks_kubelet_out);
}

TEST_F(UnreportedApiServerTest, IsNotBlamedWhileItsMachineIsOff) {
  plane_.machines_off = {"control-plane-1"};
  EXPECT_EQ(seen_after_exchange_to("v1.32.14"), "v1.32.13");
  plane_.machines_off.clear();
  EXPECT_EQ(seen_after_exchange_to(""), "v1.32.14");
}

}  // namespace
}  // namespace skidpad::controllers::version_operator
