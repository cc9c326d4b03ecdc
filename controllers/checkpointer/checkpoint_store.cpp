#include "controllers/checkpointer/checkpoint_store.hpp"

#include "harness/client/kubernetes/object.hpp"

namespace skidpad::controllers::checkpointer {

using runtime::ErrorCode;
using runtime::list_at;
using runtime::success;
using runtime::text_at;

namespace {

constexpr unsigned directory_mode = 0700;
constexpr unsigned file_mode = 0600;
constexpr std::uint64_t manifest_bytes_max = 4 << 20;

bool is_temporary(const std::string& name) { return name.starts_with(".") && name.ends_with(".tmp"); }

std::string parent_of(const Json& manifest) { return client::annotation(manifest, std::string(checkpoint_of_annotation)); }

/// Why a file is no checkpoint that a kubelet could run, or "".
std::string flaw_of(const Json& manifest, const std::string& file) {
  const std::string namespace_name = client::namespace_of(manifest), name = parent_of(manifest);
  const Json& containers = runtime::find(manifest, {"spec", "containers"});
  if (name.empty()) return "is no checkpoint";
  if (text_at(manifest, {"kind"}) != "Pod" || !containers.is_array() || containers.empty()) return "is no pod with containers";
  if (namespace_name.empty() || file != file_stem(namespace_name, name) + ".json") return "holds the checkpoint of " + namespace_name + "/" + name;
  return "";
}

/// The hostPath of a volume of this name, or "".
std::string host_path_of(const Json& manifest, const std::string& volume_name) {
  for (const Json& volume : list_at(manifest, {"spec", "volumes"})) {
    if (text_at(volume, {"name"}) == volume_name) return text_at(volume, {"hostPath", "path"});
  }
  return "";
}

}  // namespace

std::string CheckpointStore::path(const std::string& directory, const std::string& namespace_name, const std::string& name) const {
  return directory + "/" + file_stem(namespace_name, name) + ".json";
}

/// A disk that fails for a while must not make a checkpoint look as if it had never been made.
Result<std::string> CheckpointStore::read_manifest(const std::string& path) const {
  auto text = disk_.read(path, manifest_bytes_max);
  if (text) last_texts_[path] = text.value();
  const auto known = last_texts_.find(path);
  if (!text && text.error().code == ErrorCode::io && known != last_texts_.end()) return known->second;
  return text;
}

Result<void> CheckpointStore::read_directory(const std::string& directory, bool active, std::map<std::string, Stored>& found,
                                             std::vector<std::string>& problems) const {
  const auto names = disk_.list(directory);
  if (!names && names.error().code == ErrorCode::not_found) return success();
  if (!names) return names.error();
  for (const std::string& file : names.value()) {
    if (file.starts_with(".") || !file.ends_with(".json")) continue;
    const std::string path = directory + "/" + file;
    const auto text = read_manifest(path);
    if (!text && text.error().code == ErrorCode::not_found) continue;  // another program's, which goes just now
    auto manifest = text ? runtime::parse_json(text.value(), 100) : Result<Json>(text.error());
    // Other static pods of the node are none of our business.
    if (active && manifest && parent_of(manifest.value()).empty()) continue;
    const std::string flaw = manifest ? flaw_of(manifest.value(), file) : manifest.error().message;
    if (!flaw.empty()) {
      problems.push_back(path + ": " + flaw);
      continue;
    }
    Stored& stored = found[client::make_key(client::namespace_of(manifest.value()), parent_of(manifest.value()))];
    stored.namespace_name = client::namespace_of(manifest.value());
    stored.name = parent_of(manifest.value());
    stored.active = active;
    for (const Json& volume : list_at(manifest.value(), {"spec", "volumes"})) stored.mounts.insert(text_at(volume, {"hostPath", "path"}));
    if (stored.manifest.is_null()) stored.manifest = std::move(manifest.value());
  }
  return success();
}

Result<std::map<std::string, Stored>> CheckpointStore::read(std::vector<std::string>& problems) const {
  std::map<std::string, Stored> found;
  TRY(read_directory(directories_.inactive, false, found, problems));
  TRY(read_directory(directories_.active, true, found, problems));
  return found;
}

Result<std::string> CheckpointStore::store_data(const std::string& namespace_name, const std::string& pod, const Reference& reference,
                                                const Files& files) {
  const std::string directory = base_of(reference.kind) + "/" + namespace_name + "/" + pod + "/" + reference.name + "-" + content_hash(files);
  TRY(disk_.make_directories(directory, directory_mode));
  for (const auto& [name, content] : files) {
    const auto there = disk_.read(directory + "/" + name);
    if (there && there.value() == content) continue;
    TRY(disk_.write_atomically(directory + "/" + name, content, file_mode));
  }
  return directory;
}

Places CheckpointStore::places_in(const Json& manifest, const Json& parent) {
  Places places;
  for (const Json& volume : list_at(parent, {"spec", "volumes"})) {
    Reference reference;
    if (volume.contains("secret")) reference = {Reference::Kind::secret, text_at(volume, {"secret", "secretName"})};
    else if (volume.contains("configMap")) reference = {Reference::Kind::config_map, text_at(volume, {"configMap", "name"})};
    else continue;
    const std::string path = host_path_of(manifest, text_at(volume, {"name"}));
    if (!path.empty()) places[reference] = path;
  }
  return places;
}

Result<bool> CheckpointStore::write_if_changed(const std::string& path, const std::string& text) {
  const auto there = disk_.read(path, manifest_bytes_max);
  if (there && there.value() == text) return false;
  TRY(disk_.write_atomically(path, text, file_mode));
  last_texts_[path] = text;
  return true;
}

Result<bool> CheckpointStore::write_inactive(const Json& manifest) {
  TRY(disk_.make_directories(directories_.inactive, directory_mode));
  return write_if_changed(path(directories_.inactive, client::namespace_of(manifest), parent_of(manifest)), manifest.dump(2) + "\n");
}

Result<bool> CheckpointStore::activate(const Json& manifest) {
  TRY(disk_.make_directories(directories_.active, directory_mode));
  return write_if_changed(path(directories_.active, client::namespace_of(manifest), parent_of(manifest)), manifest.dump(2) + "\n");
}

Result<bool> CheckpointStore::remove_if_there(const std::string& path) {
  last_texts_.erase(path);
  return disk_.remove_if_there(path);
}

Result<bool> CheckpointStore::deactivate(const std::string& namespace_name, const std::string& name) { return remove_if_there(path(directories_.active, namespace_name, name)); }

Result<void> CheckpointStore::remove(const std::string& namespace_name, const std::string& name) {
  TRY(remove_if_there(path(directories_.inactive, namespace_name, name)));
  TRY(remove_if_there(path(directories_.active, namespace_name, name)));
  for (const std::string* base : {&directories_.secrets, &directories_.config_maps}) {
    const auto removed = disk_.remove_recursively(*base + "/" + namespace_name + "/" + name);
    if (!removed && removed.error().code != ErrorCode::not_found) return removed.error();
  }
  return success();
}

Result<void> CheckpointStore::collect_data(const std::string& base, const std::set<std::string>& wanted) {
  const auto namespaces = disk_.list(base);
  if (!namespaces) return success();
  for (const std::string& namespace_name : namespaces.value()) {
    const auto pods = disk_.list(base + "/" + namespace_name);
    if (!pods) continue;
    for (const std::string& pod : pods.value()) {
      const std::string pod_directory = base + "/" + namespace_name + "/" + pod;
      const auto versions = disk_.list(pod_directory);
      if (!versions) continue;
      std::size_t kept = 0;
      for (const std::string& version : versions.value()) {
        const std::string directory = pod_directory + "/" + version;
        if (!wanted.contains(directory)) {
          TRY(disk_.remove_recursively(directory));
          continue;
        }
        ++kept;
        const auto files = disk_.list(directory);
        for (const std::string& file : files ? files.value() : std::vector<std::string>()) {
          if (!is_temporary(file)) continue;
          TRY(remove_if_there(directory + "/" + file));
        }
      }
      if (kept > 0) continue;
      TRY(disk_.remove_recursively(pod_directory));
    }
  }
  return success();
}

Result<void> CheckpointStore::collect_temporary_files() {
  for (const std::string* directory : {&directories_.active, &directories_.inactive}) {
    const auto names = disk_.list(*directory);
    for (const std::string& name : names ? names.value() : std::vector<std::string>()) {
      // In the kubelet's own directory only those of copies are ours.
      const bool ours = *directory == directories_.inactive || name.find(".json.") != std::string::npos;
      if (!is_temporary(name) || !ours) continue;
      TRY(remove_if_there(*directory + "/" + name));
    }
  }
  return success();
}

Result<void> CheckpointStore::collect_garbage() {
  TRY(collect_temporary_files());
  std::vector<std::string> problems;
  TRY(const auto stored, read(problems));
  if (!problems.empty()) return success();  // nobody knows what an unreadable manifest mounts
  std::set<std::string> wanted;
  for (const auto& [key, checkpoint] : stored) wanted.insert(checkpoint.mounts.begin(), checkpoint.mounts.end());
  TRY(collect_data(directories_.secrets, wanted));
  return collect_data(directories_.config_maps, wanted);
}

Result<NewestAnswer> CheckpointStore::newest_answer() const {
  TRY(const std::string text, disk_.read(newest_answer_path(), manifest_bytes_max));
  const auto kept = runtime::parse_json(text, 10);
  const std::int64_t version = kept ? runtime::integer_at(kept.value(), {"version"}) : 0;
  const auto seen = kept ? client::time_at(kept.value(), {"seen"}) : std::nullopt;
  if (version <= 0 || !seen) return runtime::Error(ErrorCode::corrupt, newest_answer_path() + ": says neither version nor time");
  return NewestAnswer{static_cast<std::uint64_t>(version), *seen};
}

Result<void> CheckpointStore::keep_newest_answer(const NewestAnswer& answer) {
  TRY(disk_.make_directories(directories_.inactive, directory_mode));
  const Json kept = {{"version", answer.version}, {"seen", runtime::format_rfc3339(answer.seen)}};
  return disk_.write_atomically(newest_answer_path(), kept.dump() + "\n", file_mode);
}

}  // namespace skidpad::controllers::checkpointer
