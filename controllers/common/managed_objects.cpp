#include "controllers/common/managed_objects.hpp"

#include <set>

#include "harness/client/kubernetes/names.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::controllers {

using runtime::integer_at;
using runtime::text_at;

namespace {

constexpr char managed_digest[] = "skidpad.dev/manifest-digest";

const client::ResourceType* managed_type_of(const Json& object) {
  const auto types = managed_types();
  const auto found = std::ranges::find(types, text_at(object, {"kind"}), &client::ResourceType::kind);
  return found == types.end() ? nullptr : &*found;
}

std::string managed_manifest_problem(const Json& manifest, const std::string& namespace_name) {
  const client::ResourceType* const type = managed_type_of(manifest);
  if (type == nullptr) {
    std::string kinds;
    for (const client::ResourceType& known : managed_types()) kinds += (kinds.empty() ? "" : ", ") + known.kind;
    return "kind: cannot be managed; expected one of " + kinds;
  }
  if (text_at(manifest, {"apiVersion"}) != type->api_version()) return "apiVersion: does not fit the kind; expected " + type->api_version();
  if (!client::dns1123_subdomain_problems(client::name_of(manifest)).empty()) {
    return "metadata.name: is not a name; expected lower-case letters, digits, '-' and '.'";
  }
  if (const std::string& given = client::namespace_of(manifest); !given.empty() && given != namespace_name) {
    return "metadata.namespace: is out of reach; expected " + namespace_name;
  }
  for (const std::string key : {"labels", "annotations"}) {
    if (const Json& map = runtime::find(manifest, {"metadata", key}); !map.is_null() && !map.is_object()) {
      return "metadata." + key + ": is not a map; expected names with values";
    }
  }
  return "";
}

bool is_of_managed_set(const Json& object, const std::string& set) {
  return text_at(client::labels_of(object), {managed_label}) == set && client::controller_of(object).is_null();
}

bool has_managed_object_rolled_out(const Json& object) {
  const std::string kind = text_at(object, {"kind"});
  if (kind != "Deployment" && kind != "StatefulSet" && kind != "DaemonSet") return true;
  const auto count = [&object](const char* field) { return integer_at(object, {"status", field}); };
  if (count("observedGeneration") < integer_at(object, {"metadata", "generation"})) return false;
  const bool rolls = text_at(object, {"spec", "updateStrategy", "type"}) != "OnDelete";
  if (kind == "DaemonSet") {
    return count("numberReady") >= count("desiredNumberScheduled") &&
           (!rolls || count("updatedNumberScheduled") >= count("desiredNumberScheduled"));
  }
  const std::int64_t wanted = integer_at(object, {"spec", "replicas"}, 1);
  const std::int64_t kept = integer_at(object, {"spec", "updateStrategy", "rollingUpdate", "partition"});
  return count("replicas") == wanted && count("readyReplicas") == wanted && (!rolls || count("updatedReplicas") >= wanted - kept);
}

}  // namespace

std::span<const client::ResourceType> managed_types() {
  using namespace client::types;
  static const client::ResourceType checks{"skidpad.dev", "v1", "healthchecks", "HealthCheck", client::Scope::namespaced};
  static const client::ResourceType policies{"skidpad.dev", "v1", "scalepolicies", "ScalePolicy", client::Scope::namespaced};
  static const std::vector<client::ResourceType> all{
      checks, policies, deployments, daemon_sets, stateful_sets, pod_disruption_budgets, services, config_maps, service_accounts};
  return all;
}

Json managed_objects_rules() {
  Json rules = Json::array();
  for (const client::ResourceType& type : managed_types()) {
    rules.push_back({{"apiGroups", Json::array({type.group})},
                     {"resources", Json::array({type.plural})},
                     {"verbs", {"list", "create", "patch", "delete"}}});
  }
  return rules;
}

std::string managed_title(const Json& object) { return text_at(object, {"kind"}) + "/" + client::name_of(object); }

