#include <filesystem>

#include "fakes/kube_apiserver/api/affinity_validation.hpp"
#include "fakes/kube_apiserver/api/container_validation.hpp"
#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/kind_validation.hpp"
#include "fakes/kube_apiserver/api/names.hpp"
#include "fakes/kube_apiserver/api/pod_validation.hpp"
#include "fakes/kube_apiserver/api/volume_sources.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

void check_access_modes(const Json& spec, const std::string& path, FieldErrors& errors) {
  bool single = false;
  bool other = false;
  for (const Json& mode : list_at(spec, {"accessModes"})) {
    const std::string text = mode.get<std::string>();
    const bool known = text == "ReadWriteOnce" || text == "ReadOnlyMany" || text == "ReadWriteMany" || text == "ReadWriteOncePod";
    if (!known) {
      errors.push_back(unsupported_value(path + ".accessModes", in_quotes(text),
                                         {"ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"}));
    }
    single |= text == "ReadWriteOncePod";
    other |= known && text != "ReadWriteOncePod";
  }
  if (single && other) errors.push_back(forbidden_value(path + ".accessModes", "may not use ReadWriteOncePod with other access modes"));
}

void check_positive_amount(const Json& amount, const std::string& path, FieldErrors& errors) {
  const std::string text = amount.is_string() ? amount.get<std::string>() : amount.dump();
  if (compare_quantities(text, "0") <= 0) errors.push_back(invalid_text(path, text, "must be greater than zero"));
}

void check_filling_source(const Json& source, const std::string& path, FieldErrors& errors) {
  if (!source.is_object()) return;
  const std::string kind = text_at(source, {"kind"});
  const std::string group = text_at(source, {"apiGroup"});
  if (text_at(source, {"name"}).empty()) errors.push_back(required_value(path + ".name"));
  if (kind.empty()) errors.push_back(required_value(path + ".kind"));
  if (group.empty() && kind != "PersistentVolumeClaim") {
    errors.push_back(invalid_text(path, kind, "must be 'PersistentVolumeClaim' when referencing the default apiGroup"));
  }
  if (!group.empty()) append_problems(dns1123_subdomain_problems(group), group, path + ".apiGroup", errors);
  const std::string space = text_at(source, {"namespace"});
  if (!space.empty()) append_problems(dns1123_label_problems(space), space, path + ".namespace", errors);
}

constexpr const char* volume_types[] = {"hostPath",
                                        "gcePersistentDisk",
                                        "awsElasticBlockStore",
                                        "glusterfs",
                                        "flocker",
                                        "nfs",
                                        "rbd",
                                        "quobyte",
                                        "cephfs",
                                        "iscsi",
                                        "cinder",
                                        "fc",
                                        "flexVolume",
                                        "azureFile",
                                        "vsphereVolume",
                                        "photonPersistentDisk",
                                        "portworxVolume",
                                        "azureDisk",
                                        "scaleIO",
                                        "local",
                                        "storageos",
                                        "csi"};

void check_volume_types(const Json& spec, const std::string& name, const std::string& path, FieldErrors& errors) {
  std::size_t count = 0;
  for (const std::string_view type : volume_types) {
    const Json& source = find(spec, {type});
    if (!source.is_object()) continue;
    if (++count > 1 && type != "flexVolume") {
      errors.push_back(
          forbidden_value(path + "." + std::string(type == "cephfs" ? "cephFS" : type), "may not specify more than 1 volume type"));
      continue;
    }
    check_volume_source(source, type, path, VolumeHolder::persistent_volume, name, errors);
    if (type == "local" && !find(spec, {"nodeAffinity"}).is_object()) {
      errors.push_back(required_value(path + ".nodeAffinity", "Local volume requires node affinity"));
    }
  }
  if (count == 0) errors.push_back(required_value(path, "must specify a volume type"));
}

void check_capacity(const Json& capacity, const std::string& path, FieldErrors& errors) {
  if (capacity.empty()) errors.push_back(required_value(path));
  if (!capacity.contains("storage") || capacity.size() > 1) {
    errors.push_back(unsupported_value(path, capacity.is_object() ? "core.ResourceList{}" : "core.ResourceList(nil)", {"storage"}));
  }
  for (const auto& [name, amount] : capacity.items()) {
    const std::string at = at_key(path, name);
    const std::int64_t milli = quantity_milli(amount.get<std::string>());
    if (milli < 0) errors.push_back(invalid_value(at, std::to_string((milli - 999) / 1000), "must be a valid resource quantity"));
    check_positive_amount(amount, at, errors);
  }
}

