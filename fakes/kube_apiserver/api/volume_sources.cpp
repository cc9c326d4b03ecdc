#include "fakes/kube_apiserver/api/volume_sources.hpp"

#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/kind_validation.hpp"
#include "fakes/kube_apiserver/api/names.hpp"
#include "harness/client/cel/text_patterns.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::bool_at;
using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

bool is_unset(const Json& value) { return value.is_null() || value == "" || (value.is_array() && value.empty()); }

void need(const Json& holder, std::initializer_list<const char*> keys, const std::string& path, FieldErrors& errors) {
  for (const char* key : keys) {
    if (is_unset(find(holder, {key}))) errors.push_back(required_value(path + "." + key));
  }
}

void check_number_to_255(const Json& holder, const char* key, const std::string& detail, const std::string& path, FieldErrors& errors) {
  const std::int64_t number = integer_at(holder, {key});
  if (number < 0 || number > 255) errors.push_back(invalid_value(path + "." + key, std::to_string(number), detail));
}

/// Checks a secretRef. In a PersistentVolume, which has no namespace, it must name the Secret's namespace.
void check_secret_reference(const Json& source, VolumeHolder holder, const std::string& path, FieldErrors& errors) {
  const Json& secret = find(source, {"secretRef"});
  if (!secret.is_object()) return;
  need(secret, {"name"}, path + ".secretRef", errors);
  if (holder == VolumeHolder::persistent_volume) need(secret, {"namespace"}, path + ".secretRef", errors);
}

/// The name of an iSCSI target or initiator.
void check_iscsi_name(const std::string& name, const std::string& path, VolumeHolder holder, FieldErrors& errors) {
  const std::string sort = name.substr(0, 3);
  const char* pattern = sort == "iqn"   ? R"(iqn\.\d{4}-\d{2}\.([a-zA-Z0-9.-]+)(:[^,;*&$|\s]+)$)"
                        : sort == "eui" ? "^eui.[a-zA-Z0-9]{16}$"
                        : sort == "naa" ? "^naa.[a-zA-Z0-9]{32}$"
                                        : nullptr;
  if (pattern == nullptr) {
    errors.push_back(invalid_text(
        path, name, holder == VolumeHolder::pod ? "must be valid format starting with iqn, eui, or naa" : "must be valid format"));
  } else if (!client::cel::has_match(name, pattern)) {
    errors.push_back(invalid_text(path, name, "must be valid format"));
  }
}

void check_iscsi(const Json& source, const std::string& path, const std::string& at, VolumeHolder holder, const std::string& volume,
                 FieldErrors& errors) {
  const std::string portal = text_at(source, {"targetPortal"});
  const Json& initiator = find(source, {"initiatorName"});
  const bool too_long_together = initiator.is_string() && (volume + ":" + portal).size() > 64;
  const char* const length_rule =
      "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified.";
  need(source, {"targetPortal"}, at, errors);
  if (too_long_together && holder == VolumeHolder::persistent_volume) {
    errors.push_back(invalid_text(at + ".targetportal", portal, length_rule));
  }
  if (const std::string name = text_at(source, {"iqn"}); name.empty()) {
    errors.push_back(required_value(at + ".iqn"));
  } else {
    check_iscsi_name(name, at + ".iqn", holder, errors);
  }
  check_number_to_255(source, "lun", "must be between 0 and 255, inclusive", at, errors);
  const Json& secret = find(source, {"secretRef"});
  if (!secret.is_object() && (bool_at(source, {"chapAuthDiscovery"}) || bool_at(source, {"chapAuthSession"}))) {
    errors.push_back(required_value(at + ".secretRef"));
  }
  if (secret.is_object() && holder == VolumeHolder::persistent_volume) need(secret, {"name"}, at + ".secretRef", errors);
  if (initiator.is_string()) check_iscsi_name(initiator.get<std::string>(), at + ".initiatorname", holder, errors);
  if (too_long_together && holder == VolumeHolder::pod) errors.push_back(invalid_text(path + ".name", volume, length_rule));
}

void check_fibre_channel(const Json& source, const std::string& at, FieldErrors& errors) {
  const Json& targets = list_at(source, {"targetWWNs"});
  const Json& ids = list_at(source, {"wwids"});
  if (targets.empty() && ids.empty()) {
    errors.push_back(required_value(at + ".targetWWNs", "must specify either targetWWNs or wwids, but not both"));
  }
  if (targets.empty()) return;
  if (!ids.empty()) {
    errors.push_back(invalid_value(at + ".targetWWNs", shown_list(targets), "targetWWNs and wwids can not be specified simultaneously"));
  }
  if (find(source, {"lun"}).is_null()) return errors.push_back(required_value(at + ".lun", "lun is required if targetWWNs is specified"));
  check_number_to_255(source, "lun", "must be between 0 and 255, inclusive", at, errors);
}

