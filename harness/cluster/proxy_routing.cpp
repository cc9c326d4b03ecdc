#include "harness/cluster/proxy_routing.hpp"

#include "harness/client/kubernetes/kubeconfig.hpp"

namespace skidpad::cluster {
namespace {

using runtime::list_at;
using runtime::text_at;

constexpr char proxy_ca_annotation[] = "skidpad.dev/proxy-ca", proxy_replaced_annotation[] = "skidpad.dev/proxy-replaced",
               proxy_kubeconfig_annotation[] = "skidpad.dev/proxy-kubeconfig";
constexpr char proxy_service_annotation[] = "skidpad.dev/proxy-service";
constexpr char proxy_volume[] = "skidpad-proxy", account_folder[] = "/var/run/secrets/kubernetes.io/serviceaccount";
constexpr char api_host_variable[] = "KUBERNETES_SERVICE_HOST", api_port_variable[] = "KUBERNETES_SERVICE_PORT";

Json projected_field(const std::string& file, const std::string& field) {
  return {{"downwardAPI", {{"items", Json::array({{{"path", file}, {"fieldRef", {{"apiVersion", "v1"}, {"fieldPath", field}}}}})}}}};
}

Json projected_annotation(const std::string& file, const std::string& name) {
  return projected_field(file, "metadata.annotations['" + name + "']");
}

/// As the ServiceAccount admission controller makes it, except for ca.crt.
Json account_volume() {
  const Json token = {{"serviceAccountToken", {{"path", "token"}, {"expirationSeconds", 3607}}}};
  return {{"name", proxy_volume},
          {"projected",
           {{"sources", Json::array({token, projected_annotation("ca.crt", proxy_ca_annotation),
                                     projected_field("namespace", "metadata.namespace")})}}}};
}

/// Replaces the list item whose `key` has this value with `item`, or appends `item`. A null `item` removes the match.
/// @return  the former item, or null
Json exchange_item(Json& owner, const char* list, const char* key, const std::string& value, Json item) {
  Json& items = owner[list];
  if (items.is_null()) items = Json::array();
  if (!items.is_array()) return nullptr;  // the API server will reject it
  const auto found = std::find_if(items.begin(), items.end(),
                                  [&](const Json& each) { return text_at(each, {key}) == value || text_at(each, {key}) == value + "/"; });
  Json former = found == items.end() ? Json() : *found;
  if (found != items.end() && item.is_null()) items.erase(found);
  else if (found != items.end()) *found = std::move(item);
  else if (!item.is_null()) items.push_back(std::move(item));
  if (items.empty()) owner.erase(list);
  return former;
}

/// @param items  the two variables and the mount. @return  what was there in their place
Json exchange_api_access(Json& container, const Json& items) {
  return {{"host", exchange_item(container, "env", "name", api_host_variable, runtime::find(items, {"host"}))},
          {"port", exchange_item(container, "env", "name", api_port_variable, runtime::find(items, {"port"}))},
          {"mount", exchange_item(container, "volumeMounts", "mountPath", account_folder, runtime::find(items, {"mount"}))}};
}

std::vector<Json*> init_containers_of(Json& pod) {
  std::vector<Json*> found;
  if (list_at(pod, {"spec", "initContainers"}).empty()) return found;
  for (Json& container : pod["spec"]["initContainers"]) {
    if (container.is_object()) found.push_back(&container);
  }
  return found;
}

bool has_pod_template(const Json& deployment) {
  const Json& pod = runtime::find(deployment, {"spec", "template"});
  const Json& containers = list_at(pod, {"spec", "containers"});
  const Json& annotations = runtime::find(pod, {"metadata", "annotations"});
  return runtime::find(pod, {"metadata"}).is_object() && (annotations.is_null() || annotations.is_object()) && !containers.empty() &&
         std::all_of(containers.begin(), containers.end(), std::mem_fn(&Json::is_object));
}

}  // namespace

std::vector<std::string> api_service_names() {
  return {"kubernetes", "kubernetes.default", "kubernetes.default.svc", "kubernetes.default.svc.cluster.local"};
}

std::string proxy_of(const Json& deployment) {
  return text_at(deployment, {"spec", "template", "metadata", "annotations", proxy_annotation});
}

void route_through_proxy(Json& deployment, const ProxyAccess& proxy, bool account_mounts_token) {
  if (!has_pod_template(deployment)) return;
  (void)remove_proxy_route(deployment);
  Json& pod = deployment["spec"]["template"];
  const Json& wish = runtime::find(pod, {"spec", "automountServiceAccountToken"});
  const bool gets_token = wish.is_boolean() ? wish.get<bool>() : account_mounts_token;
  const Json access = {{"host", {{"name", api_host_variable}, {"value", proxy.at.address}}},
                       {"port", {{"name", api_port_variable}, {"value", std::to_string(proxy.at.port)}}},
                       {"mount", {{"name", proxy_volume}, {"mountPath", account_folder}, {"readOnly", true}}}};
  Json replaced = Json::object();
  const auto route = [&](Json& container, bool sets_variables) {
    Json former = exchange_api_access(container, access);
    if (!sets_variables) {
      (void)exchange_api_access(container, {{"host", former["host"]}, {"port", former["port"]}, {"mount", access["mount"]}});
    }
    if (gets_token || !former["mount"].is_null()) replaced[text_at(container, {"name"})] = std::move(former);
    else (void)exchange_api_access(container, former);
  };
  for (Json& container : pod["spec"]["containers"]) route(container, true);
  // A host alias applies to the whole pod, so init containers must trust the proxy too. Sidecars are routed like ordinary containers.
  for (Json* const container : proxy.service_address.empty() ? std::vector<Json*>() : init_containers_of(pod)) {
    route(*container, text_at(*container, {"restartPolicy"}) == "Always");
  }
  (void)exchange_item(pod["spec"], "volumes", "name", proxy_volume, account_volume());
  pod["metadata"]["annotations"].update(
      {{proxy_annotation, to_text(proxy.at)}, {proxy_ca_annotation, proxy.ca_pem}, {proxy_replaced_annotation, replaced.dump()}});
  if (proxy.service_address.empty()) return;
  (void)exchange_item(pod["spec"], "hostAliases", "ip", proxy.service_address,
                      {{"ip", proxy.service_address}, {"hostnames", api_service_names()}});
  pod["metadata"]["annotations"][proxy_service_annotation] = proxy.service_address;
}

void route_addon_through_proxy(Json& deployment, const ProxyAccess& proxy) {
  route_through_proxy(deployment, proxy, true);
  Json& pod = deployment["spec"]["template"];
  pod["metadata"]["annotations"][proxy_kubeconfig_annotation] =
      client::write_kubeconfig({.servers = {"https://" + to_text(proxy.at)}, .ca_pem = proxy.ca_pem, .token_file = "token"});
  pod["spec"]["volumes"][0]["projected"]["sources"].push_back(projected_annotation("kubeconfig.conf.proxy", proxy_kubeconfig_annotation));
  const std::string file = "/etc/" + text_at(deployment, {"metadata", "name"}) + "/kubeconfig.conf";
  Json& container = pod["spec"]["containers"][0];
  std::replace(container["command"].begin(), container["command"].end(), Json("--kubeconfig=" + file),
               Json("--kubeconfig=" + file + ".proxy"));
  for (Json& variable : container["env"]) {
    if (text_at(variable, {"value"}) == file) variable["value"] = file + ".proxy";
  }
}

bool remove_proxy_route(Json& deployment) {
  if (proxy_of(deployment).empty() || !has_pod_template(deployment)) return false;
  Json& pod = deployment["spec"]["template"];
  Json& annotations = pod["metadata"]["annotations"];
  const auto replaced = runtime::parse_json(text_at(annotations, {proxy_replaced_annotation}));
  const auto restore = [&replaced](Json& container) {
    const std::string name = text_at(container, {"name"});
    if (replaced && replaced.value().contains(name)) (void)exchange_api_access(container, replaced.value()[name]);
  };
  for (Json& container : pod["spec"]["containers"]) restore(container);
  for (Json* const container : init_containers_of(pod)) restore(*container);
  (void)exchange_item(pod["spec"], "volumes", "name", proxy_volume, nullptr);
  if (annotations.contains(proxy_service_annotation)) {
    (void)exchange_item(pod["spec"], "hostAliases", "ip", text_at(annotations, {proxy_service_annotation}), nullptr);
  }
  for (const char* name : {proxy_annotation, proxy_ca_annotation, proxy_replaced_annotation, proxy_service_annotation}) {
    annotations.erase(name);
  }
  if (annotations.empty()) pod["metadata"].erase("annotations");
  return true;
}

}  // namespace skidpad::cluster
