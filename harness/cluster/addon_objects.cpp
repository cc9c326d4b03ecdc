#include "harness/cluster/addon_objects.hpp"

#include "harness/cluster/addon.hpp"
#include "harness/client/kubernetes/kubeconfig.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::cluster {
namespace {

constexpr char rbac_group[] = "rbac.authorization.k8s.io";

Json file_object(const ClusterPlan& plan, const ControllerPods& pods) {
  Json object = {{"apiVersion", "v1"},
                 {"kind", pods.secret_files ? "Secret" : "ConfigMap"},
                 {"metadata", {{"name", pods.name}, {"namespace", "kube-system"}}}};
  // A Secret's values are base64-encoded, and must be: a bootstrapper's assets are files on a machine, where a plain ${NAME} would be
  // replaced by that machine's name.
  const auto put = [&](const std::string& file, const std::string& content) {
    object["data"][file] = pods.secret_files ? runtime::base64_encode(content) : content;
  };
  put("kubeconfig.conf", in_cluster_kubeconfig(plan));
  for (const auto& [file, content] : pods.files) put(file, content);
  return object;
}

Json pod_field(const char* name, const char* path) { return {{"name", name}, {"valueFrom", {{"fieldRef", {{"fieldPath", path}}}}}}; }

}  // namespace

std::vector<Json> controller_objects(const ClusterPlan& plan, ControllerPods pods) {
  const std::string role_name = "skidpad:" + pods.name;
  Json role = {{"apiVersion", std::string(rbac_group) + "/v1"},
               {"kind", "ClusterRole"},
               {"metadata", {{"name", role_name}}},
               {"rules", std::move(pods.rules)}};
  Json files = file_object(plan, pods);
  Json container = {{"name", pods.name},
                    {"image", pods.image},
                    {"command", std::move(pods.command)},
                    {"env", Json::array({pod_field("POD_NAME", "metadata.name"), pod_field("POD_IP", "status.podIP")})},
                    {"volumeMounts", Json::array({{{"name", "config"}, {"mountPath", "/etc/" + pods.name}}})}};
  if (pods.metrics_port != 0) {
    container["ports"] = Json::array({{{"name", "metrics"}, {"containerPort", pods.metrics_port}}});
    container["readinessProbe"] = {{"httpGet", {{"port", pods.metrics_port}, {"path", "/readyz"}}}, {"periodSeconds", 1}};
  }
  if (!pods.working_directory.empty()) container["workingDir"] = pods.working_directory;
  for (const auto& [name, value] : pods.environment) container["env"].push_back({{"name", name}, {"value", value}});
  // Runs on the control plane: if the controller died with the worker that it should repair, a leader election would delay the repair.
  Json pod_spec = control_plane_pod(plan, pods.name, pods.replicas, std::move(container));
  pod_spec["serviceAccountName"] = pods.name;
  Json source = pods.secret_files ? Json{{"secret", {{"name", pods.name}}}} : Json{{"configMap", {{"name", pods.name}}}};
  pod_spec["volumes"] = Json::array({credentials_volume(std::move(source))});
  std::vector<Json> objects = {service_account(pods.name), std::move(role), service_account_binding(pods.name, role_name)};
  if (!pods.own_namespace_rules.empty()) {
    Json binding = objects.back();
    binding["kind"] = "RoleBinding";
    binding["roleRef"]["kind"] = "Role";
    binding["metadata"]["namespace"] = "kube-system";
    objects.push_back({{"apiVersion", binding["apiVersion"]},
                       {"kind", "Role"},
                       {"metadata", binding["metadata"]},
                       {"rules", std::move(pods.own_namespace_rules)}});
    objects.push_back(std::move(binding));
  }
  objects.push_back(std::move(files));
  objects.push_back(deployment(pods.name, pods.replicas, std::move(pod_spec)));
  return objects;
}

Json access_rule(Json groups, Json resources, Json verbs) {
  return {{"apiGroups", std::move(groups)}, {"resources", std::move(resources)}, {"verbs", std::move(verbs)}};
}

