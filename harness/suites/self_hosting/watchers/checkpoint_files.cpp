#include "harness/suites/self_hosting/watchers/checkpoint_files.hpp"

#include "harness/runtime/base64.hpp"

namespace skidpad::scenario {

using runtime::find;
using runtime::list_at;
using runtime::Task;
using runtime::text_at;

namespace {

constexpr std::string_view node_directory = "/etc/kubernetes/";

std::string file_of(const std::string& pod, bool active) {
  return std::string(node_directory) + (active ? "manifests/" : "inactive-manifests/") + "kube-system-" + pod.substr(pod.find('/') + 1) + ".json";
}

bool any_below(const FileModes& files, const std::string& prefix) {
  const auto next = files.lower_bound(prefix);
  return next != files.end() && next->first.starts_with(prefix);
}

/// Each version of a Secret or ConfigMap of the pod has a directory of its own.
std::set<std::string> versions_of(const std::string& pod, const FileModes& files) {
  std::set<std::string> versions;
  for (const char* kind : {"checkpoint-secrets/", "checkpoint-configmaps/"}) {
    const std::string prefix = std::string(node_directory) + kind + pod + "/";
    for (auto next = files.lower_bound(prefix); next != files.end() && next->first.starts_with(prefix); ++next) versions.insert(next->first.substr(0, next->first.rfind('/')));
  }
  return versions;
}

/// What only an API server or a scheduler could make sense of, and what others may not read.
std::vector<std::string> flaws_of(const Json& manifest, unsigned mode) {
  std::vector<std::string> flaws;
  for (const char* field : {"serviceAccountName", "nodeSelector", "affinity", "nodeName"}) {
    if (find(manifest, {"spec", field}).is_null()) continue;
    flaws.push_back(std::string("has spec.") + field);
  }
  if (manifest.contains("status")) flaws.push_back("has a status");
  for (const Json& volume : list_at(manifest, {"spec", "volumes"})) {
    if (volume.contains("secret") || volume.contains("configMap")) flaws.push_back("mounts " + text_at(volume, {"name"}) + " from the API");
  }
  if ((mode & 077) != 0) flaws.push_back("can be read by others");
  return flaws;
}

/// The API's object behind a volume, as objects_ names it; "" if there is none.
std::string source_of(const Json& volume) {
  if (volume.contains("secret")) return "secret/" + text_at(volume, {"secret", "secretName"});
  return volume.contains("configMap") ? "configMap/" + text_at(volume, {"configMap", "name"}) : "";
}

/// On this disk; a manifest may name it by where the disk lies on its host.
std::string directory_in(const Json& manifest, const std::string& volume_name) {
  for (const Json& volume : list_at(manifest, {"spec", "volumes"})) {
    const std::string path = text_at(volume, {"hostPath", "path"});
    if (text_at(volume, {"name"}) == volume_name && path.find(node_directory) != std::string::npos) return path.substr(path.find(node_directory));
  }
  return "";
}

}  // namespace

std::string copy_of(const std::string& pod, const FileModes& files) {
  if (files.contains(file_of(pod, true))) return "active";
  return files.contains(file_of(pod, false)) ? "inactive" : "none";
}

Task<bool> CheckpointFiles::begin_look() {
  bool is_complete = true;
  std::map<std::string, client::ObjectPointer> objects;
  for (const auto& [kind, type] : {std::pair("secret/", &client::types::secrets), std::pair("configMap/", &client::types::config_maps)}) {
    client::ListOptions own;
    own.namespace_name = "kube-system";
    auto listed = co_await api_.list(*type, std::move(own));
    is_complete = is_complete && listed.has_value();
    if (!listed) continue;
    for (const auto& object : listed.value().items) objects[kind + client::name_of(*object)] = object;
  }
  objects_ = std::move(objects);
  co_return is_complete;
}

Task<CheckpointFiles::Finding> CheckpointFiles::look_at(std::string pod, std::string node, std::string copy, Json volumes, FileModes files) {
  Finding finding;
  if (copy == "none") {
    const bool any = any_below(files, std::string(node_directory) + "checkpoint-secrets/" + pod + "/") || any_below(files, std::string(node_directory) + "checkpoint-configmaps/" + pod + "/");
    finding.data = any ? "partial" : "none";
    co_return finding;
  }
  const std::string path = file_of(pod, copy == "active");
  auto text = co_await machines_.read_file(node, path);
  if (!text) co_return seen_[pod].second;  // it goes just now
  std::set<std::string> versions = versions_of(pod, files);
  std::string of = path + text.value() + std::to_string(versions.size());
  for (const Json& volume : volumes) {
    const auto object = objects_.find(source_of(volume));
    if (object != objects_.end()) of += client::resource_version_of(*object->second) + ",";
  }
  // Old data may be mended where it lies, under the same manifest.
  if (seen_[pod].first == of && seen_[pod].second.data != "stale") co_return seen_[pod].second;
  const auto manifest = runtime::parse_json(text.value());
  if (manifest) finding.flaws = flaws_of(manifest.value(), files.at(path));
  else finding.flaws.push_back("cannot be read: " + manifest.error().message);
  finding.data = "whole";
  for (const Json& volume : volumes) {
    if (source_of(volume).empty() || !manifest) continue;
    const std::string directory = directory_in(manifest.value(), text_at(volume, {"name"}));
    const auto object = objects_.find(source_of(volume));
    if (object == objects_.end() && (runtime::bool_at(volume, {"secret", "optional"}) || runtime::bool_at(volume, {"configMap", "optional"}))) continue;
    const bool there = !directory.empty() && any_below(files, directory + "/");
    const bool current = there && (object == objects_.end() || co_await is_current(node, directory, *object->second));
    if (!there) finding.data = "partial";
    else if (!current && finding.data == "whole") finding.data = "stale";
  }
  if (manifest) {
    for (const Json& volume : list_at(manifest.value(), {"spec", "volumes"})) versions.erase(directory_in(manifest.value(), text_at(volume, {"name"})));
    if (finding.data == "whole" && !versions.empty()) finding.data = "surplus";
  }
  seen_[pod] = {of, finding};
  co_return finding;
}

Task<bool> CheckpointFiles::is_current(std::string node, std::string directory, Json object) {
  const bool secret = text_at(object, {"kind"}) != "ConfigMap";
  for (const auto& [key, value] : list_at(object, {"data"}).items()) {
    auto held = co_await machines_.read_file(node, directory + "/" + key);
    if (!held || (secret ? runtime::base64_encode(held.value()) : held.value()) != value.get<std::string>()) co_return false;
  }
  co_return true;
}

}  // namespace skidpad::scenario
