// `install` from the scenario to the verdict, and on a simulated cluster that stands for one that was there before.
#include <gmock/gmock.h>

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/cluster/cluster_maker.hpp"
#include "harness/cluster/own_etcd.hpp"
#include "harness/driver/adopted/killed_runs.hpp"
#include "harness/scenario/install/installer.hpp"
#include "harness/scenario/install/recorded_files.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/scenario_folder_testing.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli::install_sim_test {

using runtime::Task;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

const std::string database = R"(apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 2
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: db, image: "postgres:17", readinessProbe: {tcpSocket: {port: 5432}}, volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
)";
const std::string definition = R"(--- {apiVersion: example.com/v1, kind: Item, metadata: {name: one, finalizers: [nobody/answers]}}
--- {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: items.example.com}, spec: {group: example.com, scope: Namespaced,
     names: {kind: Item, plural: items}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
)";
const std::string stand_ins = "images: {\"*\": stand_in}\n",
                  crash = "faults: [{kind: kill_process, target: one_worker, process: kubelet}]\n";

class Install : public ::testing::Test {
 protected:
  scenario::Scenario load(const std::string& manifests, const std::string& rest, const std::string& home = "shop") const {
    folder_.write("m.yaml", manifests);
    return scenario::load_scenario(folder_.write(
        "s.yaml", "topology: {etcd: 1, control_plane: 1, workers: 2}\ninstall: [{file: m.yaml, namespace: " + home + "}]\n" + rest));
  }
  static check::Judgement judged(const Recorded& recorded) { return check::judge(history::decode_run(recorded.texts, "run")); }

  const scenario::ScenarioFolder folder_;
};

TEST_F(Install, ADatabaseWhoseNodeReturnsPassesAndRepeatsFromTheCopy) {
  scenario::Scenario wanted = load(
      database + definition,
      stand_ins +
          "faults: [{kind: power_off, target: {pods: app=db, namespace: shop, count: 1}, duration: 1m}]\nexpect: {recovered_within: 3m}\n");
  const Recorded first = run(wanted, 1);
  EXPECT_EQ(judged(first).verdict, check::Verdict::pass) << reasons(judged(first));
  EXPECT_THAT(first.texts.header, HasSubstr(scenario::digest_of_user_file(folder_.path("m.yaml"))));

  scenario::keep_copies(wanted, folder_.path("run"));
  std::filesystem::remove(folder_.path("m.yaml"));
  EXPECT_TRUE(scenario::use_copies(wanted, {{"files/install[0].file/objects.json", ""}}, folder_.path("run"), "").empty());
  EXPECT_TRUE(run(scenario::load_scenario(folder_.write("again/s.yaml", scenario::write_scenario(wanted))), 1).texts.trace ==
              first.texts.trace);
}

TEST_F(Install, ADatabaseWhoseNodeStaysAwayFails) {
  const std::string rest =
      R"(steady_state: {objects: [{kind: StatefulSet, namespace: shop, name: db, cel: "self.status.readyReplicas == 2"}]}
faults: [{kind: power_off, target: {pods: app=db, namespace: shop, count: 1}}]
expect: {recovered_within: 7m}
deadline: 7m
)";
  const check::Judgement judgement = judged(run(load(database, stand_ins + rest), 1));
  EXPECT_EQ(judgement.verdict, check::Verdict::fail);
  EXPECT_THAT(reasons(judgement), AllOf(HasSubstr("StatefulSet shop/db (1 of 2 ready"), HasSubstr("stays Terminating")));
}

TEST_F(Install, ADatabaseThatNeverStartsGetsNoFault) {
  const Recorded recorded = run(load(database, crash), 1);
  EXPECT_EQ(judged(recorded).verdict, check::Verdict::unknown);
  EXPECT_THAT(judged(recorded).summary, AllOf(HasSubstr("shop/db-0"), HasSubstr("postgres:17")));
  EXPECT_THAT(recorded.texts.trace, Not(HasSubstr("fault_injected")));
}

