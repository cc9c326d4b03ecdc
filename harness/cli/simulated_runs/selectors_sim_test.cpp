// Faults by selector, steps and `when` maps in whole runs, also on a cluster that outlives the run.
#include <gmock/gmock.h>

#include "harness/cli/simulated_runs/fault_lab_testing.hpp"
#include "harness/cluster/existing_cluster.hpp"
#include "harness/cluster/installed_objects.hpp"
#include "harness/cluster/step_undo.hpp"
#include "harness/runtime/yaml.hpp"
#include "harness/scenario/scenario_folder_testing.hpp"

namespace skidpad::cli::selectors_sim_test {

using check::Verdict;
using runtime::Task;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

const std::string small = "topology: {etcd: 1, control_plane: 1, workers: 2}\nworkload: {traffic: []}\nprobes: []\n";

const std::string shop = R"(
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: held, namespace: shop, finalizers: [example.com/never]}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: strict, namespace: shop}, spec: {minAvailable: 4, selector: {matchLabels: {app: db}}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: shop}
spec:
  replicas: 4
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: main, image: db}, {name: side, image: db}]}
)";

struct Outcome {
  std::vector<history::FaultInterval> faults;
  check::Judgement judgement;
  std::string text;  ///< of the verdict
};

Outcome on_shop(const std::string& faults, const std::string& more = "") {
  const scenario::ScenarioFolder folder;
  folder.write("shop.yaml", shop);
  const Recorded recorded = run(
      scenario::load_scenario(folder.write(
          "a.yaml", small + "images: {'db*': stand_in}\ninstall: [{file: shop.yaml}]\ndeadline: 90s\nfaults: [" + faults + "]\n" + more)),
      1);
  const history::RunRecord record = history::decode_run(recorded.texts, "memory");
  Outcome outcome{history::fault_intervals(record.events), check::judge(record), ""};
  outcome.text = reasons(outcome.judgement);
  return outcome;
}

TEST(Selector, KillsOneContainerOfOnePodAndRecordsIt) {
  const Outcome outcome = on_shop("{kind: kill_process, target: {pods: app=db, count: 1, containers: [side]}}", R"yaml(
expect:
  objects:
    - {kind: Pod, namespace: shop, count: 1, cel: "self.status.containerStatuses.all(c, c.restartCount == (c.name == 'side' ? 1 : 0))"}
    - {kind: Pod, namespace: shop, count: 3, cel: "self.status.containerStatuses.all(c, c.restartCount == 0)"})yaml");
  ASSERT_EQ(outcome.judgement.verdict, Verdict::pass) << outcome.text;
  EXPECT_THAT(outcome.faults.at(0).blast_radius, ElementsAre(HasSubstr("Node/worker-"), HasSubstr("Pod/shop/db-")));
}

TEST(Selector, GivesItsPodsToSameAsAndRoundsAShareUp) {
  const Outcome outcome = on_shop(
      "{name: a, kind: stop_process, target: {pods: app=db, share: 30%}, duration: 1s}, {kind: delete_pods, target: same_as_a, after: 2s}");
  ASSERT_EQ(outcome.judgement.verdict, Verdict::pass) << outcome.text;
  EXPECT_EQ(outcome.faults.at(0).blast_radius.size() - outcome.faults.at(0).targets.size(), 2U);
  EXPECT_THAT(outcome.faults.at(1).blast_radius, ::testing::UnorderedElementsAreArray(outcome.faults.at(0).blast_radius));
}

TEST(BadInput, IsRefusedBeforeTheFirstFault) {
  const std::pair<std::string, const char*> cases[] = {
      {"{kind: power_off, target: {pods: app=bd}}", "matches no pod"},
      {"{kind: power_off, target: {pods: app=db, count: 5}}", "matches only 4 pods"},
      {"{kind: power_off, target: {pods: app=db}}", "would touch 2 nodes"},
      {"{kind: power_off, target: {pods: component=etcd}}", "outside blast_radius.roles"},
      {"{kind: patch, object: {kind: sts, name: db}, patch: {spec: {replicas: -1}}}", "faults[1].patch: the API refuses it"},
      {"{kind: delete, object: {kind: cm, name: nothing}}", "matches no ConfigMap"},
  };
  for (const auto& [fault, error] : cases) {
    const Outcome outcome =
        on_shop("{kind: kill_process, target: one_worker, process: kubelet}, " + fault, "blast_radius: {nodes: 1, roles: [worker]}");
    EXPECT_THAT(outcome.text, HasSubstr(error));
    EXPECT_TRUE(outcome.faults.empty()) << fault;
  }
}