std::string managed_list_problem(const Json& list, const std::string& namespace_name) {
  if (!list.is_array()) return ": is not a list; expected a list of manifests";
  if (list.size() > managed_objects_max) return ": is too long; expected at most " + std::to_string(managed_objects_max) + " manifests";
  std::set<std::string> titles;
  for (std::size_t i = 0; i < list.size(); ++i) {
    std::string problem = managed_manifest_problem(list[i], namespace_name);
    if (problem.empty() && !titles.insert(managed_title(list[i])).second) {
      problem = "metadata.name: repeats " + managed_title(list[i]) + "; expected each object once";
    }
    if (!problem.empty()) return "[" + std::to_string(i) + "]." + problem;
  }
  return "";
}

ManagedDifference managed_difference(const std::string& set, const Json& list, const std::vector<Json>& live) {
  std::map<std::string, const Json*> unlisted;
  for (const Json& object : live) unlisted[managed_title(object)] = &object;
  ManagedDifference difference;
  for (Json manifest : list) {
    const std::string title = managed_title(manifest), digest = runtime::to_hex(runtime::sha256(manifest.dump()));
    const auto found = unlisted.extract(title);
    const Json* const object = found ? found.mapped() : nullptr;
    if (object != nullptr && !is_of_managed_set(*object, set)) {
      difference.foreign.push_back(title);
    } else if (object == nullptr || client::annotation(*object, managed_digest) != digest) {
      manifest["metadata"]["labels"][managed_label] = set;
      manifest["metadata"]["annotations"][managed_digest] = digest;
      // Require this resourceVersion, because the object's label may be removed meanwhile.
      if (object != nullptr) manifest["metadata"]["resourceVersion"] = client::resource_version_of(*object);
      difference.outdated.push_back(std::move(manifest));
    } else if (client::is_deleting(*object) || !has_managed_object_rolled_out(*object)) {
      difference.unready.push_back(title);
    }
  }
  for (const Json& object : live) {
    if (unlisted.contains(managed_title(object)) && is_of_managed_set(object, set) && !client::is_deleting(object)) {
      difference.surplus.push_back(object);
    }
  }
  return difference;
}

runtime::Task<runtime::Result<ManagedDifference>> ManagedObjects::compare(Json list) {
  client::ListOptions here;
  here.namespace_name = namespace_;
  std::vector<Json> live;
  for (const client::ResourceType& type : managed_types()) {
    auto listed = co_await client_.list_all(type, here);
    if (!listed && listed.error().code == runtime::ErrorCode::not_found) continue;  // the cluster lacks this CRD
    if (!listed) co_return listed.error();
    for (const client::ObjectPointer& object : listed.value().items) live.emplace_back(*object)["kind"] = type.kind;
  }
  co_return managed_difference(set_, list, live);
}

runtime::Task<runtime::Result<void>> ManagedObjects::apply(std::vector<Json> manifests) {
  client::WriteOptions options;
  options.field_manager = "skidpad-" + set_;
  options.force = true;
  for (const Json& manifest : manifests) {
    auto applied = co_await client_.patch(*managed_type_of(manifest), namespace_, client::name_of(manifest), client::PatchType::apply,
                                          manifest, "", options);
    if (!applied) co_return runtime::wrap(applied.error(), "applying " + managed_title(manifest));
  }
  co_return runtime::success();
}

runtime::Task<runtime::Result<void>> ManagedObjects::prune(std::vector<Json> objects) {
  for (const Json& object : objects) {
    client::DeleteOptions as_seen;
    as_seen.uid = client::uid_of(object);
    as_seen.resource_version = client::resource_version_of(object);
    as_seen.propagation = client::Propagation::background;
    auto removed = co_await client_.remove(*managed_type_of(object), namespace_, client::name_of(object), as_seen);
    if (!removed && removed.error().code != runtime::ErrorCode::not_found) {
      co_return runtime::wrap(removed.error(), "pruning " + managed_title(object));
    }
  }
  co_return runtime::success();
}

}  // namespace skidpad::controllers