void check_azure_disk(const Json& source, const std::string& at, FieldErrors& errors) {
  need(source, {"diskName", "diskURI"}, at, errors);
  check_one_of(source, "cachingMode", at, {"None", "ReadOnly", "ReadWrite"}, errors);
  check_one_of(source, "kind", at, {"Dedicated", "Managed", "Shared"}, errors);
  const std::string kind = text_at(source, {"kind"}, "Shared");
  const std::string where = text_at(source, {"diskURI"});
  if (kind == "Managed" && !where.starts_with("/subscriptions/")) {
    errors.push_back(
        unsupported_value(at + ".diskURI", in_quotes(where),
                          {"/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}"}));
  } else if (kind != "Managed" && !where.starts_with("https://")) {
    errors.push_back(unsupported_value(at + ".diskURI", in_quotes(where),
                                       {"https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd"}));
  }
}

/// "host:port", with an address of several colons in brackets.
bool is_host_and_port(std::string_view text) {
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos) return false;
  std::string_view host = text.substr(0, colon);
  if (host.starts_with('[')) {
    if (!host.ends_with(']')) return false;
    host = host.substr(1, host.size() - 2);
  } else if (host.find(':') != std::string_view::npos) {
    return false;
  }
  return host.find_first_of("[]") == std::string_view::npos && text.find_first_of("[]", colon) == std::string_view::npos;
}

void check_quobyte(const Json& source, const std::string& at, FieldErrors& errors) {
  const char* const form = "must be a host:port pair or multiple pairs separated by commas";
  const std::string registry = text_at(source, {"registry"});
  if (registry.empty()) {
    errors.push_back(required_value(at + ".registry", form));
  } else if (text_at(source, {"tenant"}).size() >= 65) {
    errors.push_back(required_value(at + ".tenant", "must be a UUID and may not exceed a length of 64 characters"));
  } else {
    for (std::size_t start = 0; start <= registry.size();) {
      const std::size_t end = std::min(registry.find(',', start), registry.size());
      if (!is_host_and_port(std::string_view(registry).substr(start, end - start))) {
        errors.push_back(invalid_text(at + ".registry", registry, form));
      }
      start = end + 1;
    }
  }
  need(source, {"volume"}, at, errors);
}

void check_flocker(const Json& source, const std::string& at, FieldErrors& errors) {
  const std::string name = text_at(source, {"datasetName"});
  const bool has_id = !text_at(source, {"datasetUUID"}).empty();
  if (name.empty() && !has_id) errors.push_back(required_value(at, "one of datasetName and datasetUUID is required"));
  if (!name.empty() && has_id) {
    errors.push_back(invalid_text(at, "resource", "datasetName and datasetUUID can not be specified simultaneously"));
  }
  if (name.find('/') != std::string::npos) errors.push_back(invalid_text(at + ".datasetName", name, "must not contain '/'"));
}

void check_flex(const Json& source, const std::string& at, FieldErrors& errors) {
  need(source, {"driver"}, at, errors);
  for (const auto& [key, value] : list_at(source, {"options"}).items()) {
    std::string owner = "." + key.substr(0, key.find('/'));
    for (char& c : owner) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    if (owner.ends_with(".kubernetes.io") || owner.ends_with(".k8s.io")) {
      errors.push_back(invalid_text(at_key(at + ".options", key), key, "kubernetes.io and k8s.io namespaces are reserved"));
    }
  }
}

void check_storageos(const Json& source, const std::string& at, VolumeHolder holder, FieldErrors& errors) {
  need(source, {"volumeName"}, at, errors);
  for (const char* key : {"volumeName", "volumeNamespace"}) {
    const std::string name = text_at(source, {key});
    if (!name.empty()) append_problems(dns1123_label_problems(name), name, at + "." + key, errors);
  }
  check_secret_reference(source, holder, at, errors);
}

void check_host_path(const Json& source, const std::string& at, FieldErrors& errors) {
  const std::string where = text_at(source, {"path"});
  if (where.empty()) return errors.push_back(required_value(at + ".path"));
  check_no_steps_back(where, at + ".path", errors);
  check_one_of(source, "type", at, {"", "BlockDevice", "CharDevice", "Directory", "DirectoryOrCreate", "File", "FileOrCreate", "Socket"},
               errors);
}

