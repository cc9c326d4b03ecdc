#include "harness/catalog/blueprint_objects.hpp"

#include <algorithm>

#include "harness/runtime/sha256.hpp"

namespace skidpad::catalog {
namespace {

Json object_of_service(const char* api_version, const char* kind, const PlannedService& service, Json spec) {
  const Json labels = {{service_label, object_name(service)}, {"skidpad.dev/managed", "template"}};
  return {{"apiVersion", api_version},
          {"kind", kind},
          {"metadata", {{"name", object_name(service)}, {"namespace", services_namespace}, {"labels", labels}}},
          {"spec", std::move(spec)}};
}

/// Selects a plane's Nodes. The result works as a label selector and as a node selector term.
Json nodes_of_plane(Plane plane) {
  if (plane == Plane::any) return Json::object();
  const Json expression = {{"key", role_label_of(plane)}, {"operator", plane == Plane::not_compute ? "DoesNotExist" : "Exists"}};
  return {{"matchExpressions", Json::array({expression})}};
}

Json pod_spec_of_service(const PlannedService& service) {
  Json container = {
      {"name", "main"}, {"image", (service.is_stand_in ? stand_in_prefix : "") + service.image}, {"imagePullPolicy", "IfNotPresent"}};
  if (!service.entrypoint.empty()) container["command"] = service.entrypoint;
  if (!service.command.empty()) container["args"] = service.command;
  if (!service.environment.contains("POD_IP")) {
    container["env"].push_back({{"name", "POD_IP"}, {"valueFrom", {{"fieldRef", {{"fieldPath", "status.podIP"}}}}}});
  }
  for (const auto& [name, value] : service.environment) container["env"].push_back({{"name", name}, {"value", value}});
  Json pod = {{"containers", Json::array({container})}, {"automountServiceAccountToken", false}};
  for (const Plane plane : {Plane::etcd, Plane::orchestration}) {
    pod["tolerations"].push_back({{"key", role_label_of(plane)}, {"operator", "Exists"}, {"effect", "NoSchedule"}});
  }
  if (service.plane != Plane::any) {
    pod["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]["nodeSelectorTerms"] =
        Json::array({nodes_of_plane(service.plane)});
  }
  return pod;
}

bool has_scale_policy_object(const PlannedService& service) {
  return service.component.empty() && service.scale_policy && !service.is_global && service.scale > 0;
}

Json workload_of_service(const PlannedService& service) {
  Json spec = {{"selector", {{"matchLabels", pod_labels_of(service)}}},
               {"template", {{"metadata", {{"labels", pod_labels_of(service)}}}, {"spec", pod_spec_of_service(service)}}}};
  const std::string digest = runtime::to_hex(runtime::sha256(spec["template"].dump(-1, ' ', false, Json::error_handler_t::replace)));
  spec["template"]["metadata"]["annotations"][service_digest_annotation] = digest.substr(0, 16);
  if (!service.is_global && !has_scale_policy_object(service)) spec["replicas"] = service.scale;
  return object_of_service("apps/v1", service.is_global ? "DaemonSet" : "Deployment", service, std::move(spec));
}

Json scale_policy_of_service(const PlannedService& service) {
  const auto within_scale = [&service](std::optional<std::int64_t> count) {
    return std::clamp<std::int64_t>(count.value_or(1), 1, service.scale);
  };
  Json spec = {{"min", within_scale(service.scale_policy->least)},
               {"max", service.scale},
               {"increment", within_scale(service.scale_policy->increment)}};
  spec["target"] = {{"kind", "Deployment"}, {"name", object_name(service)}};
  return object_of_service("skidpad.dev/v1", "ScalePolicy", service, std::move(spec));
}

Json health_check_of_service(const PlannedService& service) {
  const HealthCheck& check = *service.running_check;
  Json spec = {{"retainIP", service.retains_ip}, {"strategy", "recreate"}};
  const auto put = [&spec](const char* key, std::optional<std::int64_t> number) {
    if (number) spec[key] = *number;
  };
  put("port", check.port), put("interval", check.interval), put("responseTimeout", check.response_timeout), put("quorum", check.quorum);
  put("healthyThreshold", check.healthy_threshold), put("unhealthyThreshold", check.unhealthy_threshold);
  put("initializingTimeout", check.initializing_timeout), put("reinitializingTimeout", check.reinitializing_timeout);
  if (!check.request_line.empty()) spec["requestLine"] = check.request_line;
  if (check.strategy) spec["strategy"] = to_yaml(check).find_value("strategy")->text;
  if (service.component == "kubelet") {
    spec.update({{"hostService", "kubelet"}, {"loopback", true}, {"selector", nodes_of_plane(service.plane)}});
  } else {
    spec["selector"]["matchLabels"] = pod_labels_of(service);
  }
  Json object = object_of_service("skidpad.dev/v1", "HealthCheck", service, std::move(spec));
  if (service.health_check) {
    object["metadata"]["annotations"]["skidpad.dev/template-port"] = std::to_string(service.health_check->port.value_or(0));
  }
  return object;
}

}  // namespace

std::string object_name(const PlannedService& service) {
  constexpr std::size_t length_max = 40;
  std::string name = service.name.substr(0, length_max);
  for (char& sign : name) sign = std::isalnum(static_cast<unsigned char>(sign)) != 0 ? static_cast<char>(std::tolower(sign)) : '-';
  name.erase(0, name.find_first_not_of('-'));
  if (name != service.name || name.empty() || name.ends_with('-')) {
    name += (name.empty() ? "" : "-") + runtime::to_hex(runtime::sha256(service.name)).substr(0, 6);
  }
  return service.component.empty() ? "template-" + name : name;
}

Json pod_labels_of(const PlannedService& service) {
  if (service.component.empty()) return {{service_label, object_name(service)}};
  return {{service.component == "kube-proxy" ? "k8s-app" : "component", service.component}};
}

std::string role_label_of(Plane plane) {
  if (plane == Plane::etcd) return "node-role.kubernetes.io/etcd";
  return plane == Plane::orchestration ? "node-role.kubernetes.io/control-plane" : "node-role.kubernetes.io/worker";
}

std::vector<Json> objects_of(const PlannedService& service) {
  std::vector<Json> objects;
  if (service.component.empty()) objects.push_back(workload_of_service(service));
  if (service.running_check) objects.push_back(health_check_of_service(service));
  if (has_scale_policy_object(service)) objects.push_back(scale_policy_of_service(service));
  return objects;
}

std::vector<Json> objects_of(const Blueprint& blueprint) {
  std::vector<Json> objects;
  for (const PlannedService& service : blueprint.services) std::ranges::move(objects_of(service), std::back_inserter(objects));
  return objects;
}

}  // namespace skidpad::catalog