void give_etcd_access(ControllerPods& pods, const EtcdCredentials& etcd) {
  const auto give = [&pods](const std::string& flag, const std::string& file, const std::string& content) {
    pods.command.push_back(flag + "=/etc/" + pods.name + "/" + file);
    pods.files[file] = content;
  };
  give("--etcd-cafile", "etcd-ca.crt", etcd.ca_pem);
  give("--etcd-certfile", "etcd-client.crt", etcd.client.certificate_pem);
  give("--etcd-keyfile", "etcd-client.key", etcd.client.key_pem);
}

void add_leader_election(std::vector<std::string>& command, const history::Timers& timers) {
  command.push_back("--leader-elect=true");
  command.push_back("--leader-elect-lease-duration=" + runtime::format_go_duration(timers.leader_lease_duration));
  command.push_back("--leader-elect-renew-deadline=" + runtime::format_go_duration(timers.leader_renew_deadline));
  command.push_back("--leader-elect-retry-period=" + runtime::format_go_duration(timers.leader_retry_period));
}

Json service_account(const std::string& name) {
  return {{"apiVersion", "v1"}, {"kind", "ServiceAccount"}, {"metadata", {{"name", name}, {"namespace", "kube-system"}}}};
}

Json service_account_binding(const std::string& name, const std::string& role) {
  return {{"apiVersion", std::string(rbac_group) + "/v1"},
          {"kind", "ClusterRoleBinding"},
          {"metadata", {{"name", "skidpad:" + name}}},
          {"roleRef", {{"apiGroup", rbac_group}, {"kind", "ClusterRole"}, {"name", role}}},
          {"subjects", Json::array({{{"kind", "ServiceAccount"}, {"name", name}, {"namespace", "kube-system"}}})}};
}

std::string in_cluster_kubeconfig(const ClusterPlan& plan) {
  const std::string server = "https://127.0.0.1:" + std::to_string(plan.balancer_port);
  const Json config = {
      {"apiVersion", "v1"},
      {"kind", "Config"},
      {"clusters", Json::array({{{"name", "default"}, {"cluster", {{"server", server}, {"certificate-authority", "ca.crt"}}}}})},
      {"users", Json::array({{{"name", "default"}, {"user", {{"tokenFile", "token"}}}}})},
      {"contexts", Json::array({{{"name", "default"}, {"context", {{"cluster", "default"}, {"user", "default"}}}}})},
      {"current-context", "default"}};
  return config.dump();
}

Json credentials_volume(Json source) {
  return {{"name", "config"},
          {"projected",
           {{"sources",
             Json::array(
                 {std::move(source),
                  {{"serviceAccountToken", {{"path", "token"}, {"expirationSeconds", 3607}}}},
                  {{"configMap", {{"name", "kube-root-ca.crt"}, {"items", Json::array({{{"key", "ca.crt"}, {"path", "ca.crt"}}})}}}}})}}}};
}

Json control_plane_pod(const ClusterPlan& plan, const std::string& app, std::size_t replicas, Json container) {
  Json pod = {
      {"priorityClassName", "system-cluster-critical"},
      {"tolerations", Json::array({{{"key", "node-role.kubernetes.io/control-plane"}, {"operator", "Exists"}, {"effect", "NoSchedule"}}})},
      {"nodeSelector", {{"node-role.kubernetes.io/control-plane", ""}}},
      {"containers", Json::array({std::move(container)})},
      {"automountServiceAccountToken", false}};
  if (replicas > 1 && replicas < plan.control_plane_nodes().size()) {
    // Required, not preferred: at startup the first node is briefly the only one, and would get all replicas.
    const Json term = {{"topologyKey", "kubernetes.io/hostname"}, {"labelSelector", {{"matchLabels", {{"app", app}}}}}};
    pod["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"] = Json::array({term});
  }
  return pod;
}

Json deployment(const std::string& app, std::size_t replicas, Json pod_spec) {
  const Json labels = {{"app", app}};
  return {{"apiVersion", "apps/v1"},
          {"kind", "Deployment"},
          {"metadata", {{"name", app}, {"namespace", "kube-system"}, {"labels", labels}}},
          {"spec",
           {{"replicas", replicas},
            {"selector", {{"matchLabels", labels}}},
            {"template", {{"metadata", {{"labels", labels}}}, {"spec", std::move(pod_spec)}}}}}};
}

}  // namespace skidpad::cluster
