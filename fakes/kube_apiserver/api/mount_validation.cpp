#include "fakes/kube_apiserver/api/mount_validation.hpp"

#include "fakes/kube_apiserver/api/field_checks.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::bool_at;
using runtime::find;
using runtime::list_at;
using runtime::text_at;

/// Whether an item of the list has this text at `key`. An empty text matches too, as in the real server.
bool holds_text(const Json& list, const char* key, const std::string& wanted) {
  return std::any_of(list.begin(), list.end(), [&](const Json& each) { return text_at(each, {key}) == wanted; });
}

/// The real server's errors here mostly give the path of the list, not of the mount.
void check_mount_details(const Json& mount, const Json& container, const std::string& path, const std::string& mount_path,
                         FieldErrors& errors) {
  check_descending_path(text_at(mount, {"subPath"}), path + ".subPath", errors);
  const std::string expression = text_at(mount, {"subPathExpr"});
  if (!expression.empty() && !text_at(mount, {"subPath"}).empty()) {
    errors.push_back(invalid_text(mount_path + ".subPathExpr", expression, "subPathExpr and subPath are mutually exclusive"));
  }
  check_descending_path(text_at(mount, {"subPathExpr"}), path + ".subPathExpr", errors);
  check_one_of(mount, "mountPropagation", path, {"Bidirectional", "HostToContainer", "None"}, errors);
  if (text_at(mount, {"mountPropagation"}) == "Bidirectional" && !bool_at(container, {"securityContext", "privileged"})) {
    errors.push_back(
        forbidden_value(path + ".mountPropagation", "Bidirectional mount propagation is available only to privileged containers"));
  }
  check_one_of(mount, "recursiveReadOnly", path, {"Disabled", "Enabled", "IfPossible"}, errors);
  if (const std::string recursive = text_at(mount, {"recursiveReadOnly"}); recursive == "Enabled" || recursive == "IfPossible") {
    if (!bool_at(mount, {"readOnly"})) {
      errors.push_back(forbidden_value(path + ".recursiveReadOnly", "may only be specified when readOnly is true"));
    }
    if (text_at(mount, {"mountPropagation"}, "None") != "None") {
      errors.push_back(
          forbidden_value(path + ".recursiveReadOnly", "may only be specified when mountPropagation is None or not specified"));
    }
  }
}

void check_mounts(const Json& container, const std::string& path, const Json& volumes, FieldErrors& errors) {
  std::size_t position = 0;
  std::vector<std::string> paths;
  for (const Json& mount : list_at(container, {"volumeMounts"})) {
    const std::string at = at_index(path + ".volumeMounts", position++);
    const std::string volume = text_at(mount, {"name"});
    const bool known = std::any_of(volumes.begin(), volumes.end(), [&](const Json& each) { return text_at(each, {"name"}) == volume; });
    if (volume.empty()) errors.push_back(required_value(at + ".name"));
    if (!known) errors.push_back(not_found_value(at + ".name", in_quotes(volume)));
    const std::string where = text_at(mount, {"mountPath"});
    if (where.empty()) errors.push_back(required_value(at + ".mountPath"));
    if (std::find(paths.begin(), paths.end(), where) != paths.end()) {
      errors.push_back(invalid_text(at + ".mountPath", where, "must be unique"));
    }
    paths.push_back(where);
    const Json& devices = list_at(container, {"volumeDevices"});
    if (holds_text(devices, "name", volume)) {
      errors.push_back(invalid_text(at + ".name", volume, "must not already exist in volumeDevices"));
    }
    if (holds_text(devices, "devicePath", where)) {
      errors.push_back(invalid_text(at + ".mountPath", where, "must not already exist as a path in volumeDevices"));
    }
    check_mount_details(mount, container, path + ".volumeMounts", at, errors);
  }
}

void check_devices(const Json& container, const std::string& path, const Json& volumes, FieldErrors& errors) {
  const Json& mounts = list_at(container, {"volumeMounts"});
  std::size_t position = 0;
  std::set<std::string> names;
  std::set<std::string> paths;
  for (const Json& device : list_at(container, {"volumeDevices"})) {
    const std::string at = at_index(path + ".volumeDevices", position++);
    const std::string name = text_at(device, {"name"});
    const std::string where = text_at(device, {"devicePath"});
    const auto volume = std::find_if(volumes.begin(), volumes.end(), [&](const Json& each) { return text_at(each, {"name"}) == name; });
    if (name.empty()) errors.push_back(required_value(at + ".name"));
    if (names.contains(name)) errors.push_back(invalid_text(at + ".name", name, "must be unique"));
    if (volume == volumes.end()) {
      errors.push_back(not_found_value(at + ".name", in_quotes(name)));
    } else if (!volume->contains("persistentVolumeClaim") && !volume->contains("ephemeral")) {
      errors.push_back(
          invalid_text(at + ".name", name, "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode"));
    }
    if (where.empty()) errors.push_back(required_value(at + ".devicePath"));
    if (paths.contains(where)) errors.push_back(invalid_text(at + ".devicePath", where, "must be unique"));
    if (("/" + where + "/").find("/../") != std::string::npos) {
      errors.push_back(invalid_text(at + ".devicePath", where, "can not contain backsteps ('..')"));
    } else {
      paths.insert(where);
    }
    if (holds_text(mounts, "name", name)) errors.push_back(invalid_text(at + ".name", name, "must not already exist in volumeMounts"));
    if (holds_text(mounts, "mountPath", where)) {
      errors.push_back(invalid_text(at + ".devicePath", where, "must not already exist as a path in volumeMounts"));
    }
    if (!name.empty()) names.insert(name);
  }
}

}  // namespace

void check_mounts_and_devices(const Json& container, const std::string& path, const Json& volumes, FieldErrors& errors) {
  check_mounts(container, path, volumes, errors);
  check_devices(container, path, volumes, errors);
}

}  // namespace skidpad::fakes::kube_apiserver
