#include "harness/cluster/health_agent_objects.hpp"

#include "controllers/common/health/protocol.hpp"
#include "harness/cluster/addon_objects.hpp"
#include "harness/cluster/manifests.hpp"

namespace skidpad::cluster {
namespace {

using controllers::health::agent_name;

Json health_agent_pod(const ClusterSpec& spec) {
  const auto kubelet = spec.components.find("kubelet");
  const bool has_container_runtime = kubelet != spec.components.end() && kubelet->second.owner == "cluster";
  const auto field = [](const char* name, const char* path) {
    return Json{{"name", name}, {"valueFrom", {{"fieldRef", {{"fieldPath", path}}}}}};
  };
  const auto without = [](std::string_view label) { return Json{{"key", label}, {"operator", "DoesNotExist"}}; };
  const Json container = {
      {"name", agent_name},
      {"image", image_of(spec, agent_name)},
      {"command",
       {agent_name, "--kubeconfig=/etc/health-agent/kubeconfig.conf", "--node-name=$(NODE_NAME)", "--node-address=$(HOST_IP)",
        "--state-dir=/var/lib/health-agent", has_container_runtime ? "--container-log-dir=/host/runtime" : "--kubelet-dir=/host/runtime"}},
      {"env", Json::array({field("NODE_NAME", "spec.nodeName"), field("HOST_IP", "status.hostIP")})},
      {"readinessProbe", {{"httpGet", {{"port", controllers::health::agent_port}, {"path", "/readyz"}}}, {"periodSeconds", 2}}},
      {"volumeMounts", Json::array({{{"name", "config"}, {"mountPath", "/etc/health-agent"}},
                                    {{"name", "state"}, {"mountPath", "/var/lib/health-agent"}},
                                    {{"name", "runtime"}, {"mountPath", "/host/runtime"}, {"readOnly", true}}})}};
  Json pod = {
      {"hostNetwork", true},
      {"hostPID", true},
      {"serviceAccountName", agent_name},
      {"automountServiceAccountToken", false},
      {"priorityClassName", "system-node-critical"},
      {"tolerations", Json::array({{{"operator", "Exists"}}})},
      {"containers", Json::array({container})},
      {"volumes",
       Json::array({credentials_volume({{"configMap", {{"name", agent_name}}}}),
                    {{"name", "state"}, {"emptyDir", Json::object()}},
                    {{"name", "runtime"}, {"hostPath", {{"path", has_container_runtime ? "/var/log/containers" : "/var/lib/kubelet"}}}}})}};
  if (has_container_runtime) return pod;
  pod["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]["nodeSelectorTerms"] =
      Json::array({{{"matchExpressions", Json::array({without(hollow_label), without(real_kubelet_label)})}}});
  return pod;
}

}  // namespace

std::vector<Json> health_agent_objects(const AddonSite& site) {
  const Json metadata = {{"name", agent_name}, {"namespace", "kube-system"}};
  Json binding = service_account_binding(agent_name, std::string("skidpad:") + agent_name);
  binding["kind"] = "RoleBinding";
  binding["roleRef"]["kind"] = "Role";
  binding["metadata"]["namespace"] = "kube-system";
  const Json rules = Json::array({access_rule({""}, {"configmaps"}, {"get", "list", "watch"}), access_rule({""}, {"events"}, {"create"})});
  const Json role = {{"apiVersion", binding["apiVersion"]}, {"kind", "Role"}, {"metadata", binding["metadata"]}, {"rules", rules}};
  const Json files = {{"apiVersion", "v1"},
                      {"kind", "ConfigMap"},
                      {"metadata", metadata},
                      {"data", {{"kubeconfig.conf", in_cluster_kubeconfig(site.plan)}}}};
  Json daemon_set = deployment(agent_name, 0, health_agent_pod(site.spec));
  daemon_set["kind"] = "DaemonSet";
  daemon_set["spec"].erase("replicas");
  return {service_account(agent_name), role, binding, files, daemon_set};
}

}  // namespace skidpad::cluster
