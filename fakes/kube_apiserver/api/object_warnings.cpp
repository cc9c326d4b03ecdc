#include "fakes/kube_apiserver/api/object_warnings.hpp"

#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/names.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;
using Warnings = std::vector<std::string>;

constexpr const char* beta_class_annotation = "volume.beta.kubernetes.io/storage-class";

/// "" for a label that is not deprecated.
std::string node_label_deprecation(const std::string& label) {
  const std::tuple<const char*, const char*, const char*> known[] = {{"beta.kubernetes.io/arch", "v1.14", "kubernetes.io/arch"},
                                                                     {"beta.kubernetes.io/os", "v1.14", "kubernetes.io/os"},
                                                                     {"failure-domain.beta.kubernetes.io/region", "v1.17", "topology.kubernetes.io/region"},
                                                                     {"failure-domain.beta.kubernetes.io/zone", "v1.17", "topology.kubernetes.io/zone"},
                                                                     {"beta.kubernetes.io/instance-type", "v1.17", "node.kubernetes.io/instance-type"}};
  for (const auto& [old_label, since_version, instead] : known) {
    if (label == old_label) return std::string("deprecated since ") + since_version + "; use \"" + instead + "\" instead";
  }
  return "";
}

void warn_of_node_term(const Json& term, const std::string& path, Warnings& warnings) {
  std::size_t position = 0;
  for (const Json& expression : list_at(term, {"matchExpressions"})) {
    const std::string at = at_index(path + ".matchExpressions", position++) + ".key";
    const std::string key = text_at(expression, {"key"});
    if (const std::string why = node_label_deprecation(key); !why.empty()) warnings.push_back(at + ": " + key + " is " + why);
  }
}

void warn_of_topologies(const Json& storage_class, Warnings& warnings) {
  const Json& topologies = list_at(storage_class, {"allowedTopologies"});
  for (std::size_t i = 0; i < topologies.size(); ++i) {
    std::size_t position = 0;
    for (const Json& expression : list_at(topologies[i], {"matchLabelExpressions"})) {
      const std::string at = at_index(at_index("allowedTopologies", i) + ".matchLabelExpressions", position++) + ".key";
      if (const std::string why = node_label_deprecation(text_at(expression, {"key"})); !why.empty()) warnings.push_back(at + ": " + why);
    }
  }
}

void warn_of_placement(const Json& spec, const std::string& path, Warnings& warnings) {
  for (const auto& [label, value] : list_at(spec, {"nodeSelector"}).items()) {
    if (const std::string why = node_label_deprecation(label); !why.empty()) warnings.push_back(at_key(path + ".nodeSelector", label) + ": " + why);
  }
  const std::string affinity = path + ".affinity.nodeAffinity.";
  const Json& node = find(spec, {"affinity", "nodeAffinity"});
  std::size_t position = 0;
  for (const Json& term : list_at(node, {"requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms"})) {
    warn_of_node_term(term, at_index(affinity + "requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms", position++), warnings);
  }
  position = 0;
  for (const Json& term : list_at(node, {"preferredDuringSchedulingIgnoredDuringExecution"})) {
    warn_of_node_term(find(term, {"preference"}), at_index(affinity + "preferredDuringSchedulingIgnoredDuringExecution", position++) + ".preference", warnings);
  }
  position = 0;
  for (const Json& rule : list_at(spec, {"topologySpreadConstraints"})) {
    const std::string at = at_index(path + ".topologySpreadConstraints", position++);
    const std::string key = text_at(rule, {"topologyKey"});
    if (const std::string why = node_label_deprecation(key); !why.empty()) warnings.push_back(at + ".topologyKey: " + key + " is " + why);
    if (find(rule, {"labelSelector"}).is_null()) warnings.push_back(at + ".labelSelector: a null labelSelector results in matching no pod");
  }
}

void warn_of_pod_affinity(const Json& spec, const std::string& path, Warnings& warnings) {
  for (const char* kind : {"podAffinity", "podAntiAffinity"}) {
    for (const char* strength : {"requiredDuringSchedulingIgnoredDuringExecution", "preferredDuringSchedulingIgnoredDuringExecution"}) {
      std::size_t position = 0;
      for (const Json& term : list_at(spec, {"affinity", kind, strength})) {
        const std::string at = at_index(path + ".affinity." + kind + "." + strength, position++);
        const bool weighted = term.contains("podAffinityTerm");
        const Json& selector = weighted ? find(term, {"podAffinityTerm", "labelSelector"}) : find(term, {"labelSelector"});
        if (selector.is_null()) warnings.push_back(at + (weighted ? ".podAffinityTerm" : "") + ".labelSelector: a null labelSelector results in matching no pod");
      }
    }
  }
}