/// @param name    of the volume
/// @param inline_ whether it exists only for an attachment
void check_volume_spec(const Json& spec, const std::string& name, bool inline_, const std::string& path, FieldErrors& errors) {
  const auto forbid = [&](const char* key, bool given, const std::string& detail) {
    if (inline_ && given) errors.push_back(forbidden_value(path + "." + key, detail + " in the context of inline volumes"));
  };
  const Json& capacity = list_at(spec, {"capacity"});
  const Json& affinity = find(spec, {"nodeAffinity"});
  const std::string policy = text_at(spec, {"persistentVolumeReclaimPolicy"});
  const std::string class_name = text_at(spec, {"storageClassName"});
  forbid("claimRef", find(spec, {"claimRef"}).is_object(), "may not be specified");
  forbid("capacity", !capacity.empty(), "may not be specified");
  if (inline_ && !find(spec, {"csi"}).is_object()) {
    errors.push_back(required_value(path + ".csi", "has to be specified in the context of inline volumes"));
  }
  if (list_at(spec, {"accessModes"}).empty()) errors.push_back(required_value(path + ".accessModes"));
  check_access_modes(spec, path, errors);
  if (!inline_) {
    check_capacity(capacity, path + ".capacity", errors);
    check_one_of(spec, "persistentVolumeReclaimPolicy", path, {"Delete", "Recycle", "Retain"}, errors);
    if (affinity.is_object() && !find(affinity, {"required"}).is_object()) {
      errors.push_back(required_value(path + ".nodeAffinity.required", "must specify required node constraints"));
    }
    if (find(affinity, {"required"}).is_object()) {
      check_node_selector(find(affinity, {"required"}), path + ".nodeAffinity.required", errors);
    }
  }
  forbid("persistentVolumeReclaimPolicy", !policy.empty() && policy != "Retain", "may only be Retain");
  forbid("nodeAffinity", affinity.is_object(), "may not be specified");
  check_volume_types(spec, name, path, errors);
  const std::filesystem::path host_path = text_at(spec, {"hostPath", "path"});
  if (host_path.lexically_normal() == "/" && policy == "Recycle") {
    errors.push_back(forbidden_value(path + ".persistentVolumeReclaimPolicy", "may not be 'recycle' for a hostPath mount of '/'"));
  }
  forbid("storageClassName", !class_name.empty(), "may not be specified");
  forbid("volumeMode", text_at(spec, {"volumeMode"}, "Filesystem") != "Filesystem", "may not specify volumeMode other than Filesystem");
  if (inline_) return;
  if (!class_name.empty()) append_problems(dns1123_subdomain_problems(class_name), class_name, path + ".storageClassName", errors);
  check_one_of(spec, "volumeMode", path, {"Block", "Filesystem"}, errors);
}

/// Only volume types that a helper program mounts accept options from the older mount-options annotation.
void check_mount_options(const Json& volume, FieldErrors& errors) {
  constexpr const char* key = "volume.beta.kubernetes.io/mount-options";
  if (find(volume, {"metadata", "annotations", key}).is_null()) return;
  for (const char* type : {"gcePersistentDisk", "awsElasticBlockStore", "glusterfs", "nfs", "rbd", "quobyte", "iscsi", "cinder", "cephfs",
                           "azureFile", "vsphereVolume", "azureDisk", "photonPersistentDisk"}) {
    if (find(volume, {"spec", type}).is_object()) return;
  }
  errors.push_back(forbidden_value(std::string("metadata.annotations.") + key, "may not specify mount options for this volume type"));
}

