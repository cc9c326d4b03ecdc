#include "fakes/kube_apiserver/server/system_objects.hpp"

#include "fakes/kube_apiserver/access/bootstrap_policy.hpp"
#include "fakes/kube_apiserver/api/defaults.hpp"
#include "fakes/kube_apiserver/server/api_services.hpp"
#include "fakes/kube_apiserver/server/field_owners.hpp"
#include "fakes/kube_apiserver/server/flow_control.hpp"
#include "harness/client/kubernetes/service_range.hpp"
#include "harness/runtime/release.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::text_at;
using namespace std::chrono_literals;

constexpr runtime::Duration bootstrap_wait_max = 1s;

constexpr const char* flow_control_manager = "api-priority-and-fairness-config-producer-v1";
constexpr const char* const system_namespaces[] = {"kube-system", "kube-public", "kube-node-lease", "default"};

Json named_object(const char* api_version, const char* kind, const char* name) {
  return {{"apiVersion", api_version}, {"kind", kind}, {"metadata", {{"name", name}}}};
}

Json kubernetes_service(const ServerOptions& options) {
  Json service = named_object("v1", "Service", "kubernetes");
  service["metadata"]["namespace"] = "default";
  service["metadata"]["labels"] = {{"component", "apiserver"}, {"provider", "kubernetes"}};
  service["spec"] = {
      {"clusterIP", client::first_service_address(options.service_range)},
      {"ports", Json::array({{{"name", "https"}, {"port", 443}, {"protocol", "TCP"}, {"targetPort", options.secure_port}}})}};
  return service;
}

/// The ConfigMap that tells other components which clients to trust.
Json authentication_facts(const ServerOptions& options) {
  Json facts = named_object("v1", "ConfigMap", "extension-apiserver-authentication");
  facts["metadata"]["namespace"] = "kube-system";
  facts["data"] = options.authentication_facts;
  return facts;
}

/// Whether the server reverts changes to the object's spec.
bool keeps_its_spec(const Json& object) {
  const std::string name = text_at(object, {"metadata", "name"});
  const bool mandatory = name == "catch-all" || (name == "exempt" && text_at(object, {"kind"}) == "FlowSchema");
  return mandatory || text_at(object, {"metadata", "annotations", "apf.kubernetes.io/autoupdate-spec"}) == "true";
}

}  // namespace

Task<bool> SystemObjects::ensure(Json object) {
  const Resource* resource = find_built_in_kind(text_at(object, {"apiVersion"}), text_at(object, {"kind"}));
  ASSERT(resource != nullptr);
  const std::string where = text_at(object, {"metadata", "namespace"});
  const std::string name = text_at(object, {"metadata", "name"});
  if (context_.store.cached(resource->storage_key(where, name))) co_return false;
  runtime::HttpRequest http;
  http.method = "POST";
  http.headers.add("User-Agent", "kube-apiserver/" + runtime::release_of(context_.runtime));
  Request request(http);
  request.resource = resource;
  request.user.name = "system:apiserver";
  request.user.groups = {"system:masters"};
  request.jointly = true;
  request.info.verb = "create";
  request.info.object_namespace = where;
  request.info.name = name;
  if (resource->group == "flowcontrol.apiserver.k8s.io") request.query.emplace_back("fieldManager", flow_control_manager);
  canonicalise(object, *resource->type, nullptr);
  apply_defaults(object, *resource);
  bool made = true;
  try {
    (void)co_await writer_.create(request, std::move(object));
  } catch (const ApiError& error) {
    if (error.code != 409) throw;
    made = false;
  }
  co_return made;
}

Task<void> SystemObjects::ensure_beside_others(Json object) { (void)co_await ensure(std::move(object)); }

/// Servers of one cluster that start together would all write the same hundred objects. So only the server that created the first namespace
/// writes them. The others wait, and take over if the last object does not appear in time.
Task<void> SystemObjects::wait_for_another() {
  const std::string last = find_built_in_kind("v1", "Service")->storage_key("default", "kubernetes");
  const runtime::Instant due = context_.runtime.now() + bootstrap_wait_max;
  while (!context_.store.cached(last) && context_.runtime.now() < due) co_await context_.runtime.sleep_for(10ms);
}