/// Kinds of volumes that are on their way out, or gone.
void warn_of_volume(const Json& volume, const std::string& path, Warnings& warnings) {
  static constexpr std::pair<const char*, const char*> gone[] = {{"photonPersistentDisk", "deprecated in v1.11, non-functional in v1.16+"},
                                                      {"gitRepo", "deprecated in v1.11"},
                                                      {"scaleIO", "deprecated in v1.16, non-functional in v1.22+"},
                                                      {"flocker", "deprecated in v1.22, non-functional in v1.25+"},
                                                      {"storageos", "deprecated in v1.22, non-functional in v1.25+"},
                                                      {"quobyte", "deprecated in v1.22, non-functional in v1.25+"},
                                                      {"glusterfs", "deprecated in v1.25, non-functional in v1.26+"},
                                                      {"cephfs", "deprecated in v1.28, non-functional in v1.31+"},
                                                      {"rbd", "deprecated in v1.28, non-functional in v1.31+"}};
  for (const auto& [source, why] : gone) {
    const std::string shown = std::string_view(source) == "storageos" ? "storageOS" : source;
    if (volume.contains(source)) warnings.push_back(path + "." + shown + ": " + why);
  }
}

struct PathSeen {
  std::string path;
  std::string source;  ///< "" in volumes that have one source
  std::string shown() const { return in_quotes(path) + (source.empty() ? "" : " (" + source + ")"); }
};

std::vector<PathSeen> paths_of_items(const Json& items, const std::string& source) {
  std::vector<PathSeen> paths;
  for (const Json& item : items) paths.push_back({text_at(item, {"path"}), source});
  return paths;
}

/// Notes the paths, and warns of those that equal, hold or lie below an earlier one.
void warn_of_overlaps(const std::vector<PathSeen>& paths, std::vector<PathSeen>& seen, const std::string& prefix, Warnings& warnings) {
  for (PathSeen own : paths) {
    while (own.path.ends_with('/')) own.path.pop_back();
    for (const PathSeen& other : seen) {
      if (own.path.empty() || other.path.empty()) continue;
      if ((other.path + "/").starts_with(own.path + "/") || (own.path + "/").starts_with(other.path + "/")) warnings.push_back(prefix + own.shown() + " with " + other.shown());
    }
    seen.push_back(std::move(own));
  }
}

/// Files of a volume that hide one another.
void warn_of_hidden_files(const Json& volume, Warnings& warnings) {
  const auto begin = [&](const std::string& what) { return "volume " + in_quotes(text_at(volume, {"name"})) + " (" + what + "): overlapping paths: "; };
  const auto titled = [](const char* kind, const Json& source, const char* key) { return std::string(kind) + " " + in_quotes(text_at(source, {key})); };
  const auto check = [&](const Json& source, const std::string& title) {
    std::vector<PathSeen> seen;
    warn_of_overlaps(paths_of_items(list_at(source, {"items"}), ""), seen, begin(title), warnings);
  };
  check(find(volume, {"configMap"}), titled("ConfigMap", find(volume, {"configMap"}), "name"));
  check(find(volume, {"secret"}), titled("Secret", find(volume, {"secret"}), "secretName"));
  check(find(volume, {"downwardAPI"}), "DownwardAPI");
  std::vector<PathSeen> seen;
  std::vector<PathSeen> paths;  // a source that lists none repeats those of the one before, as in the real server
  for (const Json& source : list_at(volume, {"projected", "sources"})) {
    if (source.empty()) {
      warnings.push_back("volume " + in_quotes(text_at(volume, {"name"})) + " (Projected) has no sources provided");
      continue;
    }
    if (const Json& items = find(source, {"configMap", "items"}); items.is_array()) {
      paths = paths_of_items(items, titled("ConfigMap", source["configMap"], "name"));
    } else if (const Json& secrets = find(source, {"secret", "items"}); secrets.is_array()) {
      paths = paths_of_items(secrets, titled("Secret", source["secret"], "name"));
    } else if (const Json& fields = find(source, {"downwardAPI", "items"}); fields.is_array()) {
      paths = paths_of_items(fields, "DownwardAPI");
    } else if (source.contains("serviceAccountToken")) {
      paths = {{text_at(source, {"serviceAccountToken", "path"}), "ServiceAccountToken"}};
    }
    warn_of_overlaps(paths, seen, begin("Projected"), warnings);
  }
}