void check_storage_class(const Json& object, FieldErrors& errors) {
  std::string provisioner = text_at(object, {"provisioner"});
  if (provisioner.empty()) {
    errors.push_back(required_value("provisioner"));
  } else {
    std::string folded = provisioner;
    for (char& c : folded) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    append_problems(qualified_name_problems(folded), folded, "provisioner", errors);
  }
  const Json& parameters = list_at(object, {"parameters"});
  if (parameters.size() > 512) errors.push_back(too_long("parameters", "may not be more than 512 bytes"));
  for (const auto& [key, value] : parameters.items()) {
    if (key.empty()) errors.push_back(invalid_text("parameters", key, "field can not be empty."));
  }
  if (!text_at(object, {"reclaimPolicy"}).empty()) check_one_of(object, "reclaimPolicy", "", {"Delete", "Retain"}, errors);
  check_one_of(object, "volumeBindingMode", "", {"Immediate", "WaitForFirstConsumer"}, errors);
}

void check_topologies(const Json& object, FieldErrors& errors) {
  const Json& topologies = list_at(object, {"allowedTopologies"});
  std::vector<std::map<std::string, std::set<std::string>>> seen;
  for (std::size_t i = 0; i < topologies.size(); ++i) {
    const std::string path = at_index("allowedTopologies", i) + ".matchLabelExpressions";
    std::map<std::string, std::set<std::string>> wanted;
    std::size_t position = 0;
    for (const Json& expression : list_at(topologies[i], {"matchLabelExpressions"})) {
      const std::string at = at_index(path, position++);
      const std::string key = text_at(expression, {"key"});
      const Json& values = list_at(expression, {"values"});
      if (values.empty()) errors.push_back(required_value(at + ".values"));
      std::set<std::string> distinct;
      for (std::size_t k = 0; k < values.size(); ++k) {
        const std::string value = values[k].get<std::string>();
        if (!distinct.insert(value).second) errors.push_back(duplicate_value(at_index(at + ".values", k), in_quotes(value)));
      }
      append_problems(qualified_name_problems(key), key, at + ".key", errors);
      if (!wanted.emplace(key, std::move(distinct)).second) errors.push_back(duplicate_value(at + ".key", in_quotes(key)));
    }
    // The real server compares with as many empty terms as there are terms, and then with those before this one.
    const std::size_t twins =
        static_cast<std::size_t>(std::count(seen.begin(), seen.end(), wanted)) + (wanted.empty() ? topologies.size() : 0);
    for (std::size_t k = 0; k < twins; ++k) errors.push_back(duplicate_value(path, "\"\""));
    seen.push_back(std::move(wanted));
  }
}

void check_driver(const Json& spec, FieldErrors& errors) {
  check_one_of(spec, "fsGroupPolicy", "spec", {"File", "None", "ReadWriteOnceWithFSType"}, errors);
  std::set<std::string> audiences;
  std::size_t position = 0;
  for (const Json& request : list_at(spec, {"tokenRequests"})) {
    const std::string at = at_index("spec.tokenRequests", position++);
    const std::string audience = text_at(request, {"audience"});
    if (!audiences.insert(audience).second) {
      errors.push_back(duplicate_value(at + ".audience", in_quotes(audience)));
      continue;
    }
    const Json& seconds = find(request, {"expirationSeconds"});
    if (!seconds.is_number()) continue;
    if (seconds.get<std::int64_t>() < 600) {
      errors.push_back(invalid_value(at + ".expirationSeconds", seconds.dump(), "may not specify a duration less than 10 minutes"));
    }
    if (seconds.get<std::int64_t>() > std::int64_t{1} << 32) {
      errors.push_back(invalid_value(at + ".expirationSeconds", seconds.dump(), "may not specify a duration larger than 2^32 seconds"));
    }
  }
  for (const Json& mode : list_at(spec, {"volumeLifecycleModes"})) {
    if (mode != "Persistent" && mode != "Ephemeral") {
      errors.push_back(unsupported_value("spec.volumeLifecycleModes", in_quotes(mode.get<std::string>()), {"Persistent", "Ephemeral"}));
    }
  }
}

