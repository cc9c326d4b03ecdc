// Provisioned volumes and cluster DNS in a simulated cluster, with Kubernetes' timers.
#include <gtest/gtest.h>

#include "harness/cli/simulated_runs/fault_lab_testing.hpp"
#include "harness/client/kubernetes/provisioned_volumes.hpp"
#include "harness/runtime/dns_client.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::cli::application_addons_test {

using namespace std::chrono_literals;
using runtime::Task;
using runtime::text_at;
namespace types = client::types;

/// Appends its pod's name to a file and syncs it; then a "+", which it does not sync.
Task<int> sign_ledger(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  EXPECT_TRUE(runtime.disk().append(arguments[0], runtime.environment("POD_NAME")) && runtime.disk().sync(arguments[0]) &&
              runtime.disk().append(arguments[0], "+"));
  co_await runtime.sleep_for(24h);
  co_return 0;
}

class ApplicationAddons : public testing::Test {
 protected:
  void begin(std::size_t dns_replicas = 0) {
    cluster::ClusterSpec spec =
        scenario::plan_run(scenario_with("  - {kind: power_off, target: one_worker}"), scenario::DriverName::sim, {}).cluster;
    spec.controllers.clear();
    spec.for_applications = true;
    spec.dns_replicas = dns_replicas;
    driver_.prepare(spec);
    runtime::Random random(1);
    assets_ = cluster::render_assets(spec, driver_.runtime().pki(), random).value();
    admin_.emplace(driver_.runtime(), assets_.admin);
    must(cluster::make_cluster(driver_.runtime(), driver_.machines(), *admin_, assets_, {}));
  }

  template <class T>
  T outcome(Task<T> task) {
    std::optional<T> result;
    driver_.run(
        [](Task<T> work, std::optional<T>& into) -> Task<void> { into.emplace(co_await std::move(work)); }(std::move(task), result));
    return std::move(*result);
  }
  void wait(runtime::Duration time) {
    driver_.run(
        [](runtime::Runtime& clock, runtime::Duration span) -> Task<void> { co_await clock.sleep_for(span); }(driver_.runtime(), time));
  }
  /// Then lets the cluster act on it.
  template <class T>
  void must(Task<T> task) {
    const T result = outcome(std::move(task));
    ASSERT_TRUE(result) << result.error().message;
    wait(15s);
  }
  void patch(const client::ResourceType& type, const std::string& key, const std::string& change) {
    must(admin_->patch(type, client::split_key(key).namespace_name, client::split_key(key).name, client::PatchType::merge,
                       runtime::parse_yaml(change).value()));
  }

  void create_claim(const std::string& mode = "ReadWriteOnce") {
    must(admin_->create(types::persistent_volume_claims,
                        runtime::parse_yaml("{metadata: {name: data, namespace: default}, spec: {accessModes: [" + mode +
                                            "], resources: {requests: {storage: 1Gi}}}}")
                            .value()));
    volume_ = text_at(claim(), {"spec", "volumeName"});
  }
  Json claim() { return outcome(admin_->get(types::persistent_volume_claims, "default", "data")).value(); }
  void start_pod(const std::string& name, const std::string& node) {
    must(admin_->create(types::pods,
                        runtime::parse_yaml("{metadata: {name: " + name + ", namespace: default}, spec: {nodeName: " + node + R"(,
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}],
      containers: [{name: main, image: "skidpad/workload:1", args: [/data/ledger], volumeMounts: [{name: data, mountPath: /data}]}]}})")
                            .value()));
  }
  std::string ledger() {
    const auto text =
        driver_.world().machine("provider")->disk().read(driver::sim::SimBackend::volume_directory + ("/" + volume_) + "/ledger", 100);
    return text ? text.value() : "none";
  }
  /// Pod a was deleted by force from a machine that is gone, and pod b waits for its volume.
  void lose_first_writer() {
    begin();
    create_claim();
    start_pod("a", "worker-1");
    must(driver_.machines().set_power("worker-1", false));
    must(driver_.machines().remove("worker-1"));
    client::DeleteOptions by_force;
    by_force.grace_period_seconds = 0;
    must(admin_->remove(types::pods, "default", "a", by_force));
    start_pod("b", "worker-2");
    wait(1min);
    EXPECT_EQ(ledger(), "a");
  }

  void power_off_a_name_server() {
    client::ListOptions servers;
    servers.label_selector = "k8s-app=kube-dns";
    must(driver_.machines().set_power(text_at(*outcome(admin_->list(types::pods, servers)).value().items.at(0), {"spec", "nodeName"}),
                                      false));
  }
  int answers_of_twenty() {
    runtime::DnsConfiguration resolver;
    resolver.nameservers = {assets_.plan.nodes.front().address};
    resolver.timeout = 100ms;
    int answers = 0;
    for (int i = 0; i < 20; ++i) {
      answers += outcome(runtime::resolve_by_dns(driver_.runtime(), resolver, "kubernetes.default.svc.cluster.local")) ? 1 : 0;
    }
    return answers;
  }

  driver::sim::SimDriver driver_{{.world = {}, .programs = {{"workload", sign_ledger}}}};
  cluster::ClusterAssets assets_;
  std::optional<client::KubernetesClient> admin_;
  std::string volume_;
};