TEST(LinkFault, BetweenPodsOfOneNodeIsNoPass) {
  const Outcome outcome = on_shop("{kind: partition, target: {pods: app=db}, from: {pods: ''}, duration: 1s}");
  EXPECT_EQ(outcome.judgement.verdict, Verdict::unknown);
  EXPECT_THAT(outcome.text, HasSubstr("are both on worker-"));
}

TEST(Steps, SetOffFaultsThatWaitForObjectsAndEvents) {
  const Outcome outcome = on_shop(R"(
    {kind: patch, object: {kind: sts, name: db}, patch: [{op: replace, path: /spec/replicas, value: 5}]},
    {kind: evict_pods, target: {pods: app=db, names: [db-4]}, when: {kind: sts, cel: "self.status.readyReplicas == 5"}},
    {kind: apply, object: {apiVersion: v1, kind: ConfigMap, metadata: {name: seen}}, when: {event: Scheduled, kind: po, name: db-4}})",
                                  "expect: {objects: [{kind: cm, name: seen}]}");
  ASSERT_EQ(outcome.judgement.verdict, Verdict::pass) << outcome.text;
  EXPECT_EQ(outcome.faults.at(2).trigger.value().seen, "Pod shop/db-4: Scheduled");
  EXPECT_EQ(outcome.faults.at(0).effects, history::Effects());
}

TEST(Steps, DoNotPassOnWhatWasBefore) {
  const std::tuple<const char*, Verdict, const char*> cases[] = {
      {"{kind: patch, object: {kind: sts, name: db}, patch: {spec: {template: {spec: {containers: [{name: main, image: missing}]}}}}}",
       Verdict::fail, "StatefulSet shop/db"},
      {"{kind: delete, object: {kind: cm, name: held}}", Verdict::fail, "ConfigMap shop/held"},
      {"{kind: patch, object: {kind: sts, name: db}, patch: {spec: {replicas: 4}}}", Verdict::unknown, "not proven"},
      {"{kind: delete_pods, target: {pods: app=db}, when: {event: Scheduled}}", Verdict::unknown, "did not come"},
  };
  for (const auto& [fault, verdict, reason] : cases) {
    const Outcome outcome = on_shop(fault);
    EXPECT_EQ(outcome.judgement.verdict, verdict) << fault;
    EXPECT_THAT(outcome.text, HasSubstr(reason));
  }
}

TEST(InstalledBudget, HoldsADrainAndIsNamed) {
  EXPECT_THAT(on_shop("{kind: drain_node, target: {pods: app=db, count: 1}}").text, HasSubstr("PodDisruptionBudget shop/strict"));
}

TEST(LinkFault, IsWitnessedBetweenPodsThatSendNothing) {
  const Outcome outcome = on_shop("{kind: partition, target: {pods: app=db, count: 1}, from: {pods: app=db, count: 1}, duration: 1s}");
  EXPECT_EQ(outcome.judgement.verdict, Verdict::pass) << outcome.text;
}

TEST(Steps, MayScaleTheWorkloadDownAndCordonANode) {
  const std::string faults = R"(
  - {kind: patch, object: {kind: deploy, name: web}, patch: {spec: {replicas: 1}}}
  - {kind: patch, object: {kind: Node, name: worker-1}, patch: {spec: {unschedulable: true}}})";
  const Recorded recorded = run(scenario_with(faults, "workload: {deployments: [{name: web, image: echo, replicas: 3}]}"), 1);
  const check::Judgement judgement = check::judge(history::decode_run(recorded.texts, "memory"));
  EXPECT_EQ(judgement.verdict, Verdict::pass) << reasons(judgement);
}