void check_csi(const Json& source, const std::string& at, VolumeHolder holder, FieldErrors& errors) {
  check_driver_name(text_at(source, {"driver"}), at + ".driver", errors);
  if (holder == VolumeHolder::pod) {
    const Json& secret = find(source, {"nodePublishSecretRef"});
    const std::string name = text_at(secret, {"name"});
    if (secret.is_object() && name.empty()) errors.push_back(required_value(at + ".nodePublishSecretRef.name"));
    if (!name.empty()) append_problems(dns1123_subdomain_problems(name), name, at + ".name", errors);
    return;
  }
  need(source, {"volumeHandle"}, at, errors);
  for (const char* key : {"controllerPublishSecretRef", "controllerExpandSecretRef", "nodePublishSecretRef", "nodeExpandSecretRef"}) {
    const Json& secret = find(source, {key});
    if (!secret.is_object()) continue;
    const std::string path = at + "." + key;
    const std::string name = text_at(secret, {"name"});
    const std::string space = text_at(secret, {"namespace"});
    need(secret, {"name"}, path, errors);
    if (!name.empty()) append_problems(dns1123_subdomain_problems(name), name, path + ".name", errors);
    need(secret, {"namespace"}, path, errors);
    if (!space.empty()) append_problems(dns1123_label_problems(space), space, path + ".namespace", errors);
  }
}

}  // namespace

void check_volume_source(const Json& source, std::string_view kind, const std::string& path, VolumeHolder holder, const std::string& volume,
                         FieldErrors& errors) {
  const std::string at = path + "." + std::string(kind == "gcePersistentDisk" ? "persistentDisk" : kind);
  const bool persistent = holder == VolumeHolder::persistent_volume;
  if (kind == "hostPath") return check_host_path(source, at, errors);
  if (kind == "iscsi") return check_iscsi(source, path, at, holder, volume, errors);
  if (kind == "fc") return check_fibre_channel(source, at, errors);
  if (kind == "azureDisk") return check_azure_disk(source, at, errors);
  if (kind == "quobyte") return check_quobyte(source, at, errors);
  if (kind == "flocker") return check_flocker(source, at, errors);
  if (kind == "flexVolume") return check_flex(source, at, errors);
  if (kind == "storageos") return check_storageos(source, at, holder, errors);
  if (kind == "csi") return check_csi(source, at, holder, errors);
  if (kind == "gitRepo") {
    need(source, {"repository"}, at, errors);
    check_descending_path(text_at(source, {"directory"}), at + ".directory", errors);
  } else if (kind == "gcePersistentDisk" || kind == "awsElasticBlockStore") {
    need(source, {kind == "gcePersistentDisk" ? "pdName" : "volumeID"}, at, errors);
    check_number_to_255(source, "partition", "must be between 1 and 255, inclusive", at, errors);
  } else if (kind == "glusterfs") {
    need(source, {"endpoints", "path"}, at, errors);
    const Json& space = find(source, {"endpointsNamespace"});
    if (!persistent || !space.is_string()) return;
    if (space == "") {
      return errors.push_back(
          invalid_text(at + ".endpointsNamespace", "", "if the endpointnamespace is set, it must be a valid namespace name"));
    }
    append_problems(dns1123_label_problems(space.get<std::string>()), space.get<std::string>(), at + ".endpointsNamespace", errors);
  } else if (kind == "nfs") {
    need(source, {"server", "path"}, at, errors);
    const std::string where = text_at(source, {"path"});
    if (!where.starts_with('/')) errors.push_back(invalid_text(at + ".path", where, "must be an absolute path"));
  } else if (kind == "local") {
    need(source, {"path"}, at, errors);
    check_no_steps_back(text_at(source, {"path"}), at + ".path", errors);
  } else if (kind == "cinder") {
    need(source, {"volumeID"}, at, errors);
    check_secret_reference(source, holder, at, errors);
  } else if (kind == "azureFile") {
    need(source, {"secretName", "shareName"}, at, errors);
    if (persistent && find(source, {"secretNamespace"}) == "") errors.push_back(required_value(at + ".secretNamespace"));
  } else if (kind == "rbd") {
    need(source, {"monitors", "image"}, at, errors);
  } else if (kind == "cephfs") {
    need(source, {"monitors"}, at, errors);
  } else if (kind == "scaleIO") {
    need(source, {"gateway", "system", "volumeName"}, at, errors);
  } else if (kind == "vsphereVolume") {
    need(source, {"volumePath"}, at, errors);
  } else if (kind == "photonPersistentDisk") {
    need(source, {"pdID"}, at, errors);
  } else if (kind == "portworxVolume") {
    need(source, {"volumeID"}, at, errors);
  } else if (kind == "persistentVolumeClaim") {
    need(source, {"claimName"}, at, errors);
  }
}

}  // namespace skidpad::fakes::kube_apiserver