Task<void> SystemObjects::make_all() {
  const bool first = co_await ensure(named_object("v1", "Namespace", "kube-system"));
  if (!first) co_await wait_for_another();
  for (const char* name : system_namespaces) (void)co_await ensure(named_object("v1", "Namespace", name));
  std::vector<Json> objects;
  Json critical = named_object("scheduling.k8s.io/v1", "PriorityClass", "system-node-critical");
  critical["value"] = 2000001000;
  critical["description"] = "Used for system critical pods that must not be moved from their current node.";
  objects.push_back(std::move(critical));
  Json cluster = named_object("scheduling.k8s.io/v1", "PriorityClass", "system-cluster-critical");
  cluster["value"] = 2000000000;
  cluster["description"] = "Used for system critical pods that must run in the cluster, but can be moved to another node if necessary.";
  objects.push_back(std::move(cluster));
  for (Json& object : bootstrap_policy()) objects.push_back(std::move(object));
  for (Json& object : bootstrap_flow_control()) objects.push_back(std::move(object));
  for (Json& object : built_in_api_services()) objects.push_back(std::move(object));
  if (!context_.options.authentication_facts.empty()) objects.push_back(authentication_facts(context_.options));
  Json tracking = named_object("v1", "ConfigMap", "kube-apiserver-legacy-service-account-token-tracking");
  tracking["metadata"]["namespace"] = "kube-system";
  tracking["data"]["since"] = context_.now_text().substr(0, 10);  // the controller that cleans up unused tokens waits a year from this date
  objects.push_back(std::move(tracking));
  {
    // Writes that are pending together go to etcd in one transaction.
    runtime::TaskGroup writers(co_await runtime::CurrentStop());
    for (Json& object : objects) writers.spawn("bootstrap", ensure_beside_others(std::move(object)));
    co_await writers.join();
  }
  (void)co_await ensure(kubernetes_service(context_.options));
}

/// Restores the object with the spec that it should have.
Task<void> SystemObjects::restore(Json object) {
  const Resource& resource = *find_built_in_kind(text_at(object, {"apiVersion"}), text_at(object, {"kind"}));
  const ObjectPtr found = context_.store.cached(resource.storage_key("", text_at(object, {"metadata", "name"})));
  if (!found) {
    (void)co_await ensure(std::move(object));
    co_return;
  }
  canonicalise(object, *resource.type, nullptr);
  apply_defaults(object, resource);
  if (runtime::find(found->value(), {"spec"}) == object["spec"] || !keeps_its_spec(found->value())) co_return;
  Mutation reset = [&](const ObjectPtr& present) {
    Json next = present ? present->value() : Json();
    if (!present) return Change(std::move(next));
    next["spec"] = object["spec"];
    next["metadata"]["generation"] = runtime::integer_at(next, {"metadata", "generation"}) + 1;
    track_fields(next, present->value(), flow_control_manager, "", context_.now_text(), resource);
    return Change(std::move(next));
  };
  WriteExtras extras;
  (void)co_await context_.store.update(found->key(), std::move(reset), std::move(extras));
}

Task<void> SystemObjects::keep() {
  for (int round = 1;; ++round) {
    co_await context_.runtime.sleep_for(10s);
    std::string failure;
    try {
      (void)co_await ensure(kubernetes_service(context_.options));
      if (!context_.options.authentication_facts.empty()) (void)co_await ensure(authentication_facts(context_.options));
      if (round % 6 != 0) continue;
      for (const char* name : system_namespaces) (void)co_await ensure(named_object("v1", "Namespace", name));
      for (Json& object : bootstrap_flow_control()) co_await restore(std::move(object));
    } catch (const ApiError& error) {
      failure = error.message;
    }
    if (!failure.empty()) context_.runtime.log().warning("system_objects_not_kept", {{"error", failure}});
  }
}

}  // namespace skidpad::fakes::kube_apiserver