/// The lab's cluster as one that was there before, with some objects of its owner's.
class OwnersCluster final : public driver::Driver {
 public:
  OwnersCluster() {
    existing_.assets = lab_.cluster_assets();
    lab_.run(furnish());
  }

  /// @return the refusal, or ""
  std::string try_faults(const std::string& faults) {
    existing_.run_namespace = "run-" + std::to_string(++runs_);
    const std::string text =
        "topology: {etcd: 1, control_plane: 1, workers: 2}\nsteady_state: {nodes_ready: all}\nblast_radius: {nodes: 1, roles: [worker], "
        "objects: [ConfigMap, Job, Node, Pod, Secret, StatefulSet]}\nfaults: [" +
        faults + "]";
    scenario::RunPlan plan = scenario::plan_run(scenario::parse_scenario(text, "a.yaml"), scenario::DriverName::sim, {});
    plan.workload_namespace = existing_.run_namespace;
    history::MemorySink sink;
    history::Recorder recorder(sink, sink, sink);
    Silent silent;
    scenario::Runner runner(*this, std::move(plan), recorder, silent);
    run(runner.run());
    return runner.refusal();
  }
  /// @return its UID
  std::string add(const std::string& collection, const std::string& object) {
    std::string uid;
    const auto create = [](client::KubernetesClient& admin, std::string path, std::string body, std::string& its_uid) -> Task<void> {
      const auto created = co_await admin.raw("POST", path, body);
      its_uid = client::uid_of(runtime::parse_json(created.value()).value());
    };
    run(create(lab_.admin(), collection, runtime::parse_yaml(object).value().dump(), uid));
    return uid;
  }
  Json at_end, afterwards;  ///< the data of the owner's ConfigMaps, by name

  std::string name() const override { return "remote"; }
  std::string lacks(driver::Capability) const override { return ""; }
  runtime::Runtime& runtime() override { return lab_.runtime(); }
  driver::MachineProviderClient& machines() override { return lab_.sim().machines(); }
  const cluster::ExistingCluster* existing() const override { return &existing_; }
  void prepare(cluster::ClusterSpec&) const override {}
  void run(Task<void> task) override { lab_.run(std::move(task)); }
  Task<driver::Leftovers> tear_down() override {
    at_end = co_await owners_data();
    const auto notes = co_await lab_.admin().get(client::types::namespaces, "", existing_.run_namespace);
    std::vector<std::string> titles;
    const auto undone = co_await cluster::undo_all(lab_.admin(), notes.value(), titles);
    const auto removed = co_await cluster::remove_installed(lab_.admin(), notes.value(), titles);
    EXPECT_TRUE(undone && removed);
    afterwards = co_await owners_data();
    co_return driver::Leftovers();
  }

 private:
  Task<void> furnish() {
    for (const auto& one :
         {std::pair(client::types::config_maps, "a"), std::pair(client::types::config_maps, "b"), std::pair(client::types::secrets, "a")}) {
      const Json object = {{"apiVersion", "v1"},
                           {"kind", one.first.kind},
                           {"metadata", {{"name", one.second}, {"namespace", "default"}}},
                           {"data", {{"k", "mine"}}}};
      const auto created = co_await lab_.admin().create(one.first, object);
      EXPECT_TRUE(created.has_value());
    }
  }

  Task<Json> owners_data() {
    Json data;
    for (const char* name : {"a", "b", "c"}) {
      const auto object = co_await lab_.admin().get(client::types::config_maps, "default", name);
      if (object) data[name] = runtime::find(object.value(), {"data"});
    }
    co_return data;
  }

  FaultLab lab_{scenario_with("  - {kind: power_off, target: one_worker}")};
  cluster::ExistingCluster existing_;
  int runs_ = 0;
};

Json yaml(const char* text) { return runtime::parse_yaml(text).value(); }

