#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/kind_validation.hpp"
#include "fakes/kube_apiserver/api/names.hpp"
#include "fakes/kube_apiserver/api/pod_validation.hpp"
#include "fakes/kube_apiserver/api/service_fields.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

void check_service_port(const Json& port, const std::string& path, bool name_needed, std::vector<std::string>& names, FieldErrors& errors) {
  const std::string name = text_at(port, {"name"});
  if (name.empty()) {
    if (name_needed) errors.push_back(required_value(path + ".name"));
  } else {
    append_problems(dns1123_label_problems(name), name, path + ".name", errors);
    if (lists_text(names, name)) errors.push_back(duplicate_value(path + ".name", in_quotes(name)));
    names.push_back(name);
  }
  check_port_number(integer_at(port, {"port"}), path + ".port", errors);
  check_one_of(port, "protocol", path, {"SCTP", "TCP", "UDP"}, errors);
  check_port_number_or_name(find(port, {"targetPort"}), path + ".targetPort", errors);
  check_application_protocol(port, path, errors);
}

std::string without_blanks_around(const std::string& text) {
  const std::size_t start = text.find_first_not_of(" \t\n");
  return start == std::string::npos ? "" : text.substr(start, text.find_last_not_of(" \t\n") - start + 1);
}

/// The annotation is the older place for loadBalancerSourceRanges.
void check_ranges_in_annotation(const Json& service, const std::string& type, FieldErrors& errors) {
  constexpr const char* key = "service.beta.kubernetes.io/load-balancer-source-ranges";
  const Json& given = find(service, {"metadata", "annotations", key});
  if (!given.is_string()) return;
  const std::string path = at_key("metadata.annotations", key);
  if (type != "LoadBalancer") errors.push_back(forbidden_value(path, "may only be used when `type` is 'LoadBalancer'"));
  const std::string ranges = without_blanks_around(given.get<std::string>());
  for (std::size_t start = 0; start < ranges.size();) {
    const std::size_t end = std::min(ranges.find(',', start), ranges.size());
    check_cidr(without_blanks_around(ranges.substr(start, end - start)), path, errors);
    start = end + 1;
  }
}

/// The newer annotation and the older one must agree.
void check_topology_annotations(const Json& annotations, FieldErrors& errors) {
  const Json& mode = find(annotations, {"service.kubernetes.io/topology-mode"});
  const Json& hints = find(annotations, {"service.kubernetes.io/topology-aware-hints"});
  if (!mode.is_string() || !hints.is_string() || mode == hints) return;
  errors.push_back(invalid_text("metadata.annotations[service.kubernetes.io/topology-mode]", mode.get<std::string>(),
                                "must match annotations[service.kubernetes.io/topology-aware-hints] when both are specified"));
}

void check_balancer_class(const Json& spec, FieldErrors& errors) {
  const Json& balancer = find(spec, {"loadBalancerClass"});
  if (!balancer.is_string()) return;
  if (text_at(spec, {"type"}) != "LoadBalancer") {
    return errors.push_back(forbidden_value("spec.loadBalancerClass", "may only be used when `type` is 'LoadBalancer'"));
  }
  append_problems(qualified_name_problems(balancer.get<std::string>()), balancer.get<std::string>(), "spec.loadBalancerClass", errors);
}

/// Addresses or families of a Service: the first one stays, a second one may come and go.
void check_list_change(const Json& spec, const Json& old, const char* key, const std::string& title, FieldErrors& errors) {
  const Json& now = list_at(spec, {key});
  const Json& then = list_at(old, {key});
  const std::string path = std::string("spec.") + key;
  const auto keep = [&](std::size_t i, std::size_t place) {
    if (i < now.size() && i < then.size() && now[i] != then[i]) {
      errors.push_back(invalid_value(at_index(path, place), shown_list(now), "may not change once set"));
    }
  };
  if (now.size() == then.size()) {
    for (std::size_t i = 0; i < now.size(); ++i) keep(i, title == "ipFamily" ? 0 : i);
    return;
  }
  if (now.empty()) errors.push_back(invalid_value(path + "[0]", shown_list(now), "primary " + title + " can not be unset"));
  keep(0, 0);
  const std::string policy = text_at(spec, {"ipFamilyPolicy"});
  if (then.size() > now.size() && now.size() == 1 && policy != "SingleStack") {
    errors.push_back(invalid_text("spec.ipFamilyPolicy", policy, "must be set to 'SingleStack' when releasing the secondary " + title));
  }
}

}  // namespace

