#include "harness/cluster/installed_controllers.hpp"

#include <algorithm>

#include "harness/client/kubernetes/pod_trouble.hpp"
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/cluster/portable_objects.hpp"

namespace skidpad::cluster {
namespace {

using client::KubernetesClient;
using runtime::Error;
using runtime::ErrorCode;
using runtime::list_at;
using runtime::Result;
using runtime::Task;
using runtime::text_at;

/// {"workloads": [PATH...], "others": [PATH...], "states": [PATH...], "groups": [API GROUP...]}
/// Other users may be able to write this annotation. So uninstalling removes only objects that carry the run's mark, or that a bundled
/// controller is known to create.
constexpr char installed_annotation[] = "skidpad.dev/installed";
constexpr char definitions_path[] = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
constexpr runtime::Duration controllers_ready_max = std::chrono::minutes(3);

bool has_pods(const Json& object) { return runtime::find(object, {"spec", "template"}).is_object(); }

std::string collection_path(const Json& object) {
  const std::string version = text_at(object, {"apiVersion"}), space = client::namespace_of(object);
  std::string plural = text_at(object, {"kind"}) + "s";
  std::ranges::transform(plural, plural.begin(), [](unsigned char letter) { return static_cast<char>(std::tolower(letter)); });
  return (version == "v1" ? "/api/" : "/apis/") + version + (space.empty() ? "" : "/namespaces/" + space) + "/" + plural;
}

std::string path_in_api(const Json& object) { return collection_path(object) + "/" + client::name_of(object); }

Task<Result<bool>> is_in_api(KubernetesClient& api, std::string path) {
  const auto found = co_await api.raw("GET", path);
  if (!found && found.error().code != ErrorCode::not_found) co_return found.error();
  co_return found.has_value();
}

Task<Result<void>> remove_path(KubernetesClient& api, std::string path) {
  const auto removed = co_await api.raw("DELETE", path);
  if (!removed && removed.error().code != ErrorCode::not_found) co_return removed.error();
  co_return runtime::success();
}

Task<Result<void>> remove_if_marked(KubernetesClient& api, std::string path, std::string run_namespace) {
  const auto text = co_await api.raw("GET", path);
  if (!text && text.error().code == ErrorCode::not_found) co_return runtime::success();
  if (!text) co_return text.error();
  CO_TRY(const Json object, runtime::parse_json(text.value()));
  if (client::annotation(object, run_label) != run_namespace) co_return runtime::success();
  co_return co_await remove_path(api, path);
}

std::vector<std::string> state_paths(const Addon& addon) {
  const std::string name(addon.program);
  return {"/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/" + name,
          "/api/v1/namespaces/kube-system/configmaps/" + name + "-state"};
}

Task<Result<client::ObjectList>> pods_of_app(KubernetesClient& api, const std::string& app) {
  client::ListOptions options;
  options.namespace_name = "kube-system";
  options.label_selector = "app=" + app;
  return api.list(client::types::pods, std::move(options));
}

/// What the objects and their controllers will add to the cluster.
Task<Result<Json>> additions_of(KubernetesClient& api, const std::vector<Json>& objects) {
  Json additions = Json::object();
  for (const Json& object : objects) {
    const std::string name = client::name_of(object);
    CO_TRY(const bool is_there, co_await is_in_api(api, path_in_api(object)));
    if (is_there) {
      co_return Error(ErrorCode::already_exists, "the cluster already has the " + text_at(object, {"kind"}) + " " + name +
                                                     ", but not its controller; remove it, or install the controller yourself");
    }
    additions[has_pods(object) ? "workloads" : "others"].push_back(path_in_api(object));
    const Addon* addon = has_pods(object) ? find_addon(name) : nullptr;
    if (addon == nullptr) continue;
    for (const std::string& path : state_paths(*addon)) {
      CO_TRY(const bool has_state, co_await is_in_api(api, path));
      if (!has_state) additions["states"].push_back(path);
    }
    if (addon->api_group.empty()) continue;
    CO_TRY(const bool is_served, co_await is_in_api(api, "/apis/" + std::string(addon->api_group)));
    if (!is_served) additions["groups"].push_back(addon->api_group);
  }
  co_return additions;
}

/// "" if all its pods are Ready.
Task<std::string> trouble_of_workload(KubernetesClient& api, const Json& workload) {
  const auto pods = co_await pods_of_app(api, client::name_of(workload));
  if (!pods) co_return pods.error().message;
  for (const auto& pod : pods.value().items) {
    if (!client::is_pod_ready(*pod)) co_return "pod " + client::name_of(*pod) + " is not Ready: " + client::pod_trouble(*pod);
  }
  const std::int64_t wanted = std::max<std::int64_t>(runtime::integer_at(workload, {"spec", "replicas"}), 1);
  co_return std::ssize(pods.value().items) >= wanted ? "" : "its pods were not created";
}

/// A controller numbers its Events from its saved state. Once that state is deleted, the next installation would take the old Events for
/// its own, and would not report the same things again.
Task<Result<void>> remove_events(KubernetesClient& api, std::string controller, std::string since) {
  client::ListOptions options;
  options.namespace_name = "default";
  CO_TRY(const client::ObjectList events, co_await api.list_all(client::types::events, std::move(options)));
  for (const auto& event : events.items) {
    if (text_at(*event, {"source", "component"}) != controller || text_at(*event, {"metadata", "creationTimestamp"}) < since) continue;
    CO_TRY(co_await remove_path(api, client::types::events.path("default", client::name_of(*event))));
  }
  co_return runtime::success();
}

/// The run's own custom resources have been deleted by now, so any that remain belong to somebody else.
Task<Result<bool>> has_objects(KubernetesClient& api, const Json& definition) {
  const Json& spec = runtime::find(definition, {"spec"});
  const std::string path = "/apis/" + text_at(spec, {"group"}) + "/" + text_at(list_at(spec, {"versions"}).at(0), {"name"}) + "/" +
                           text_at(spec, {"names", "plural"});
  CO_TRY(const std::string text, co_await api.raw("GET", path));
  CO_TRY(const Json objects, runtime::parse_json(text));
  const Json& items = list_at(objects, {"items"});
  co_return !std::all_of(items.begin(), items.end(), [](const Json& object) { return client::is_deleting(object); });
}

Task<Result<void>> remove_definitions(KubernetesClient& api, std::string_view group) {
  CO_TRY(const std::string text, co_await api.raw("GET", definitions_path));
  CO_TRY(const Json definitions, runtime::parse_json(text));
  Result<void> gone = runtime::success();
  for (const Json& definition : list_at(definitions, {"items"})) {
    if (text_at(definition, {"spec", "group"}) != group) continue;
    if (!client::is_deleting(definition)) {
      CO_TRY(const bool is_used, co_await has_objects(api, definition));
      if (is_used) continue;
      CO_TRY(co_await remove_path(api, definitions_path + ("/" + client::name_of(definition))));
    }
    gone = Error(ErrorCode::conflict, "the CustomResourceDefinition " + client::name_of(definition) + " is still there");
  }
  co_return gone;
}

}  // namespace

std::string why_not_installed(const Addon& addon, const ExistingCluster& cluster) {
  if (addon.objects == nullptr || addon.main == nullptr || addon.needs == AddonNeed::assembled_cluster) {
    return "it runs only on the drivers sim and process";
  }
  if (addon.duty == Duty::upgrades_cluster && !cluster.is_disposable) {
    return "skidpad cannot undo an upgrade, so it installs this one only in a new kind cluster";
  }
  if (addon.needs == AddonNeed::new_machines && !cluster.makes_machines) {
    return "it changes machines, which needs a new kind cluster or `machines` in the inventory";
  }
  if (!cluster.installs_controllers()) return "skidpad installs it if the inventory has a `controller_image`";
  if (addon.needs != AddonNeed::api && cluster.spec.provider_token.empty()) return "it needs access to the nodes";
  return "";
}

std::vector<Json> objects_to_install(const ExistingCluster& cluster, const ClusterSpec& wanted) {
  const Json worker = to_json(cluster.assets.worker_template);
  EtcdCredentials etcd;
  etcd.ca_pem = cluster.assets.etcd_ca_pem;
  etcd.client.certificate_pem = cluster.assets.etcd_client_certificate_pem;
  etcd.client.key_pem = cluster.assets.etcd_client_key_pem;
  std::vector<Json> objects;
  for (const Addon* addon : addons()) {
    const auto settings = wanted.controllers.find(addon->key());
    if (settings == wanted.controllers.end() || cluster.spec.controllers.contains(addon->key()) ||
        !why_not_installed(*addon, cluster).empty()) {
      continue;
    }
    if (addon->duty == Duty::upgrades_cluster) std::ranges::move(release_objects(wanted), std::back_inserter(objects));
    std::ranges::move(
        portable_objects(*addon, AddonSite{wanted, cluster.assets.plan, settings->second, worker, etcd}, cluster.controller_image),
        std::back_inserter(objects));
  }
  return objects;
}

Task<Result<void>> install_controllers(KubernetesClient& api, std::string run_namespace, std::vector<Json> objects) {
  if (objects.empty()) co_return runtime::success();
  CO_TRY(const Json additions, co_await additions_of(api, objects));
  Json note;
  note["metadata"]["annotations"][installed_annotation] = additions.dump();
  CO_TRY(co_await api.patch(client::types::namespaces, "", run_namespace, client::PatchType::merge, std::move(note)));
  for (Json& object : objects) {
    object["metadata"]["annotations"][run_label] = run_namespace;
    if (has_pods(object)) object["spec"]["template"]["metadata"]["annotations"][run_label] = run_namespace;
    CO_TRY(co_await api.raw("POST", collection_path(object), object.dump()));
  }
  const runtime::Instant due = api.runtime().now() + controllers_ready_max;
  for (const Json& object : objects) {
    while (has_pods(object)) {
      const std::string trouble = co_await trouble_of_workload(api, object);
      if (trouble.empty()) break;
      if (api.runtime().now() >= due) co_return Error(ErrorCode::timeout, client::name_of(object) + ": " + trouble);
      co_await api.runtime().sleep_for(std::chrono::milliseconds(500));
    }
  }
  co_return runtime::success();
}

Task<Result<void>> uninstall_controllers(KubernetesClient& api, Json run_namespace) {
  const auto noted = runtime::parse_json(client::annotation(run_namespace, installed_annotation));
  if (!noted) co_return runtime::success();
  // A controller that still ran would write its state again.
  for (const Json& each : list_at(noted.value(), {"workloads"})) {
    const std::string path = text_at(each, {}), app = path.substr(path.rfind('/') + 1);
    CO_TRY(co_await remove_if_marked(api, path, client::name_of(run_namespace)));
    CO_TRY(const client::ObjectList pods, co_await pods_of_app(api, app));
    if (!pods.items.empty()) co_return Error(ErrorCode::conflict, "the pods of " + app + " are still there");
  }
  for (const Json& each : list_at(noted.value(), {"others"})) {
    const std::string path = text_at(each, {});
    CO_TRY(co_await remove_if_marked(api, path, client::name_of(run_namespace)));
  }
  const auto is_noted = [&noted](const char* key, std::string_view text) {
    const Json& list = list_at(noted.value(), {key});
    return std::find(list.begin(), list.end(), Json(text)) != list.end();
  };
  for (const Addon* addon : addons()) {
    for (const std::string& path : state_paths(*addon)) {
      if (!is_noted("states", path)) continue;
      CO_TRY(co_await remove_path(api, path));
    }
    if (is_noted("states", state_paths(*addon).back())) {
      const std::string since = text_at(run_namespace, {"metadata", "creationTimestamp"});
      CO_TRY(co_await remove_events(api, std::string(addon->program), since));
    }
    if (!is_noted("groups", addon->api_group)) continue;
    CO_TRY(co_await remove_definitions(api, addon->api_group));
  }
  co_return runtime::success();
}

}  // namespace skidpad::cluster
