#include "harness/scenario/own/users_pods.hpp"

#include "harness/cluster/own_controller.hpp"

namespace skidpad::scenario {

bool brings_applications(const Scenario& scenario) {
  return !scenario.install.empty() || !scenario.controllers.own.empty() ||
         std::ranges::any_of(scenario.faults, [](const Fault& fault) { return fault.kind->word == "apply"; });
}

std::set<std::string> judged_namespaces(const RunContext& run) {
  std::set<std::string> names{run.plan.workload_namespace};
  for (const Manifest& manifest : run.installed) {
    names.insert(runtime::text_at(manifest.object, {"kind"}) == "Namespace" ? client::name_of(manifest.object)
                                                                            : client::namespace_of(manifest.object));
  }
  names.erase("");
  return names;
}

bool is_users_pod(const RunContext& run, const Json& pod) {
  const Scenario& scenario = run.plan.scenario;
  if (!brings_applications(scenario) && !scenario.controllers.runs(cluster::own_controller_word) && !run.plan.options.existing) {
    return false;
  }
  const std::string place = client::namespace_of(pod);
  const Json& labels = client::labels_of(pod);
  if (labels.contains("etcd_cluster") && scenario.controllers.have(cluster::Duty::manages_etcd)) return false;
  if (place == run.plan.workload_namespace) {
    return std::ranges::count(scenario.workload.deployments, runtime::text_at(labels, {"app"}), &WorkloadDeployment::name) == 0;
  }
  if (place != "kube-system") return true;
  const std::string owner = runtime::text_at(client::controller_of(pod), {"name"}, client::name_of(pod));
  return std::ranges::any_of(run.installed, [&](const Manifest& manifest) {
    const std::string name = client::name_of(manifest.object);
    return client::namespace_of(manifest.object) == place && (name == owner || name == owner.substr(0, owner.rfind('-')));
  });
}

}  // namespace skidpad::scenario