/// Names met twice in a list.
void warn_of_repeated(const Json& list, const char* key, const std::string& path, Warnings& warnings) {
  std::set<std::string> seen;
  for (std::size_t i = 0; i < list.size(); ++i) {
    const std::string text = text_at(list[i], {key});
    if (!seen.insert(text).second) warnings.push_back(at_index(path, i) + "." + key + ": duplicate " + key + " " + in_quotes(text));
  }
}

void warn_of_fractions(const Json& amounts, const std::string& path, Warnings& warnings) {
  for (const char* name : {"memory", "ephemeral-storage", "storage"}) {
    const std::string text = text_at(amounts, {name});
    if (!text.empty() && quantity_milli(text) % 1000 != 0) warnings.push_back(at_key(path, name) + ": fractional byte value " + in_quotes(text) + " is invalid, must be an integer");
  }
}

void warn_of_environment(const Json& container, const std::string& path, Warnings& warnings) {
  std::set<std::string> seen;
  std::size_t position = 0;
  for (const Json& variable : list_at(container, {"env"})) {
    const std::string at = at_index(path + ".env", position++);
    const std::string name = text_at(variable, {"name"});
    if (seen.insert(name).second) continue;
    const std::string reference = "$(" + name + ")";
    const std::string value = text_at(variable, {"value"});
    const bool extends = find(variable, {"valueFrom"}).is_null() && value != reference && value.find(reference) != std::string::npos;
    if (!extends) warnings.push_back(at + ": hides previous definition of " + in_quotes(name) + ", which may be dropped when using apply");
  }
}

struct PortSeen {
  std::string where;
  std::int64_t number;
  std::string protocol;
  std::string host_ip;
  std::int64_t host_port;
};

void warn_of_port(const Json& port, const std::string& at, std::vector<PortSeen>& seen, std::map<std::string, std::string>& names, Warnings& warnings) {
  const PortSeen own{at, integer_at(port, {"containerPort"}), text_at(port, {"protocol"}), text_at(port, {"hostIP"}), integer_at(port, {"hostPort"})};
  const std::string name = text_at(port, {"name"});
  if (!own.host_ip.empty() && own.host_port == 0) {
    warnings.push_back(at + ": hostIP set without hostPort: {Name:" + name + " HostPort:0 ContainerPort:" + std::to_string(own.number) + " Protocol:" + own.protocol + " HostIP:" + own.host_ip + "}");
  }
  for (const PortSeen& other : seen) {
    if (other.number != own.number || other.protocol != own.protocol) continue;
    if (other.host_ip == own.host_ip && other.host_port == own.host_port) {
      warnings.push_back(at + ": duplicate port definition with " + other.where);
    } else if (other.host_port == 0 || own.host_port == 0) {
      warnings.push_back(at + ": overlapping port definition with " + other.where);
    } else if (other.host_port == own.host_port && other.host_ip.empty() != own.host_ip.empty()) {
      warnings.push_back(at + ": dangerously ambiguous port definition with " + other.where);
    }
  }
  seen.push_back(own);
  if (name.empty()) return;
  const auto [first, is_new] = names.emplace(name, at);
  if (!is_new) warnings.push_back(at + ": duplicate port name " + in_quotes(name) + " with " + first->second + ", services and probes that select ports by name will use " + first->second);
}