bool check_service_allocations(const Json& service, FieldErrors& errors) {
  const Json& spec = service.at("spec");
  const Json& ports = list_at(spec, {"ports"});
  FieldErrors of_addresses;
  if (text_at(spec, {"type"}) != "ExternalName") check_service_families(spec, of_addresses);
  if (!of_addresses.empty()) {
    errors = std::move(of_addresses);
    return false;
  }
  std::set<std::string> taken;  // node ports are allocated then, too
  for (std::size_t i = 0; i < ports.size(); ++i) {
    const std::string port = std::to_string(integer_at(ports[i], {"nodePort"}));
    if (port == "0" || taken.insert(text_at(ports[i], {"protocol"}) + port).second) continue;
    errors = {invalid_value(at_index("spec.ports", i) + ".nodePort", port, "provided port is already allocated")};
    return false;
  }
  return true;
}

void check_service(const Json& object, FieldErrors& errors) {
  const Json& spec = object.at("spec");
  const std::string type = text_at(spec, {"type"});
  const Json& ports = list_at(spec, {"ports"});
  if (!check_service_allocations(object, errors)) return;
  check_topology_annotations(list_at(object, {"metadata", "annotations"}), errors);
  const bool headless = text_at(spec, {"clusterIP"}) == "None";
  if (ports.empty() && type != "ExternalName" && !headless) errors.push_back(required_value("spec.ports"));
  std::size_t position = 0;
  if (type == "LoadBalancer") {
    for (const Json& port : ports) {
      const std::string at = at_index("spec.ports", position++);
      if (integer_at(port, {"port"}) == 10250) {
        errors.push_back(invalid_value(at, "10250", "may not expose port 10250 externally since it is used by kubelet"));
      }
    }
  }
  if (headless && (type == "LoadBalancer" || type == "NodePort")) {
    errors.push_back(invalid_text("spec.clusterIPs[0]", "None", "may not be set to 'None' for " + type + " services"));
  }
  if (type == "ExternalName") {
    if (!text_at(spec, {"clusterIP"}).empty() || !list_at(spec, {"clusterIPs"}).empty()) {
      errors.push_back(forbidden_value("spec.clusterIPs", "may not be set for ExternalName services"));
    }
    if (!list_at(spec, {"ipFamilies"}).empty()) {
      errors.push_back(forbidden_value("spec.ipFamilies", "may not be set for ExternalName services"));
    }
    if (!text_at(spec, {"ipFamilyPolicy"}).empty()) {
      errors.push_back(forbidden_value("spec.ipFamilyPolicy", "may not be set for ExternalName services"));
    }
    std::string name = text_at(spec, {"externalName"});
    if (!name.empty() && name.back() == '.') name.pop_back();
    if (name.empty()) {
      errors.push_back(required_value("spec.externalName"));
    } else {
      append_problems(dns1123_subdomain_problems(name), name, "spec.externalName", errors);
    }
  }
  std::vector<std::string> names;
  position = 0;
  for (const Json& port : ports) check_service_port(port, at_index("spec.ports", position++), ports.size() > 1, names, errors);
  check_labels(find(spec, {"selector"}), "spec.selector", errors);
  const std::string affinity = text_at(spec, {"sessionAffinity"});
  if (affinity != "None" && affinity != "ClientIP") {
    errors.push_back(unsupported_value("spec.sessionAffinity", in_quotes(affinity), {"ClientIP", "None"}));
  }
  if (affinity == "ClientIP") {
    const std::int64_t seconds = integer_at(spec, {"sessionAffinityConfig", "clientIP", "timeoutSeconds"});
    if (seconds <= 0 || seconds > 86400) {
      errors.push_back(invalid_value("spec.sessionAffinityConfig.clientIP.timeoutSeconds", std::to_string(seconds),
                                     "must be greater than 0 and less than 86400"));
    }
  }
  position = 0;
  for (const Json& address : list_at(spec, {"externalIPs"})) {
    const std::string at = at_index("spec.externalIPs", position++);
    const std::string text = address.get<std::string>();
    check_ip_address(text, at, errors);
    if (is_ip_address(text)) check_ordinary_address(text, at, errors);
  }
  if (type != "ClusterIP" && type != "NodePort" && type != "LoadBalancer" && type != "ExternalName") {
    errors.push_back(unsupported_value("spec.type", in_quotes(type), {"ClusterIP", "ExternalName", "LoadBalancer", "NodePort"}));
  }
  position = 0;
  for (const Json& port : ports) {
    const std::string at = at_index("spec.ports", position++);
    const std::int64_t node_port = integer_at(port, {"nodePort"});
    if (node_port == 0) continue;
    if (type == "ClusterIP") errors.push_back(forbidden_value(at + ".nodePort", "may not be used when `type` is 'ClusterIP'"));
  }
  position = 0;
  std::vector<std::string> seen;
  for (const Json& port : ports) {
    const std::string at = at_index("spec.ports", position++);
    const std::string protocol = text_at(port, {"protocol"});
    const std::string number = std::to_string(integer_at(port, {"port"}));
    if (lists_text(seen, protocol + "/" + number)) {
      errors.push_back(duplicate_value(at, "core.ServicePort{Name:\"\", Protocol:" + in_quotes(protocol) +
                                               ", AppProtocol:(*string)(nil), Port:" + number +
                                               ", TargetPort:intstr.IntOrString{Type:0, IntVal:0, StrVal:\"\"}, NodePort:0}"));
    }
    seen.push_back(protocol + "/" + number);
  }
  const Json& sources = list_at(spec, {"loadBalancerSourceRanges"});
  if (!sources.empty() && type != "LoadBalancer") {
    errors.push_back(forbidden_value("spec.LoadBalancerSourceRanges", "may only be used when `type` is 'LoadBalancer'"));
  }
  position = 0;
  if (type == "LoadBalancer") {
    for (const Json& source : sources) {
      check_cidr(without_blanks_around(source.get<std::string>()), at_index("spec.LoadBalancerSourceRanges", position++), errors);
    }
  }
  if (sources.empty()) check_ranges_in_annotation(object, type, errors);
  if (find(spec, {"allocateLoadBalancerNodePorts"}).is_boolean() && type != "LoadBalancer") {
    errors.push_back(forbidden_value("spec.allocateLoadBalancerNodePorts", "may only be used when `type` is 'LoadBalancer'"));
  }
  check_balancer_class(spec, errors);
  const std::string external = text_at(spec, {"externalTrafficPolicy"});
  const bool reachable = type == "NodePort" || type == "LoadBalancer" || (type == "ClusterIP" && !list_at(spec, {"externalIPs"}).empty());
  if (!external.empty() && !reachable) {
    errors.push_back(invalid_text("spec.externalTrafficPolicy", external, "may only be set for externally-accessible services"));
  } else {
    check_one_of(spec, "externalTrafficPolicy", "spec", {"Cluster", "Local"}, errors);
  }
  const bool checked = type == "LoadBalancer" && external == "Local";
  if (checked && find(spec, {"healthCheckNodePort"}).is_number()) {
    check_port_number(integer_at(spec, {"healthCheckNodePort"}), "spec.healthCheckNodePort", errors);
  }
  if (integer_at(spec, {"healthCheckNodePort"}) != 0 && !checked) {
    errors.push_back(invalid_value("spec.healthCheckNodePort", find(spec, {"healthCheckNodePort"}).dump(),
                                   "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"));
  }
  check_one_of(spec, "internalTrafficPolicy", "spec", {"Cluster", "Local"}, errors);
  check_one_of(spec, "trafficDistribution", "spec", {"PreferClose"}, errors);
}