void check_drivers_of_node(const Json& spec, FieldErrors& errors) {
  std::set<std::string> names;
  std::size_t position = 0;
  for (const Json& driver : list_at(spec, {"drivers"})) {
    const std::string at = at_index("spec.drivers", position++);
    const std::string name = text_at(driver, {"name"});
    const std::string node = text_at(driver, {"nodeID"});
    check_driver_name(name, at + ".name", errors);
    if (node.empty()) errors.push_back(required_value(at + ".nodeID"));
    if (node.size() > 256) errors.push_back(invalid_text(at + ".nodeID", node, "must be 256 characters or less"));
    check_not_negative(find(driver, {"allocatable"}), "count", at + ".allocatable", errors);
    if (!names.insert(name).second) errors.push_back(duplicate_value(at + ".name", in_quotes(name)));
    std::set<std::string> keys;
    for (const Json& each : list_at(driver, {"topologyKeys"})) {
      const std::string key = each.get<std::string>();
      if (key.empty()) errors.push_back(required_value(at));
      if (!keys.insert(key).second) errors.push_back(duplicate_value(at, in_quotes(key)));
      append_problems(qualified_name_problems(key), key, at, errors);
    }
  }
}

void check_attachment(const Json& spec, FieldErrors& errors) {
  const std::string attacher = text_at(spec, {"attacher"});
  const std::string node = text_at(spec, {"nodeName"});
  const Json& volume = find(spec, {"source", "persistentVolumeName"});
  const Json& inline_volume = find(spec, {"source", "inlineVolumeSpec"});
  if (attacher.empty()) errors.push_back(required_value("spec.attacher"));
  if (inline_volume.is_null() && volume.is_null()) {
    errors.push_back(required_value("spec.source", "must specify exactly one of inlineVolumeSpec and persistentVolumeName"));
  }
  if (inline_volume.is_object() && !volume.is_null()) {
    errors.push_back(forbidden_value("spec.source", "must specify exactly one of inlineVolumeSpec and persistentVolumeName"));
  }
  if (inline_volume.is_null() && volume == "") {
    errors.push_back(required_value("spec.source.persistentVolumeName", "must specify non empty persistentVolumeName"));
  }
  if (inline_volume.is_object() && volume.is_null()) check_volume_spec(inline_volume, "", true, "spec.source.inlineVolumeSpec", errors);
  append_problems(dns1123_subdomain_problems(node), node, "spec.nodeName", errors);
}

void check_runtime_class(const Json& object, FieldErrors& errors) {
  const std::string handler = text_at(object, {"handler"});
  append_problems(dns1123_label_problems(handler), handler, "handler", errors);
  for (const auto& [name, amount] : list_at(object, {"overhead", "podFixed"}).items()) {
    const std::string at = at_key("overhead.limits", name);
    check_container_resource_name(name, at, errors);
    check_resource_amount(name, amount, at, errors);
  }
  const Json& scheduling = find(object, {"scheduling"});
  check_labels(find(scheduling, {"nodeSelector"}), "scheduling.nodeSelector", errors);
  check_tolerations(scheduling, "scheduling.tolerations", errors);
  std::set<std::vector<std::string>> seen;
  std::size_t position = 0;
  for (const Json& each : list_at(scheduling, {"tolerations"})) {
    const std::string at = at_index("scheduling.tolerations", position++);
    const auto text = [&](const char* key) { return text_at(each, {key}); };
    if (seen.insert({text("key"), text("operator"), text("value"), text("effect")}).second) continue;
    errors.push_back(duplicate_value(at, "core.Toleration{Key:" + in_quotes(text("key")) + ", Operator:" + in_quotes(text("operator")) +
                                             ", Value:" + in_quotes(text("value")) + ", Effect:" + in_quotes(text("effect")) +
                                             ", TolerationSeconds:(*int64)(" +
                                             (each.contains("tolerationSeconds") ? "0xc000000000" : "nil") + ")}"));
  }
}

}  // namespace

void check_driver_name(const std::string& driver, const std::string& path, FieldErrors& errors) {
  if (driver.empty()) errors.push_back(required_value(path));
  if (driver.size() > 63) errors.push_back(too_long(path, "may not be more than 63 bytes"));
  std::string folded = driver;
  for (char& c : folded) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  append_problems(dns1123_subdomain_problems(folded), driver, path, errors);
}