/// @param prefix  "" for a pod, "spec.template." for a template.
void warn_of_pod(const Json& pod, const std::string& prefix, Warnings& warnings) {
  const Json& spec = find(pod, {"spec"});
  const std::string path = prefix + "spec";
  const std::string annotations = prefix + "metadata.annotations";
  const auto annotated = [&](const std::string& key) { return !find(pod, {"metadata", "annotations", key}).is_null(); };
  warn_of_placement(spec, path, warnings);
  const std::pair<const char*, const char*> dead[] = {{"scheduler.alpha.kubernetes.io/critical-pod", "non-functional in v1.16+; use the \"priorityClassName\" field instead"},
                                                      {"security.alpha.kubernetes.io/sysctls", "non-functional in v1.11+; use the \"sysctls\" field instead"},
                                                      {"security.alpha.kubernetes.io/unsafe-sysctls", "non-functional in v1.11+; use the \"sysctls\" field instead"}};
  for (const auto& [key, why] : dead) {
    if (annotated(key)) warnings.push_back(at_key(annotations, key) + ": " + why);
  }
  std::size_t volume_position = 0;
  for (const Json& volume : list_at(spec, {"volumes"})) warn_of_volume(volume, at_index(path + ".volumes", volume_position++), warnings);
  for (const Json& volume : list_at(spec, {"volumes"})) warn_of_hidden_files(volume, warnings);
  warn_of_repeated(list_at(spec, {"hostAliases"}), "ip", path + ".hostAliases", warnings);
  const Json& secrets = list_at(spec, {"imagePullSecrets"});
  warn_of_repeated(secrets, "name", path + ".imagePullSecrets", warnings);
  for (std::size_t i = 0; i < secrets.size(); ++i) {
    if (text_at(secrets[i], {"name"}).empty()) warnings.push_back(at_index(path + ".imagePullSecrets", i) + ".name: invalid empty name \"\"");
  }
  warn_of_fractions(find(spec, {"overhead"}), path + ".overhead", warnings);
  const std::string seccomp = "seccomp.security.alpha.kubernetes.io/pod";
  if (annotated(seccomp) && find(spec, {"securityContext", "seccompProfile"}).is_null()) {
    warnings.push_back(at_key(annotations, seccomp) + ": non-functional in v1.27+; use the \"seccompProfile\" field instead");
  }
  std::vector<PortSeen> ports;
  std::map<std::string, std::string> port_names;
  Warnings of_ports;  // these come after those of all containers
  for (const char* list : {"initContainers", "containers", "ephemeralContainers"}) {
    std::size_t position = 0;
    for (const Json& container : list_at(spec, {list})) {
      const std::string at = at_index(path + "." + list, position++);
      const std::string armor = "container.apparmor.security.beta.kubernetes.io/" + text_at(container, {"name"});
      const bool confined = !find(spec, {"securityContext", "appArmorProfile"}).is_null() || !find(container, {"securityContext", "appArmorProfile"}).is_null();
      if (annotated(armor) && !confined && !prefix.empty()) warnings.push_back(at_key(annotations, armor) + ": deprecated since v1.30; use the \"appArmorProfile\" field instead");
      for (const char* sort : {"limits", "requests"}) warn_of_fractions(find(container, {"resources", sort}), at + ".resources." + sort, warnings);
      warn_of_environment(container, at, warnings);
      std::size_t number = 0;
      for (const Json& port : list_at(container, {"ports"})) warn_of_port(port, at_index(at + ".ports", number++), ports, port_names, of_ports);
    }
  }
  warnings.insert(warnings.end(), of_ports.begin(), of_ports.end());
  if (integer_at(spec, {"terminationGracePeriodSeconds"}) < 0) warnings.push_back(path + ".terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1");
  warn_of_pod_affinity(spec, path, warnings);
}

void warn_of_name(const Json& object, const char* used_in, Warnings& warnings) {
  const auto problems = dns1123_label_problems(text_at(object, {"metadata", "name"}));
  if (problems.empty()) return;
  std::string shown;
  for (const std::string& problem : problems) shown += (shown.empty() ? "" : " ") + problem;
  warnings.push_back(std::string("metadata.name: this is used in ") + used_in + ", which can result in surprising behavior; a DNS label is recommended: [" + shown + "]");
}

/// Why Go's stricter parser refuses an address that is still accepted, or "".
std::string strict_address_problem(const std::string& text) {
  const std::string begin = "ParseAddr(" + in_quotes(text) + "): ";
  if (text.find(':') != std::string::npos) return "";
  if (text.find('.') == std::string::npos) return begin + "unable to parse IP";
  for (std::size_t start = 0; start < text.size();) {
    const std::size_t end = std::min(text.find('.', start), text.size());
    const std::size_t odd = text.find_first_not_of("0123456789", start);
    if (odd < end) return begin + "unexpected character (at " + in_quotes(text.substr(odd)) + ")";
    if (text[start] == '0' && end - start > 1) return begin + "IPv4 field has octet with leading zero";
    start = end + 1;
  }
  return std::count(text.begin(), text.end(), '.') < 3 ? begin + "IPv4 address too short" : "";
}