void check_service_change(const Json& object, const Json& old, FieldErrors& errors) {
  const Json& spec = object.at("spec");
  const Json& before = old.at("spec");
  const std::string type = text_at(spec, {"type"});
  const bool inside = type != "ExternalName" && text_at(before, {"type"}) != "ExternalName";
  const bool headless = text_at(spec, {"clusterIP"}) == "None";
  const bool was_headless = text_at(before, {"clusterIP"}) == "None";
  if (inside && !(headless && was_headless)) check_list_change(spec, before, "clusterIPs", "clusterIP", errors);
  if (inside && !headless && !was_headless) check_list_change(spec, before, "ipFamilies", "ipFamily", errors);
  const Json& balancer = find(spec, {"loadBalancerClass"});
  if (type == "LoadBalancer" && text_at(before, {"type"}) == type && balancer != find(before, {"loadBalancerClass"})) {
    errors.push_back(invalid_value("spec.loadBalancerClass", balancer.is_null() ? "\"null\"" : balancer.dump(), "may not change once set"));
  }
  check_balancer_class(spec, errors);
  const auto has_health_port = [](const Json& each) {
    return text_at(each, {"type"}) == "LoadBalancer" && text_at(each, {"externalTrafficPolicy"}) == "Local";
  };
  const bool other_port = integer_at(spec, {"healthCheckNodePort"}) != integer_at(before, {"healthCheckNodePort"});
  if (has_health_port(spec) && has_health_port(before) && other_port) {
    errors.push_back(forbidden_value("spec.healthCheckNodePort", "field is immutable"));
  }
}

}  // namespace skidpad::fakes::kube_apiserver