void check_claim_spec(const Json& spec, const std::string& path, FieldErrors& errors) {
  if (list_at(spec, {"accessModes"}).empty()) errors.push_back(required_value(path + ".accessModes", "at least 1 access mode is required"));
  check_selector(find(spec, {"selector"}), path + ".selector", errors);
  check_access_modes(spec, path, errors);
  const Json& storage = find(spec, {"resources", "requests", "storage"});
  if (storage.is_null()) {
    errors.push_back(required_value(path + ".resources[storage]"));
  } else {
    check_positive_amount(storage, path + ".resources[storage]", errors);
  }
  const std::string class_name = text_at(spec, {"storageClassName"});
  if (!class_name.empty()) append_problems(dns1123_subdomain_problems(class_name), class_name, path + ".storageClassName", errors);
  check_one_of(spec, "volumeMode", path, {"Block", "Filesystem"}, errors);
  check_filling_source(find(spec, {"dataSource"}), path + ".dataSource", errors);
  check_filling_source(find(spec, {"dataSourceRef"}), path + ".dataSourceRef", errors);
  const Json& source = find(spec, {"dataSource"});
  const Json& reference = find(spec, {"dataSourceRef"});
  const auto differ = [&](const char* key) { return text_at(source, {key}) != text_at(reference, {key}); };
  if (!source.is_object() || !reference.is_object()) return;
  const char* const path_shown = "field.Path{}";  // the real server prints the field's path in place of its value
  if (!text_at(reference, {"namespace"}).empty()) {
    errors.push_back(invalid_value(path, path_shown, "may not be specified when dataSourceRef.namespace is specified"));
  } else if (differ("apiGroup") || differ("kind") || differ("name")) {
    errors.push_back(invalid_value(path, path_shown, "must match dataSourceRef"));
  }
}

void check_new_attachment(const Json& spec, FieldErrors& errors) {
  check_driver_name(text_at(spec, {"attacher"}), "spec.attacher", errors);
  const std::string volume = text_at(spec, {"source", "persistentVolumeName"});
  if (find(spec, {"source", "persistentVolumeName"}).is_string()) {
    append_problems(dns1123_subdomain_problems(volume), volume, "spec.source.persistentVolumeName", errors);
  }
}

void check_claim_status(const Json& status, FieldErrors& errors) {
  static const std::vector<std::string> phases = {"ControllerResizeInProgress", "ControllerResizeInfeasible", "NodeResizeInProgress",
                                                  "NodeResizeInfeasible", "NodeResizePending"};
  const auto check_sign = [&](const std::string& name, const std::string& amount, const char* list) {
    if (compare_quantities(amount, "0") >= 0) return true;
    errors.push_back(invalid_value(at_key(std::string("status.") + list, name), std::to_string((quantity_milli(amount) - 999) / 1000),
                                   "must be a valid resource quantity"));
    return false;
  };
  /// Of Kubernetes' own resource names, claims allow only `storage`.
  const auto is_known = [&](const std::string& name, const char* path) {
    const std::vector<std::string> problems = qualified_name_problems(name);
    append_problems(problems, name, path, errors);
    const bool foreign = name.find('/') != std::string::npos && name.find("kubernetes.io/") == std::string::npos;
    if (problems.empty() && !foreign && name != "storage") errors.push_back(unsupported_value(path, in_quotes(name), {"storage"}));
    return problems.empty() && (foreign || name == "storage");
  };
  for (const auto& [name, amount] : list_at(status, {"capacity"}).items()) (void)check_sign(name, amount.get<std::string>(), "capacity");
  for (const auto& [name, phase] : list_at(status, {"allocatedResourceStatuses"}).items()) {
    const char* path = "status.allocatedResourceStatus";
    (void)is_known(name, path);
    if (!lists_text(phases, phase.get<std::string>())) errors.push_back(unsupported_value(path, name, phases));
  }
  for (const auto& [name, amount] : list_at(status, {"allocatedResources"}).items()) {
    if (!is_known(name, "status.allocatedResources") || !check_sign(name, amount.get<std::string>(), "allocatedResources")) continue;
    check_resource_amount("storage", amount, at_key("status.allocatedResources", name), errors);
  }
}

