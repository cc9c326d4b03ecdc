#include "harness/suites/catalog/rollout/snapshot.hpp"

#include <algorithm>

#include "harness/catalog/blueprint_objects.hpp"
#include "harness/client/kubernetes/emulated_version.hpp"
#include "harness/client/machines/template_flags.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::suites::catalog {
namespace {

using client::machines::flags_in;
using runtime::text_at;
using skidpad::catalog::PlannedService;

constexpr const char* rolled_components[] = {"etcd",           "kube-apiserver", "kube-controller-manager",
                                             "kube-scheduler", "kubelet",        "kube-proxy"};

std::string key_of_service(const PlannedService& service) { return service.component.empty() ? object_name(service) : service.component; }
bool is_component_key(const std::string& key) { return std::ranges::count(rolled_components, key) > 0; }

const PlannedService* service_by_key(const Blueprint& blueprint, const std::string& key, bool on_worker = true) {
  if (is_component_key(key)) return blueprint.find(key, on_worker);
  const auto found = std::ranges::find(blueprint.services, key, key_of_service);
  return found == blueprint.services.end() ? nullptr : &*found;
}

const Json& object_in(const Snapshot& snapshot, const std::string& kind, const std::string& name) {
  static const Json none;
  for (const client::ObjectPointer& object : snapshot.objects.at(kind)) {
    if (client::name_of(*object) == name) return *object;
  }
  return none;
}

/// A pod or a kubelet.
struct Running {
  std::string name, uid, node, image;
  std::vector<std::string> command;
  std::string flag_note;
  Json identity;
  bool is_ready = false, is_on_worker = true;
};

std::vector<Running> running_kubelets(const Snapshot& snapshot) {
  std::vector<Running> all;
  for (auto [name, unit] : snapshot.kubelets) {
    const Json& node = object_in(snapshot, "Node", name);
    if (node.is_null()) continue;
    const bool is_worker = client::labels_of(node).contains(role_label_of(skidpad::catalog::Plane::compute));
    const Json flags = template_flags_of(unit);
    all.push_back({name, "", name, "kubelet:" + text_at(node, {"status", "nodeInfo", "kubeletVersion"}), unit.argv,
                   unit.env[client::machines::template_flags_variable], flags, client::is_node_ready(node), is_worker});
  }
  return all;
}

std::vector<Running> running_in(const Snapshot& snapshot, const std::string& key) {
  if (key == "kubelet") return running_kubelets(snapshot);
  const bool is_component = is_component_key(key);
  const char* const component_label = key == "kube-proxy" ? "k8s-app" : "component";
  std::vector<Running> all;
  for (const client::ObjectPointer& pod : snapshot.objects.at("Pod")) {
    if (text_at(client::labels_of(*pod), {is_component ? component_label : skidpad::catalog::service_label}) != key ||
        !client::is_pod_active(*pod)) {
      continue;
    }
    const Json& container = pod->at("spec").at("containers").at(0);
    const Json identity =
        Json::array({client::machines::template_flags_of(*pod), client::annotation(*pod, client::emulated_version_annotation),
                     client::annotation(*pod, skidpad::catalog::service_digest_annotation)});
    all.push_back({client::name_of(*pod), client::uid_of(*pod), text_at(*pod, {"spec", "nodeName"}), text_at(container, {"image"}),
                   flags_in(runtime::find(container, {is_component ? "command" : "args"})),
                   client::annotation(*pod, client::machines::template_flags_annotation), identity, client::is_pod_ready(*pod)});
  }
  return all;
}

bool says_healthy(const Json& check, const Running& one) {
  const auto is_it = [&one](const Json& member) {
    return text_at(member, {"name"}) == one.name && (one.uid.empty() || text_at(member, {"uid"}) == one.uid) &&
           text_at(member, {"state"}) == "healthy";
  };
  const Json& members = runtime::list_at(check, {"status", "members"});
  return std::any_of(members.begin(), members.end(), is_it);
}

/// The path of the first field of `wanted` that differs in the object; "" if all match. Extra fields are ignored, because the API server
/// adds defaults.
std::string first_difference(const Json& wanted, const Json& object, const std::string& path) {
  if (!wanted.is_structured() || wanted.type() != object.type() || (wanted.is_array() && wanted.size() != object.size())) {
    return wanted == object || (wanted == "" && object.is_null()) ? "" : path;
  }
  std::size_t index = 0;
  for (const auto& [key, value] : wanted.items()) {
    if (std::string found = first_difference(value, wanted.is_array() ? object[index++] : runtime::find(object, {key}), path + "." + key);
        !found.empty()) {
      return found;
    }
  }
  return "";
}

void compare_objects(const Snapshot& snapshot, const Blueprint& goal, const Blueprint& other, std::vector<std::string>& differences) {
  std::set<std::string> titles;
  for (const Blueprint* version : {&goal, &other}) {
    for (const Json& manifest : objects_of(*version)) {
      const std::string kind = text_at(manifest, {"kind"}), title = kind + "/" + client::name_of(manifest);
      const Json& object = object_in(snapshot, kind, client::name_of(manifest));
      if (!titles.insert(title).second) continue;
      const std::string field = first_difference(manifest.at("spec"), runtime::find(object, {"spec"}), "spec");
      if (version == &other && !object.is_null()) differences.push_back(title + " of " + other.version + " is left");
      if (version == &goal && !field.empty()) differences.push_back(title + (object.is_null() ? " is missing" : " differs in " + field));
    }
  }
  for (const std::string kind : {"Deployment", "DaemonSet"}) {
    for (const client::ObjectPointer& workload : snapshot.objects.at(kind)) {
      const std::string title = kind + "/" + client::name_of(*workload);
      const bool is_held = text_at(*workload, {"spec", "updateStrategy", "type"}) == "OnDelete" ||
                           runtime::integer_at(*workload, {"spec", "minReadySeconds"}) > 0;
      if (is_held && (titles.contains(title) || title == "DaemonSet/kube-proxy")) {
        differences.push_back(title + " lacks its own update strategy");
      }
    }
  }
}

std::vector<std::string> flags_for_instance(const Blueprint& blueprint, const std::string& component, const Running& one) {
  const PlannedService* const service = blueprint.find(component, one.is_on_worker);
  return service == nullptr ? std::vector<std::string>() : service->flags;
}

template <class Words>
std::set<std::string> words_named_like(const Words& words, const std::string& flag) {
  std::set<std::string> alike;
  for (const std::string& word : words) {
    if (word.substr(0, word.find('=')) == flag.substr(0, flag.find('='))) alike.insert(word);
  }
  return alike;
}

void compare_flags(const std::string& who, const Running& one, const std::vector<std::string>& wanted, std::vector<std::string> named,
                   const std::set<std::string>& own, std::vector<std::string>& differences) {
  named.insert(named.end(), wanted.begin(), wanted.end());
  for (const std::string& flag : named) {
    const std::set<std::string> of_template = words_named_like(wanted, flag),
                                expected = of_template.empty() ? words_named_like(own, flag) : of_template,
                                present = words_named_like(one.command, flag);
    if (present != expected) return differences.push_back(who + " has " + Json(present).dump() + " instead of " + Json(expected).dump());
  }
}

}  // namespace