TEST_F(Install, WhatIsNeitherAwaitedNorSteadyNeedNotStart) {
  const check::Judgement judgement = judged(run(load(database, crash, "shop, wait: false, steady: false"), 1));
  EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
}

TEST_F(Install, WhatTheClusterRefusesIsNamedWithItsLine) {
  const std::pair<std::string, std::string> cases[] = {
      {"apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec:\n  ports:\n  - port: 99999\n",
       "m.yaml:6:11: Service shop/a: the API server refuses it"},
      {"apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec:\n  ports: [{port: 1}]\n  selectr: {}\n", "m.yaml:6:12: Service shop/a"},
      {"\napiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: {name: a}\n",
       "m.yaml:2:1: ServiceMonitor a: the cluster serves no kind"},
  };
  for (const auto& [manifest, error] : cases) EXPECT_THAT(judged(run(load(manifest, crash), 1)).summary, HasSubstr(error));
}

/// The simulator's cluster, as if somebody else had made it.
class Adopted final : public driver::Driver {
 public:
  explicit Adopted(const scenario::Scenario& shape) { run(make(scenario::plan_run(shape, scenario::DriverName::sim, {}).cluster)); }
  std::string name() const override { return "remote"; }
  std::string lacks(driver::Capability) const override { return ""; }
  runtime::Runtime& runtime() override { return sim_.runtime(); }
  driver::MachineProviderClient& machines() override { return sim_.machines(); }
  const cluster::ExistingCluster* existing() const override { return &cluster_; }
  void prepare(cluster::ClusterSpec&) const override {}
  void run(Task<void> task) override { sim_.run(std::move(task)); }
  Task<driver::Leftovers> tear_down() override { return sim_.tear_down(); }

  // Each gives the answer, or the error.
  std::string call(const std::string& method, const std::string& path, const std::string& body = "") {
    return told(send(method, path, body));
  }
  std::string install(const scenario::Scenario& wanted) {
    return told(install_as_run(scenario::plan_run(wanted, scenario::DriverName::sim, {})));
  }
  /// As after a run that was killed: by what the cluster holds alone.
  std::string clean() { return told(remove_run()); }

 private:
  std::string told(Task<void> task) {
    run(std::move(task));
    return std::exchange(told_, "");
  }
  Task<void> make(cluster::ClusterSpec spec) {
    sim_.prepare(spec);
    cluster::choose_etcd(spec);
    cluster_.run_namespace = "run";
    cluster_.assets = cluster::render_assets(spec, runtime().pki(), runtime().random()).value();
    client::KubernetesClient api(runtime(), cluster_.assets.admin);
    const cluster::MakeOptions options;
    const auto made = co_await cluster::make_cluster(runtime(), machines(), api, cluster_.assets, options);
    EXPECT_TRUE(made);
  }
  Task<void> send(std::string method, std::string path, std::string body) {
    client::KubernetesClient api(runtime(), cluster_.assets.admin);
    const auto answer = co_await api.raw(method, path, body);
    told_ = answer ? answer.value() : answer.error().message;
  }
  Task<void> install_as_run(scenario::RunPlan plan) {
    const std::string run_namespace = R"({"metadata": {"name": "run"}})";
    co_await send("POST", "/api/v1/namespaces", run_namespace);
    told_.clear();
    plan.workload_namespace = cluster_.run_namespace;
    history::MemorySink sink;
    history::Recorder recorder(sink, sink, sink);
    Silent silent;
    scenario::RunContext context(*this, plan, recorder, silent, runtime().now(), nullptr);
    context.admin = std::make_unique<client::KubernetesClient>(runtime(), cluster_.assets.admin);
    try {
      co_await scenario::install_all(context);
    } catch (const scenario::RunAborted& aborted) {
      told_ = aborted.reason;
    }
  }
  Task<void> remove_run() {
    client::KubernetesClient api(runtime(), cluster_.assets.admin);
    std::vector<std::string> undone;
    const auto removed = co_await driver::adopted::remove_run_namespace(api, cluster_.run_namespace, undone);
    if (!removed) told_ = removed.error().message;
  }

