// An `install` of 200 objects on real processes, until all are ready: a definition with 38 custom resources, and 20 applications with a pod
// each.
#include <benchmark/benchmark.h>
#include <sys/times.h>

#include <boost/algorithm/string/replace.hpp>

#include "benchmarks/scenario_run.hpp"
#include "harness/history/run_directory.hpp"

namespace skidpad {
namespace {

constexpr char scenario[] = R"(images: {"*": stand_in}
install: [{file: ./objects.yaml, namespace: bench}]
steady_state: {hold: 1s}
faults: [{kind: kill_process, target: one_worker, process: kubelet}]
)";

constexpr char once[] = R"(--- {apiVersion: v1, kind: Namespace, metadata: {name: bench}}
--- {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: items.example.com}, spec: {group: example.com, scope: Namespaced,
     names: {kind: Item, plural: items}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
)";

constexpr char item[] = "--- {apiVersion: example.com/v1, kind: Item, metadata: {name: NAME}}\n";

constexpr char application[] = R"(--- {apiVersion: v1, kind: ServiceAccount, metadata: {name: NAME}}
--- {apiVersion: v1, kind: ConfigMap, metadata: {name: NAME}, data: {a: b}}
--- {apiVersion: v1, kind: Secret, metadata: {name: NAME}, stringData: {a: b}}
--- {apiVersion: v1, kind: Service, metadata: {name: NAME}, spec: {selector: {app: NAME}, ports: [{port: 80}]}}
--- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: NAME}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: NAME}}}}
--- {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: NAME}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
--- {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: NAME}, roleRef: {kind: Role, name: NAME}, subjects: [{kind: ServiceAccount, name: NAME}]}
--- {apiVersion: apps/v1, kind: Deployment, metadata: {name: NAME}, spec: {selector: {matchLabels: {app: NAME}},
     template: {metadata: {labels: {app: NAME}}, spec: {serviceAccountName: NAME, containers: [{name: app, image: example.com/app}]}}}}
)";

std::string numbered(const std::string& text, int count) {
  std::string all;
  for (int i = 0; i < count; ++i) all += boost::replace_all_copy(text, "NAME", "app-" + std::to_string(i));
  return all;
}

void install_200_objects(benchmark::State& state) {
  const ScenarioRun run("install", scenario);
  std::ofstream(run.record().parent_path() / "objects.yaml") << once << numbered(item, 38) << numbered(application, 20);
  for (auto _ : state) {
    if (run.run().is_null()) return state.SkipWithError("the run did not pass");
    for (const history::PhaseInterval& phase : history::phase_intervals(history::read_run_directory(run.record()).events)) {
      if (phase.name == "install") state.SetIterationTime(runtime::seconds(phase.end - phase.begin));
    }
  }
}
BENCHMARK(install_200_objects)->UseManualTime()->Iterations(3)->Unit(benchmark::kMillisecond);

/// Uses a CRD of one megabyte, as operators have.
void stored_against_fresh(benchmark::State& state) {
  const ScenarioRun run("stored", scenario);
  const std::string fields = numbered("NAME: {type: string, description: " + std::string(200, 'a') + "},\n  ", 4000);
  std::ofstream(run.record().parent_path() / "objects.yaml")
      << boost::replace_all_copy(std::string(once), "{type: object}", "{type: object, properties: {" + fields + "}}");
  const auto ticks_of_run = [&] {
    tms before{}, after{};
    ::times(&before);
    if (run.run("--stored=" + (run.record().parent_path() / "store").string()).is_null()) state.SkipWithError("the run did not pass");
    ::times(&after);
    return static_cast<double>(after.tms_cutime + after.tms_cstime - before.tms_cutime - before.tms_cstime);
  };
  for (auto _ : state) {
    const double fresh = ticks_of_run();
    state.counters["ratio"] = ticks_of_run() / fresh;
  }
}
BENCHMARK(stored_against_fresh)->Iterations(1);

}  // namespace
}  // namespace skidpad

BENCHMARK_MAIN();