RolloutPlanned plan_of_rollout(const Blueprint& from, const Blueprint& to) {
  RolloutPlanned plan{.from = from.version};
  for (const char* component : rolled_components) plan.services[component] = {.interval = {}, .per_node = true};
  for (const PlannedService& service : to.services) {
    const std::string key = key_of_service(service);
    if (key == "kubelet" && &service != to.find(key)) continue;
    const PlannedService* const before = service_by_key(from, key);
    const auto& strategy = service.upgrade_strategy;
    RolloutPlanned::Service& planned =
        plan.services[key] = {.batch_size = key == "etcd" ? 1 : std::max<std::int64_t>(1, strategy.batch_size.value_or(1))};
    if (strategy.interval_millis) planned.interval = std::chrono::milliseconds(*strategy.interval_millis);
    planned.per_node = !service.component.empty() || (service.is_global && before != nullptr && before->is_global);
    planned.start_first = strategy.start_first && !planned.per_node;
    if (before != nullptr && !before->is_global && !service.is_global) planned.scale = std::min(before->scale, service.scale);
  }
  return plan;
}

ServiceInstances instances_in(const Snapshot& snapshot, const std::string& key, const Blueprint& goal) {
  ServiceInstances seen;
  for (const Running& one : running_in(snapshot, key)) {
    const std::string revision = runtime::to_hex(runtime::sha256(one.image + one.identity.dump())).substr(0, 8);
    ServiceInstances::Instance& instance =
        seen.instances[one.uid.empty() ? one.name + "/" + revision : one.uid] = {one.name, one.node, revision, one.is_ready, one.is_ready};
    const PlannedService* const service = service_by_key(goal, key, one.is_on_worker);
    if (service == nullptr || !service->running_check) continue;
    const Json& check = object_in(snapshot, "HealthCheck", object_name(*service));
    instance.healthy = says_healthy(check, one);
    seen.probe = runtime::find(check, {"spec", "port"}).dump() + " " + text_at(check, {"spec", "requestLine"}, "TCP");
    seen.enforced = text_at(check, {"spec", "strategy"}, "none") != "none";
  }
  return seen;
}

OwnWords own_words_in(const Snapshot& snapshot, const Blueprint& first) {
  OwnWords own;
  for (const char* component : rolled_components) {
    std::set<std::string>& words = own[component];
    for (const Running& one : running_in(snapshot, component)) {
      const std::vector<std::string> flags = flags_for_instance(first, component, one);
      std::ranges::copy_if(one.command, std::inserter(words, words.end()),
                           [&flags](const std::string& word) { return std::ranges::count(flags, word) == 0; });
      if (const auto note = runtime::parse_json(one.flag_note)) {
        std::ranges::copy(flags_in(runtime::find(note.value(), {"replaced"})), std::inserter(words, words.end()));
      }
    }
  }
  return own;
}

std::vector<std::string> differences_in(const Snapshot& snapshot, const Blueprint& goal, const Blueprint& other, const OwnWords& own) {
  std::vector<std::string> differences;
  compare_objects(snapshot, goal, other, differences);
  for (const std::string component : rolled_components) {
    for (const Running& one : running_in(snapshot, component)) {
      const std::string who = component + " on " + one.node;
      if (component != "etcd" && !one.image.ends_with(":" + goal.release)) differences.push_back(who + " runs " + one.image);
      compare_flags(who, one, flags_for_instance(goal, component, one), flags_for_instance(other, component, one), own.at(component),
                    differences);
    }
  }
  for (const PlannedService& service : goal.services) {
    for (const Running& pod : service.component.empty() ? running_in(snapshot, key_of_service(service)) : std::vector<Running>()) {
      if (!pod.image.ends_with(service.image) || pod.command != service.command) {
        differences.push_back("pod " + pod.name + " has another image or command");
      }
    }
  }
  return differences;
}

}  // namespace skidpad::suites::catalog