  driver::sim::SimDriver sim_{driver::sim::SimDriverOptions()};
  cluster::ExistingCluster cluster_;
  std::string told_;
};

const std::string theirs = "/api/v1/namespaces/theirs";
const std::string their_claim =
    R"({"metadata": {"name": "data-old-0"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}})";

TEST_F(Install, AnExistingClusterGetsBackWhatItHad) {
  const scenario::Scenario wanted =
      load(database + definition + "--- {apiVersion: v1, kind: Namespace, metadata: {name: ours}}", stand_ins + crash, "theirs");
  Adopted cluster(wanted);
  cluster.call("POST", "/api/v1/namespaces", R"({"metadata": {"name": "theirs"}})");
  cluster.call("POST", theirs + "/persistentvolumeclaims", their_claim);
  const std::string before = cluster.call("GET", theirs);
  ASSERT_EQ(cluster.install(wanted), "");
  EXPECT_THAT(cluster.call("GET", theirs + "/persistentvolumeclaims"), HasSubstr("data-db-1"));

  EXPECT_EQ(cluster.clean(), "");
  EXPECT_EQ(cluster.call("GET", theirs), before);
  EXPECT_THAT(cluster.call("GET", theirs + "/persistentvolumeclaims"), AllOf(HasSubstr("data-old-0"), Not(HasSubstr("data-db"))));
  for (const char* path : {"/api/v1/namespaces/theirs/pods/db-0", "/api/v1/namespaces/ours", "/api/v1/namespaces/run",
                           "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/items.example.com"}) {
    EXPECT_THAT(cluster.call("GET", path), HasSubstr("not found"));
  }
}

TEST_F(Install, AnExistingClusterIsNotChangedByBadInput) {
  Adopted cluster(load(database, crash));
  cluster.call("POST", "/api/v1/namespaces", R"({"metadata": {"name": "theirs"}})");
  cluster.call("POST", theirs + "/configmaps", R"({"metadata": {"name": "a"}})");
  cluster.call("POST", theirs + "/persistentvolumeclaims", their_claim);
  const std::pair<std::string, std::string> cases[] = {
      {"{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: theirs}}", "ConfigMap theirs/a: is in the cluster already"},
      {std::string(database).replace(database.find("{name: db}"), 10, "{name: old, namespace: theirs}"),
       "its claim data-old-0 is in the cluster already"},
      {"{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 0}]}}", "Service shop/a: the API server refuses it"},
  };
  for (const auto& [manifest, error] : cases) {
    EXPECT_THAT(cluster.install(load(manifest, crash)), HasSubstr(error));
    EXPECT_THAT(cluster.call("GET", "/api/v1/namespaces/shop"), HasSubstr("not found"));
  }
}

TEST_F(Install, WhatSomebodyElseHoldsOrHasReplacedStays) {
  const scenario::Scenario wanted = load(
      "--- {apiVersion: v1, kind: ConfigMap, metadata: {name: held, finalizers: [their.example/backup]}}\n--- {apiVersion: v1, kind: "
      "ConfigMap, metadata: {name: replaced}}",
      crash, "default");
  const std::string maps = "/api/v1/namespaces/default/configmaps";
  Adopted cluster(wanted);
  ASSERT_EQ(cluster.install(wanted), "");
  cluster.call("DELETE", maps + "/replaced");
  cluster.call("POST", maps, R"({"metadata": {"name": "replaced"}})");
  EXPECT_EQ(cluster.clean(), R"(installed and not removed: ConfigMap default/held with the finalizers ["their.example/backup"])");
  EXPECT_THAT(cluster.call("GET", maps), HasSubstr("replaced"));
}

}  // namespace skidpad::cli::install_sim_test
