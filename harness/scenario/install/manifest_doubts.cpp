#include "harness/scenario/install/manifest_doubts.hpp"

#include "harness/client/kubernetes/selector.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/install/stand_in_gaps.hpp"

namespace skidpad::scenario {
namespace manifest_doubts {
namespace {

using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

std::vector<const Json*> containers_of(const Json& workload) {
  std::vector<const Json*> containers;
  for (const char* const list : {"initContainers", "containers"}) {
    for (const Json& container : list_at(pod_spec_in(workload), {list})) containers.push_back(&container);
  }
  return containers;
}

/// Ports need not be declared, so a pod that declares none omits none.
bool omits_port(const Json& workload, std::int64_t number) {
  std::set<std::int64_t> declared;
  for (const Json* container : containers_of(workload)) {
    for (const Json& port : list_at(*container, {"ports"})) declared.insert(integer_at(port, {"containerPort"}));
  }
  return number != 0 && !declared.empty() && !declared.contains(number);
}

bool selects(const client::Selector& selector, const Json& workload) {
  return selector.matches(client::labels_of(pod_template_in(workload)));
}

/// A limit without a request is the request, too.
bool has_request(const Json& holder, const std::string& resource) {
  return find(holder, {"resources", "requests"}).contains(resource) || find(holder, {"resources", "limits"}).contains(resource);
}

class Doubts {
 public:
  Doubts(const std::vector<InstallBatch>& batches, const Images& images) : images_(images) {
    for (const InstallBatch& batch : batches) {
      for (const Manifest& one : batch.manifests) objects_[text_at(one.object, {"kind"}) + "/" + client::key_of(one.object)] = &one.object;
    }
    for (const auto& [id, object] : objects_) {
      if (is_workload_object(*object)) workloads_[client::namespace_of(*object)].push_back(object);
      if (id.starts_with("LimitRange/")) have_default_requests_.insert(client::namespace_of(*object));
    }
  }

  std::vector<history::Untested> collect() && {
    for (const auto& [id, object] : objects_) {
      if (id.starts_with("Service/")) look_at_service(*object);
      if (id.starts_with("PodDisruptionBudget/")) look_at_budget(*object);
      if (id.starts_with("HorizontalPodAutoscaler/")) look_at_autoscaler(*object);
      if (id.starts_with("RoleBinding/") || id.starts_with("ClusterRoleBinding/")) look_at_binding(*object);
      if (!is_workload_object(*object) || !runs_only_stand_ins(images_, *object)) continue;
      for (const Json* container : containers_of(*object)) {
        look_at_probes(*object, *container);
        for (const Json& mount : list_at(*container, {"volumeMounts"})) look_at_mount(*object, mount);
      }
    }
    return std::move(doubts_);
  }

 private:
  void note(const Json& object, std::string why) { doubts_.push_back({{.subject = manifest_title(object)}, std::move(why)}); }

  /// Null if it is not installed.
  const Json* installed(const std::string& kind, const std::string& place, const std::string& name) const {
    const auto found = objects_.find(kind + "/" + client::make_key(place, name));
    return found == objects_.end() ? nullptr : found->second;
  }

  void look_at_probes(const Json& workload, const Json& container) {
    std::set<std::int64_t> ports;
    for (const char* const probe : {"startupProbe", "readinessProbe", "livenessProbe"}) {
      for (const char* const action : {"httpGet", "tcpSocket", "grpc"}) ports.insert(integer_at(container, {probe, action, "port"}));
    }
    for (const std::int64_t port : ports) {
      if (!omits_port(workload, port)) continue;
      note(workload, "container " + text_at(container, {"name"}) + " is probed at port " + std::to_string(port) +
                         ", but the pod declares only other ports; check that the program listens there");
    }
  }

  void look_at_service(const Json& service) {
    const client::Selector selector = client::Selector::from_map(list_at(service, {"spec", "selector"}));
    for (const Json* workload : workloads_[client::namespace_of(service)]) {
      if (selector.empty() || !selects(selector, *workload) || !runs_only_stand_ins(images_, *workload)) continue;
      for (const Json& port : list_at(service, {"spec", "ports"})) {
        const std::int64_t target = integer_at(port, {find(port, {"targetPort"}).is_null() ? "port" : "targetPort"});
        if (!omits_port(*workload, target)) continue;
        note(service, "it targets port " + std::to_string(target) + " of " + manifest_title(*workload) +
                          ", which declares only other ports; check the port and the selector");
      }
    }
  }