void check_storage_kind(const Json& object, const Resource& resource, FieldErrors& errors) {
  const std::string& kind = resource.kind;
  const Json& spec = find(object, {"spec"});
  if (kind == "PersistentVolumeClaim") return check_claim_spec(spec, "spec", errors);
  if (kind == "PersistentVolume") {
    check_volume_spec(spec, text_at(object, {"metadata", "name"}), false, "spec", errors);
    return check_mount_options(object, errors);
  }
  if (kind == "VolumeAttributesClass" && text_at(object, {"driverName"}).empty()) errors.push_back(required_value("driverName"));
  if (kind == "StorageClass") {
    check_storage_class(object, errors);
    check_topologies(object, errors);
  }
  if (kind == "CSIDriver") check_driver(spec, errors);
  if (kind == "CSINode") check_drivers_of_node(spec, errors);
  if (kind == "VolumeAttachment") check_attachment(spec, errors);
  if (kind == "RuntimeClass") check_runtime_class(object, errors);
  if (kind == "CSIStorageCapacity") {
    const std::string name = text_at(object, {"storageClassName"});
    check_selector(find(object, {"nodeTopology"}), "nodeTopology", errors);
    append_problems(dns1123_subdomain_problems(name), name, "storageClassName", errors);
    const std::string capacity = text_at(object, {"capacity"}, "0");
    if (compare_quantities(capacity, "0") < 0) errors.push_back(invalid_text("capacity", capacity, "must be greater than or equal to 0"));
  }
}

/// The real server lets a label change to its newer name, and a label without a newer name change to "".
Json with_newer_labels(Json affinity, const Json& now) {
  static const std::map<std::string, std::string> newer = {{"failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone"},
                                                           {"failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region"},
                                                           {"beta.kubernetes.io/os", "kubernetes.io/os"},
                                                           {"beta.kubernetes.io/arch", "kubernetes.io/arch"},
                                                           {"beta.kubernetes.io/instance-type", "node.kubernetes.io/instance-type"}};
  const Json& terms = list_at(now, {"required", "nodeSelectorTerms"});
  for (std::size_t i = 0; i < list_at(affinity, {"required", "nodeSelectorTerms"}).size() && i < terms.size(); ++i) {
    for (const char* list : {"matchExpressions", "matchFields"}) {
      const Json& wanted = list_at(terms[i], {list});
      for (std::size_t k = 0; k < list_at(affinity["required"]["nodeSelectorTerms"][i], {list}).size() && k < wanted.size(); ++k) {
        Json& key = affinity["required"]["nodeSelectorTerms"][i][list][k]["key"];
        const auto found = newer.find(key.get<std::string>());
        const std::string name = found == newer.end() ? "" : found->second;
        if (text_at(wanted[k], {"key"}) == name) key = name;
      }
    }
  }
  return affinity;
}

/// A claim's spec is immutable, except for a storage class that is set later, and the size of a bound claim.
void check_claim_change(const Json& object, const Json& old, FieldErrors& errors) {
  constexpr const char* class_annotation = "volume.beta.kubernetes.io/storage-class";
  Json now = object.at("spec");
  Json then = old.at("spec");
  if (text_at(then, {"volumeName"}).empty()) {
    now.erase("volumeName");
    then.erase("volumeName");
  }
  const Json& annotation = find(object, {"metadata", "annotations", class_annotation});
  const Json& annotation_before = find(old, {"metadata", "annotations", class_annotation});
  const Json wanted_class = find(now, {"storageClassName"});
  const bool comes_later = wanted_class.is_string() && find(then, {"storageClassName"}).is_null() &&
                           (annotation_before.is_null() || wanted_class == annotation_before);
  if (comes_later) now.erase("storageClassName");
  const bool moves = comes_later && annotation_before.is_string() && (annotation.is_null() || annotation == annotation_before);
  if (!moves &&
      text_at(object, {"metadata", "annotations", class_annotation}) != text_at(old, {"metadata", "annotations", class_annotation})) {
    errors.push_back(invalid_text(std::string("metadata.annotations.") + class_annotation,
                                  annotation.is_string() ? annotation.get<std::string>() : "", "field is immutable"));
  }
  const std::string size = text_at(now, {"resources", "requests", "storage"}, "0");
  const std::string size_before = text_at(then, {"resources", "requests", "storage"}, "0");
  if (text_at(object, {"status", "phase"}) == "Bound") {
    if (find(now, {"resources", "requests"}).is_object()) now["resources"]["requests"]["storage"] = size_before;
    now.erase("volumeAttributesClassName");
    then.erase("volumeAttributesClassName");
  }
  if (now != then) {
    errors.push_back(forbidden_value("spec",
                                     "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound "
                                     "claims\n  core.PersistentVolumeClaimSpec{}\n"));
  }
  const std::string capacity = text_at(old, {"status", "capacity", "storage"}, "0");
  if (compare_quantities(size, size_before) < 0 && compare_quantities(size, capacity) <= 0) {
    errors.push_back(forbidden_value("spec.resources.requests.storage", "field can not be less than status.capacity"));
  }
  if (text_at(now, {"volumeMode"}) != text_at(then, {"volumeMode"})) {
    check_immutable(find(now, {"volumeMode"}), find(then, {"volumeMode"}), "volumeMode", errors);
  }
}

