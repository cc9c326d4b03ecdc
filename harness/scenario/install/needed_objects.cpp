#include "harness/scenario/install/needed_objects.hpp"

#include <set>

#include "harness/client/kubernetes/object.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/objects/readiness.hpp"

namespace skidpad::scenario {
namespace needed_objects {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

std::string port_in(const Json& port, std::string_view number_field) {
  return port.contains(number_field) ? std::to_string(runtime::integer_at(port, {number_field})) : text_at(port, {"name"});
}

class Needs {
 public:
  explicit Needs(const Json& object) : object_(object) {}

  std::vector<NeededObject> collect() && {
    const std::string kind = api_group_of(object_) + "/" + text_at(object_, {"kind"});
    if (kind == "networking.k8s.io/Ingress") add_backends();
    else if (kind == "autoscaling/HorizontalPodAutoscaler") add_target(find(object_, {"spec", "scaleTargetRef"}));
    else add_pod(pod_spec_in(object_));
    return std::move(needed_);
  }

 private:
  void add(const std::string& kind, const std::string& name, std::string part = "", const std::string& version = "v1") {
    const Json metadata{{"namespace", client::namespace_of(object_)}, {"name", name}};
    if (!name.empty()) needed_.push_back({{{"apiVersion", version}, {"kind", kind}, {"metadata", metadata}}, std::move(part)});
  }

  void add_source(const std::string& kind, const Json& source) {
    if (runtime::bool_at(source, {"optional"})) return;
    const std::string name = text_at(source, {"name"}) + text_at(source, {"secretName"});
    add(kind, name, source.contains("key") ? "key " + text_at(source, {"key"}) : "");
    for (const Json& item : list_at(source, {"items"})) add(kind, name, "key " + text_at(item, {"key"}));
  }

  /// @param suffix  of the fields `secret` and `configMap` in this place
  void add_sources(const Json& place, const std::string& suffix) {
    add_source("Secret", find(place, {"secret" + suffix}));
    add_source("ConfigMap", find(place, {"configMap" + suffix}));
  }

  void add_pod(const Json& pod) {
    add("ServiceAccount", text_at(pod, {"serviceAccountName"}));
    for (const char* list : {"initContainers", "containers"}) {
      for (const Json& container : list_at(pod, {list})) {
        for (const Json& variable : list_at(container, {"env"})) add_sources(find(variable, {"valueFrom"}), "KeyRef");
        for (const Json& source : list_at(container, {"envFrom"})) add_sources(source, "Ref");
      }
    }
    std::set<std::string> replaced;
    for (const Json& claim : list_at(object_, {"spec", "volumeClaimTemplates"})) replaced.insert(client::name_of(claim));
    for (const Json& volume : list_at(pod, {"volumes"})) {
      if (replaced.contains(text_at(volume, {"name"}))) continue;
      add_sources(volume, "");
      for (const Json& source : list_at(volume, {"projected", "sources"})) add_sources(source, "");
      add("PersistentVolumeClaim", text_at(volume, {"persistentVolumeClaim", "claimName"}));
    }
  }

  /// With the port `use-annotation`, the name is that of an action of AWS's load balancers.
  void add_backend(const Json& service) {
    const std::string port = port_in(find(service, {"port"}), "number");
    if (port != "use-annotation") add("Service", text_at(service, {"name"}), "port " + port);
  }

  void add_backends() {
    add_backend(find(object_, {"spec", "defaultBackend", "service"}));
    for (const Json& rule : list_at(object_, {"spec", "rules"})) {
      for (const Json& path : list_at(rule, {"http", "paths"})) add_backend(find(path, {"backend", "service"}));
    }
  }

  /// The autoscaler matches by API group, and ignores the version.
  void add_target(const Json& target) {
    add(text_at(target, {"kind"}), text_at(target, {"name"}), "",
        api_group_of(target) == "apps" ? "apps/v1" : text_at(target, {"apiVersion"}, "v1"));
  }

  const Json& object_;
  std::vector<NeededObject> needed_;
};

}  // namespace
}  // namespace needed_objects

bool NeededObject::is_met_by(const Json& live) const {
  using namespace needed_objects;
  if (part.empty() || text_at(live, {"spec", "type"}) == "ExternalName") return true;
  const auto is_it = [this](const Json& port) { return port_in(port, "port") == key() || text_at(port, {"name"}) == key(); };
  const Json& ports = list_at(live, {"spec", "ports"});
  return find(live, {"data"}).contains(key()) || find(live, {"binaryData"}).contains(key()) ||
         std::any_of(ports.begin(), ports.end(), is_it);
}

std::vector<NeededObject> objects_needed_by(const Json& object) { return needed_objects::Needs(object).collect(); }

std::vector<std::string> undeclared_ports_in(const Json& object) {
  using namespace needed_objects;
  std::vector<std::string> ports;
  if (!is_workload_object(object)) return ports;
  for (const char* const list : {"initContainers", "containers"}) {
    for (const Json& container : list_at(pod_template_in(object), {"spec", list})) {
      const auto check = [&](const std::string& field, const Json& handler) {
        const std::string name = text_at(handler, {handler.contains("httpGet") ? "httpGet" : "tcpSocket", "port"});
        const auto is_it = [&name](const Json& port) { return text_at(port, {"name"}) == name; };
        if (name.empty() || std::ranges::any_of(list_at(container, {"ports"}), is_it)) return;
        ports.push_back("port " + name + " in the " + field + " of container " + text_at(container, {"name"}));
      };
      for (const char* const probe : {"startupProbe", "readinessProbe", "livenessProbe"}) check(probe, find(container, {probe}));
      for (const char* const hook : {"postStart", "preStop"}) check(hook + std::string(" hook"), find(container, {"lifecycle", hook}));
    }
  }
  return ports;
}

}  // namespace skidpad::scenario