/// Spellings of addresses and ranges that other programs do not take, or take for others.
void warn_of_spelling(const std::string& text, const std::string& path, Warnings& warnings) {
  const std::size_t slash = text.find('/');
  const bool range = slash != std::string::npos;
  const std::string address = text.substr(0, slash);
  const std::string bits = range ? text.substr(slash) : "";
  const std::string what = range ? "prefix" : "address";
  std::string problem = strict_address_problem(address);
  if (bits.find_first_not_of("/0123456789") != std::string::npos) problem = "bad bits after slash: " + in_quotes(bits.substr(1));
  if (range && !problem.empty()) problem = "netip.ParsePrefix(" + in_quotes(text) + "): " + problem;
  if (!problem.empty()) return warnings.push_back(path + ": IP " + what + " was accepted, but will be invalid in a future Kubernetes release: " + problem);
  if (!is_ip_address(address)) return;
  const std::string canonical = canonical_address(address) + bits;
  if (canonical != text) warnings.push_back(path + ": IPv6 " + what + " " + in_quotes(text) + " is not in RFC 5952 canonical format (" + in_quotes(canonical) + "), which may cause controller apply-loops");
}

void warn_of_service(const Json& service, Warnings& warnings) {
  const Json& spec = find(service, {"spec"});
  if (!find(service, {"metadata", "annotations", "service.kubernetes.io/topology-aware-hints"}).is_null()) {
    warnings.emplace_back("annotation service.kubernetes.io/topology-aware-hints is deprecated, please use service.kubernetes.io/topology-mode instead");
  }
  const auto check_all = [&](const char* key) {
    std::size_t position = 0;
    for (const Json& each : list_at(spec, {key})) warn_of_spelling(each.get<std::string>(), at_index(std::string("spec.") + key, position++), warnings);
  };
  if (text_at(spec, {"clusterIP"}) != "None") check_all("clusterIPs");
  check_all("externalIPs");
  if (const std::string address = text_at(spec, {"loadBalancerIP"}); !address.empty()) warn_of_spelling(address, "spec.loadBalancerIP", warnings);
  check_all("loadBalancerSourceRanges");
  const bool outside = text_at(spec, {"type"}) == "ExternalName";
  if (outside && !list_at(spec, {"externalIPs"}).empty()) warnings.emplace_back("spec.externalIPs is ignored when spec.type is \"ExternalName\"");
  if (!outside && !text_at(spec, {"externalName"}).empty()) warnings.emplace_back("spec.externalName is ignored when spec.type is not \"ExternalName\"");
}

void warn_of_key_pair(const Json& secret, Warnings& warnings) {
  if (text_at(secret, {"type"}) != "kubernetes.io/tls") return;
  const std::pair<const char*, const char*> parts[] = {{"tls.crt", "certificate"}, {"tls.key", "key"}};
  for (const auto& [key, what] : parts) {
    if (runtime::base64_decoded(text_at(secret, {"data", key}), runtime::Base64::one_line).value_or("").find("-----BEGIN ") != std::string::npos) continue;
    warnings.push_back(std::string("tls: failed to find any PEM data in ") + what + " input");
    return;
  }
}

void warn_of_volume_class(const Json& object, Warnings& warnings) {
  if (find(object, {"metadata", "annotations", beta_class_annotation}).is_null()) return;
  warnings.push_back(at_key("metadata.annotations", beta_class_annotation) + ": deprecated since v1.8; use \"storageClassName\" attribute instead");
}

void warn_of_finalizers(const Json& object, const Json& old, Warnings& warnings) {
  const Json& known = runtime::list_at(old, {"metadata", "finalizers"});
  std::set<std::string> added;
  for (const Json& each : runtime::list_at(object, {"metadata", "finalizers"})) {
    if (std::find(known.begin(), known.end(), each) == known.end()) added.insert(each.get<std::string>());
  }
  for (const std::string& name : added) {
    if (name.find('/') != std::string::npos || name == "orphan" || name == "foregroundDeletion" || name == "kubernetes") continue;
    const char* path = name.find('.') == std::string::npos ? "" : " including a path (/)";
    warnings.push_back("metadata.finalizers: " + in_quotes(name) + ": prefer a domain-qualified finalizer name" + path + " to avoid accidental conflicts with other finalizer writers");
  }
}

}  // namespace