  void look_at_budget(const Json& budget) {
    const auto selector = client::Selector::from_label_selector(find(budget, {"spec", "selector"}));
    const auto is_selected = [&selector](const Json* workload) { return selects(selector.value(), *workload); };
    if (selector && !find(budget, {"spec", "selector"}).is_null() &&
        std::ranges::any_of(workloads_[client::namespace_of(budget)], is_selected)) {
      return;
    }
    note(budget, "it selects the pods of no installed workload, so it may protect nothing");
  }

  void look_at_mount(const Json& workload, const Json& mount) {
    const std::string path = text_at(mount, {"subPath"});
    if (path.empty() || path == ".") return;
    for (const Json& volume : list_at(pod_spec_in(workload), {"volumes"})) {
      if (find(volume, {"name"}) != find(mount, {"name"})) continue;
      const bool is_secret = volume.contains("secret");
      const Json& source = find(volume, {is_secret ? "secret" : "configMap"});
      const Json* const files = installed(is_secret ? "Secret" : "ConfigMap", client::namespace_of(workload),
                                          text_at(source, {is_secret ? "secretName" : "name"}));
      if (files == nullptr) continue;
      const auto is_key = [&](const char* field) { return find(*files, {field}).contains(path); };
      const auto is_item = [&path](const Json& item) { return (text_at(item, {"path"}) + "/").starts_with(path + "/"); };
      const Json& items = list_at(source, {"items"});
      if (items.empty() ? is_key("data") || is_key("stringData") || is_key("binaryData") : std::ranges::any_of(items, is_item)) continue;
      note(workload, "its subPath " + path + " is no file of " + manifest_title(*files) + ", so the program gets an empty directory");
    }
  }

  void look_at_autoscaler(const Json& scaler) {
    const std::string place = client::namespace_of(scaler);
    const Json& reference = find(scaler, {"spec", "scaleTargetRef"});
    const Json* const target = installed(text_at(reference, {"kind"}), place, text_at(reference, {"name"}));
    if (target == nullptr || have_default_requests_.contains(place)) return;
    std::set<std::string> resources;
    if (list_at(scaler, {"spec", "metrics"}).empty()) resources.insert("cpu");
    for (const Json& metric : list_at(scaler, {"spec", "metrics"})) {
      if (text_at(metric, {"resource", "target", "type"}) == "Utilization") resources.insert(text_at(metric, {"resource", "name"}));
    }
    const Json& pod = pod_spec_in(*target);
    for (const std::string& resource : resources) {
      const auto requests_it = [&resource](const Json& container) { return has_request(container, resource); };
      if (has_request(pod, resource) || std::ranges::all_of(list_at(pod, {"containers"}), requests_it)) continue;
      note(scaler,
           "it scales by the utilization of " + resource + ", which needs a request in each container of " + manifest_title(*target));
    }
  }

  /// Kubernetes brings roles of its own.
  void look_at_binding(const Json& binding) {
    const std::string kind = text_at(binding, {"roleRef", "kind"}), name = text_at(binding, {"roleRef", "name"});
    const std::string place = kind == "Role" ? client::namespace_of(binding) : "";
    const bool is_for_users = kind == "ClusterRole" && (name == "view" || name == "edit" || name == "admin" || name == "cluster-admin");
    if (is_for_users || name.starts_with("system:") || place == "kube-system" || installed(kind, place, name) != nullptr) return;
    note(binding, "its " + kind + " " + name + " is not among the installed objects; without it, the binding grants nothing");
  }

  const Images& images_;
  std::map<std::string, const Json*> objects_;                 ///< by "KIND/KEY"
  std::map<std::string, std::vector<const Json*>> workloads_;  ///< by namespace
  std::set<std::string> have_default_requests_;                ///< namespaces
  std::vector<history::Untested> doubts_;
};

}  // namespace
}  // namespace manifest_doubts

std::vector<history::Untested> doubts_about_manifests(const std::vector<InstallBatch>& batches, const Images& images) {
  return manifest_doubts::Doubts(batches, images).collect();
}

}  // namespace skidpad::scenario
