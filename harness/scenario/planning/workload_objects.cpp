#include "harness/scenario/planning/workload_objects.hpp"

#include "harness/client/kubernetes/quantity.hpp"

namespace skidpad::scenario {

std::vector<Json> workload_objects(const Workload& workload, const history::Timers& timers, const std::string& namespace_name, const std::string& image, std::int64_t cpu_milli) {
  using std::chrono::duration_cast;
  using std::chrono::seconds;
  std::vector<Json> objects;
  for (const WorkloadDeployment& wanted : workload.deployments) {
    const Json labels = {{"app", wanted.name}};
    Json container = {{"name", "workload"},
                      {"image", image},
                      {"ports", Json::array({{{"containerPort", workload_port}}})},
                      {"resources", {{"requests", {{"cpu", client::format_quantity_milli(cpu_milli)}}}}},
                      {"readinessProbe",
                       {{"httpGet", {{"path", "/readyz"}, {"port", workload_port}}},
                        {"periodSeconds", std::max<std::int64_t>(1, duration_cast<seconds>(timers.probe_period).count())},
                        {"failureThreshold", timers.probe_failure_threshold}}}};
    if (wanted.slow_to_end) container["args"] = {"--drain-delay=" + runtime::format_go_duration(timers.termination_grace_period * 3 / 4)};
    if (wanted.stateful) {
      container["env"].push_back({{"name", "POD_NAME"}, {"valueFrom", {{"fieldRef", {{"fieldPath", "metadata.name"}}}}}});
      container["args"].push_back(std::string(writer_flag) + "$(POD_NAME)");
    }
    Json pod_spec = {{"containers", Json::array({std::move(container)})},
                     {"terminationGracePeriodSeconds", duration_cast<seconds>(timers.termination_grace_period).count()},
                     {"automountServiceAccountToken", false}};
    objects.push_back({{"apiVersion", "apps/v1"},
                       {"kind", wanted.stateful ? "StatefulSet" : "Deployment"},
                       {"metadata", {{"name", wanted.name}, {"namespace", namespace_name}, {"labels", labels}}},
                       {"spec",
                        {{"replicas", wanted.replicas},
                         {"selector", {{"matchLabels", labels}}},
                         {"template", {{"metadata", {{"labels", labels}}}, {"spec", std::move(pod_spec)}}}}}});
    if (wanted.stateful) objects.back()["spec"].update({{"serviceName", wanted.service.value_or(wanted.name)}, {"podManagementPolicy", "Parallel"}});
    if (wanted.available_min) {
      objects.push_back({{"apiVersion", "policy/v1"},
                         {"kind", "PodDisruptionBudget"},
                         {"metadata", {{"name", wanted.name}, {"namespace", namespace_name}}},
                         {"spec", {{"minAvailable", *wanted.available_min}, {"selector", {{"matchLabels", labels}}}}}});
    }
    if (!wanted.service) continue;
    objects.push_back({{"apiVersion", "v1"},
                       {"kind", "Service"},
                       {"metadata", {{"name", *wanted.service}, {"namespace", namespace_name}}},
                       {"spec",
                        {{"type", "NodePort"},
                         {"selector", labels},
                         {"ports", Json::array({{{"name", "http"}, {"port", 80}, {"targetPort", workload_port}}})}}}});
  }
  return objects;
}

std::int64_t pod_count(const Workload& workload) {
  std::int64_t pods = 0;
  for (const WorkloadDeployment& deployment : workload.deployments) pods += deployment.replicas;
  return pods;
}

}  // namespace skidpad::scenario