void check_storage_change(const Json& object, const Json& old, const Resource& resource, FieldErrors& errors) {
  const std::string& kind = resource.kind;
  if (kind == "PersistentVolumeClaim") check_claim_change(object, old, errors);
  if (kind == "PersistentVolume") {
    for (const char* type : volume_types) {
      Json source = find(object, {"spec", type});
      const Json& before = find(old, {"spec", type});
      // controllerExpandSecretRef may be added later.
      if (before.is_object() && !before.contains("controllerExpandSecretRef") && source.is_object()) {
        source.erase("controllerExpandSecretRef");
      }
      if (source == before) continue;
      errors.push_back(forbidden_value("spec.persistentvolumesource",
                                       "spec.persistentvolumesource is immutable after creation\n  core.PersistentVolumeSource{}\n"));
      break;
    }
    check_immutable(find(object, {"spec", "volumeMode"}), find(old, {"spec", "volumeMode"}), "volumeMode", errors);
    const Json& affinity = find(object, {"spec", "nodeAffinity"});
    const Json& affinity_before = find(old, {"spec", "nodeAffinity"});
    if (affinity_before.is_object() && affinity != with_newer_labels(affinity_before, affinity)) {
      errors.push_back(invalid_value("nodeAffinity", affinity.is_null() ? "\"null\"" : "core.VolumeNodeAffinity{}",
                                     "field is immutable, except for updating from beta label to GA"));
    }
  }
  if (kind == "StorageClass") {
    for (const char* key : {"parameters", "provisioner", "reclaimPolicy"}) {
      if (find(object, {key}) != find(old, {key})) {
        errors.push_back(forbidden_value(key, std::string("updates to ") + key + " are forbidden."));
      }
    }
    check_immutable(find(object, {"volumeBindingMode"}), find(old, {"volumeBindingMode"}), "volumeBindingMode", errors);
  }
  if (kind == "VolumeAttributesClass") {
    for (const char* key : {"driverName", "parameters"}) {
      if (find(object, {key}) != find(old, {key})) {
        errors.push_back(forbidden_value(key, std::string("updates to ") + key + " are forbidden."));
      }
    }
  }
  const auto changed = [&](std::initializer_list<std::string_view> path) { return find(object, path) != find(old, path); };
  if (kind == "VolumeAttachment" && changed({"spec"})) {
    errors.push_back(invalid_value("spec", "storage.VolumeAttachmentSpec{}", "field is immutable"));
  }
  // "attachedRequired" is the real server's spelling.
  if (kind == "CSIDriver") {
    check_immutable(find(object, {"spec", "attachRequired"}), find(old, {"spec", "attachRequired"}), "spec.attachedRequired", errors);
  }
  if (kind == "CSIDriver") {
    check_immutable(find(object, {"spec", "volumeLifecycleModes"}), find(old, {"spec", "volumeLifecycleModes"}),
                    "spec.volumeLifecycleModes", errors);
  }
  if (kind == "CSIStorageCapacity") {
    if (changed({"nodeTopology"})) {
      errors.push_back(invalid_value("nodeTopology", shown_selector(find(object, {"nodeTopology"})), "field is immutable"));
    }
    if (changed({"storageClassName"})) {
      errors.push_back(invalid_text("storageClassName", text_at(object, {"storageClassName"}), "field is immutable"));
    }
  }
  if (kind != "CSINode") return;
  for (const Json& before : list_at(old, {"spec", "drivers"})) {
    for (const Json& now : list_at(object, {"spec", "drivers"})) {
      if (find(now, {"name"}) == find(before, {"name"}) && now != before) {
        errors.push_back(invalid_value("CSINodeDriver", "storage.CSINodeDriver{}", "field is immutable"));
      }
    }
  }
}

}  // namespace skidpad::fakes::kube_apiserver