TEST(ExistingCluster, GetsBackWhatStepsChanged) {
  OwnersCluster cluster;
  EXPECT_EQ(cluster.try_faults(R"(
    {kind: patch, object: {kind: cm, namespace: default, name: a}, patch: {data: {k: one, more: one}}},
    {kind: apply, object: {apiVersion: v1, kind: ConfigMap, metadata: {namespace: default, name: a}, data: {k: two}}},
    {kind: patch, object: {kind: cm, namespace: default, name: b}, patch: {data: null}},
    {kind: delete, object: {kind: cm, namespace: default, name: b}},
    {kind: apply, object: {apiVersion: v1, kind: ConfigMap, metadata: {namespace: default, name: c}, data: {k: new}}})"),
            "");
  EXPECT_EQ(cluster.at_end, yaml("{a: {k: two, more: one}, c: {k: new}}"));
  EXPECT_EQ(cluster.afterwards, yaml("{a: {k: mine}, b: {k: mine}}"));
}

TEST(ExistingCluster, RefusesWhatPassesItsLimits) {
  OwnersCluster cluster;
  const std::pair<const char*, const char*> cases[] = {
      {"{kind: delete_pods, target: {pods: k8s-app=kube-proxy, count: 1}}", "matches no pod in the run's own namespaces"},
      {"{kind: delete, object: {kind: ds, namespace: kube-system, name: kube-proxy}}", "expected DaemonSet among them"},
      {"{kind: delete, object: {kind: Secret, namespace: default, name: a}}", "could not be undone"},
      {"{kind: patch, object: {kind: Node, selector: '!node-role.kubernetes.io/control-plane'}, patch: {spec: {unschedulable: true}}}",
       "would touch 2 nodes"},
      {"{kind: delete, object: {kind: Pod, namespace: kube-system, selector: k8s-app}}", "outside blast_radius.roles"},
  };
  for (const auto& [fault, error] : cases) EXPECT_THAT(cluster.try_faults(fault), HasSubstr(error));
}

TEST(ExistingCluster, RefusesStepsThatLoseClaimsOrRepeatAJob) {
  OwnersCluster cluster;
  const std::string pod = "template: {metadata: {labels: {a: b}}, spec: {nodeSelector: {a: b}, containers: [{name: a, image: a}]";
  cluster.add("/apis/batch/v1/namespaces/default/jobs",
              "{apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {suspend: true, " + pod + ", restartPolicy: Never}}}}");
  const std::string uid = cluster.add("/apis/apps/v1/namespaces/default/statefulsets",
                                      "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: a}, spec: {serviceName: a, selector: "
                                      "{matchLabels: {a: b}}, replicas: 1, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}, " +
                                          pod + "}}}}");
  cluster.add("/api/v1/namespaces/default/persistentvolumeclaims",
              "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a, ownerReferences: [{apiVersion: apps/v1, kind: "
              "StatefulSet, name: a, uid: '" +
                  uid + "'}]}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}");
  for (const char* step : {"{kind: delete, object: {kind: Job, namespace: default, name: a}}",
                           "{kind: delete, object: {kind: StatefulSet, namespace: default, name: a}}",
                           "{kind: patch, object: {kind: StatefulSet, namespace: default, name: a}, patch: {spec: {replicas: 0}}}"}) {
    EXPECT_THAT(cluster.try_faults(step), HasSubstr("could not be undone")) << step;
  }
}

TEST(StepUndo, LeavesWhatOthersChangedSince) {
  const Json before = yaml("{metadata: {name: a}, spec: {a: 1, b: 1}}");
  cluster::ObjectUndo undo = cluster::undo_of_steps(client::types::nodes, before);
  cluster::add_patch(undo, before, yaml("{metadata: {name: a}, spec: {a: 2, b: 2, taints: [ours]}}"));
  EXPECT_EQ(cluster::without_patches(yaml("{spec: {a: 2, b: 3, taints: [ours, theirs]}}"), undo.steps),
            yaml("{spec: {a: 1, b: 3, taints: [theirs]}}"));
  EXPECT_EQ(cluster::without_patches(before, undo.steps), before);
}

}  // namespace skidpad::cli::selectors_sim_test