TEST_F(ApplicationAddons, AVolumeKeepsWhatWasSyncedMovesGrowsAndGoesWithItsClaim) {
  begin();
  create_claim();
  start_pod("a", "worker-1");
  must(driver_.machines().set_power("worker-1", false));
  must(driver_.machines().set_power("worker-1", true));
  start_pod("b", "worker-2");
  EXPECT_EQ(ledger(), "aa+");
  must(admin_->remove(types::pods, "default", "a"));
  EXPECT_EQ(ledger(), "aa+b+");
  patch(types::persistent_volume_claims, "default/data", "spec: {resources: {requests: {storage: 3Gi}}}");
  EXPECT_EQ(text_at(claim(), {"status", "capacity", "storage"}), "3Gi");
  must(admin_->remove(types::persistent_volume_claims, "default", "data"));
  EXPECT_EQ(ledger(), "aa+b+");
  must(admin_->remove(types::pods, "default", "b"));
  EXPECT_EQ(ledger(), "none");
  for (const auto& type : {types::persistent_volumes, types::volume_attachments}) {
    EXPECT_TRUE(outcome(admin_->list(type)).value().items.empty()) << type.kind;
  }
}

TEST_F(ApplicationAddons, AVolumeCanBeSharedAndRetained) {
  begin();
  create_claim("ReadWriteMany");
  start_pod("a", "worker-1");
  start_pod("b", "worker-2");
  patch(types::persistent_volumes, volume_, "spec: {persistentVolumeReclaimPolicy: Retain}");
  for (const char* pod : {"a", "b"}) must(admin_->remove(types::pods, "default", pod));
  must(admin_->remove(types::persistent_volume_claims, "default", "data"));
  EXPECT_EQ(text_at(outcome(admin_->get(types::persistent_volumes, "", volume_)).value(), {"status", "phase"}), "Released");
  EXPECT_EQ(ledger(), "a+b+");
}

TEST_F(ApplicationAddons, ASecondPodOfAReadWriteOncePodClaimIsNotScheduled) {
  begin();
  create_claim("ReadWriteOncePod");
  start_pod("a", "worker-1");
  start_pod("b", "''");
  EXPECT_EQ(text_at(outcome(admin_->get(types::pods, "default", "b")).value(), {"spec", "nodeName"}), "");
  must(admin_->remove(types::pods, "default", "a"));
  EXPECT_EQ(ledger(), "a+b+");
}

TEST_F(ApplicationAddons, ALostNodeKeepsItsVolumeForSixMinutes) {
  lose_first_writer();
  wait(4min);
  EXPECT_EQ(ledger(), "a");
  wait(1min);
  EXPECT_EQ(ledger(), "ab+");
}

TEST_F(ApplicationAddons, TheOutOfServiceTaintReleasesAVolume) {
  lose_first_writer();
  patch(types::nodes, "worker-1", "spec: {taints: [{key: node.kubernetes.io/out-of-service, effect: NoExecute}]}");
  EXPECT_EQ(ledger(), "ab+");
}

TEST_F(ApplicationAddons, DeletingTheNodeReleasesAVolume) {
  lose_first_writer();
  must(admin_->remove(types::nodes, "", "worker-1"));
  EXPECT_EQ(ledger(), "ab+");
}

TEST_F(ApplicationAddons, TheOnlyNameServerIsMissedUntilItsPodIsReplaced) {
  begin(1);
  EXPECT_EQ(answers_of_twenty(), 20);
  power_off_a_name_server();
  wait(4min);
  EXPECT_EQ(answers_of_twenty(), 0);
  wait(3min);
  EXPECT_EQ(answers_of_twenty(), 20);
}

TEST_F(ApplicationAddons, OneOfTwoNameServersIsMissedUntilItsNodeIsNotReady) {
  begin(2);
  power_off_a_name_server();
  const int answers = answers_of_twenty();
  EXPECT_TRUE(answers > 0 && answers < 20) << answers;
  wait(1min);
  EXPECT_EQ(answers_of_twenty(), 20);
}

}  // namespace skidpad::cli::application_addons_test