std::vector<std::string> object_warnings(const Json& object, const Json& old, const Resource& resource) {
  Warnings warnings;
  if (resource.custom) {
    warn_of_finalizers(object, old, warnings);
    return warnings;
  }
  const std::string& kind = resource.kind;
  const bool is_new = old.is_null();
  const bool respecified = is_new || find(object, {"metadata", "generation"}) != find(old, {"metadata", "generation"});
  if (kind == "Pod" && is_new) {
    warn_of_name(object, "the Pod's hostname", warnings);
    warn_of_pod(object, "", warnings);
  } else if (kind == "Deployment" || kind == "ReplicaSet" || kind == "ReplicationController" || kind == "StatefulSet" || kind == "DaemonSet" || kind == "Job") {
    if (is_new && kind != "StatefulSet" && kind != "DaemonSet") warn_of_name(object, "Pod names and hostnames", warnings);
    if (respecified) warn_of_pod(find(object, {"spec", "template"}), "spec.template.", warnings);
    const Json& claims = list_at(object, {"spec", "volumeClaimTemplates"});
    for (std::size_t i = 0; respecified && i < claims.size(); ++i) warn_of_fractions(find(claims[i], {"spec", "resources", "requests"}), at_index("spec.volumeClaimTemplates", i) + ".resources.requests", warnings);
  } else if (kind == "CronJob") {
    if (is_new) warn_of_name(object, "Pod names and hostnames", warnings);
    if (respecified) warn_of_pod(find(object, {"spec", "jobTemplate", "spec", "template"}), "spec.jobTemplate.spec.template.", warnings);
  } else if (kind == "PodTemplate") {
    if (respecified) warn_of_pod(find(object, {"template"}), "template.", warnings);
  } else if (kind == "Service") {
    warn_of_service(object, warnings);
  } else if (kind == "Secret") {
    warn_of_key_pair(object, warnings);
  } else if (kind == "PersistentVolumeClaim") {
    warn_of_volume_class(object, warnings);
    for (const char* sort : {"requests", "limits"}) warn_of_fractions(find(object, {"spec", "resources", sort}), std::string("spec.resources.") + sort, warnings);
  } else if (kind == "PersistentVolume") {
    warn_of_volume_class(object, warnings);
    if (text_at(object, {"spec", "persistentVolumeReclaimPolicy"}) == "Recycle") {
      warnings.emplace_back("spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.");
    }
    std::size_t position = 0;
    for (const Json& term : list_at(object, {"spec", "nodeAffinity", "required", "nodeSelectorTerms"})) {
      warn_of_node_term(term, at_index("spec.nodeAffinity.required.nodeSelectorTerms", position++), warnings);
    }
    warn_of_volume(find(object, {"spec"}), "spec", warnings);
  } else if (kind == "StorageClass") {
    warn_of_topologies(object, warnings);
  } else if (kind == "Ingress" && is_new) {
    const bool annotated = !find(object, {"metadata", "annotations", "kubernetes.io/ingress.class"}).is_null();
    if (annotated && find(object, {"spec", "ingressClassName"}).is_null()) {
      warnings.emplace_back("annotation \"kubernetes.io/ingress.class\" is deprecated, please use 'spec.ingressClassName' instead");
    }
  } else if (kind == "EndpointSlice" && is_new) {
    if (text_at(object, {"addressType"}) == "FQDN") warnings.emplace_back("spec.addressType: FQDN endpoints are deprecated");
  } else if (kind == "Node") {
    if (!text_at(object, {"spec", "externalID"}).empty()) warnings.emplace_back("spec.externalID: this field is deprecated, and is unused by Kubernetes");
  } else if (kind == "ServiceAccount") {
    const char* key = "kubernetes.io/enforce-mountable-secrets";
    if (!find(object, {"metadata", "annotations", key}).is_null()) {
      warnings.push_back(at_key("metadata.annotations", key) + ": deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets");
    }
  }
  return warnings;
}

}  // namespace skidpad::fakes::kube_apiserver
