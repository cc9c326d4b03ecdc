#include "harness/scenario/install/manifest_file.hpp"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <cstdio>
#include <fstream>
#include <set>

#include "harness/client/kubernetes/object.hpp"
#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/runtime/yaml_scalar.hpp"
#include "harness/scenario/document.hpp"

namespace skidpad::scenario {
namespace {

constexpr std::size_t manifest_values_max = 4'000'000, manifest_depth_max = 200, manifest_folder_entries_max = 100'000;

std::string line_in_manifest(const std::string& file, Position position, const std::string& what) {
  return runtime::printable(file + ":" + std::to_string(position.line) + ":" + std::to_string(position.column) + ": " + what);
}

class ManifestReader {
 public:
  explicit ManifestReader(std::string file) : file_(std::move(file)) {}

  std::vector<Manifest> read(std::string_view bytes) && {
    if (bytes.size() > manifest_bytes_max) {
      refuse({}, "is too large; expected at most " + std::to_string(manifest_bytes_max >> 20) + " MiB");
    }
    // The YAML parser reads all of a flow list before its values can be counted.
    if (std::cmp_greater(std::ranges::count(bytes, ','), manifest_values_max)) {
      read_as_json(std::string(bytes), "has too many values; expected at most " + std::to_string(manifest_values_max));
      return std::move(manifests_);
    }
    auto trees = runtime::parse_yaml_documents_as_written(bytes, manifest_values_max);
    if (!trees) read_as_json(std::string(bytes), trees.error().message);
    for (std::size_t i = 0; trees && i < trees.value().size(); ++i) {
      const auto tree = std::make_shared<const Value>(std::move(trees.value()[i]));
      refuse_joined_documents(*tree);
      add(as_json(*tree), tree);
    }
    return std::move(manifests_);
  }

 private:
  [[noreturn]] void refuse(Position position, const std::string& what) const { throw UsageError(line_in_manifest(file_, position, what)); }

  /// The YAML parser does not know all escapes of JSON.
  void read_as_json(std::string text, const std::string& yaml_error) {
    (void)runtime::make_plain_text(text);
    if (auto json = runtime::parse_json(text, manifest_depth_max)) return add(std::move(json.value()), nullptr);
    Position position;
    int prefix_length = 0;
    std::sscanf(yaml_error.c_str(), "yaml: line %zu, column %zu: %n", &position.line, &position.column, &prefix_length);
    const std::string what = yaml_error.substr(static_cast<std::size_t>(prefix_length));
    if (what.find("; expected") != std::string::npos) refuse(position, what);
    refuse(position, what + "; expected valid YAML or JSON" + (text.find("{{") == std::string::npos ? "" : ", not a template"));
  }

  /// In nested maps the last of two equal keys wins, as in kubectl and helm. At the top level that would hide a whole object.
  void refuse_joined_documents(const Value& tree) const {
    for (const Entry& entry : tree.entries) {
      if ((entry.key == "apiVersion" || entry.key == "kind") && tree.find(entry.key) != &entry) {
        refuse(entry.key_position, entry.key + ": is given twice; expected a line `---` between two objects");
      }
    }
  }

  Json as_json(const Value& tree) const {
    if (!tree.is_list() && !tree.is_map()) return runtime::yaml_scalar_as_json(tree);
    Json json = tree.is_list() ? Json::array() : Json::object();
    for (const Entry& entry : tree.entries) {
      if (tree.is_list()) json.push_back(as_json(entry.value));
      else if (entry.key == "<<" && !entry.is_key_quoted) merge(entry.value, json);
      else json[entry.key] = as_json(entry.value);
    }
    return json;
  }

  void merge(const Value& tree, Json& into) const {
    if (tree.is_list()) {
      for (const Entry& entry : tree.entries) merge(entry.value, into);
      return;
    }
    if (!tree.is_map()) refuse(tree.position, "<<: is a single value; expected a map or a list of maps");
    const Json merged = as_json(tree);
    for (const auto& member : merged.items()) {
      if (!into.contains(member.key())) into[member.key()] = member.value();
    }
  }

  void add_items(Json items, const std::shared_ptr<const Value>& owner, const Value* trees) {
    const bool has_places = trees != nullptr && trees->entries.size() == items.size();
    for (std::size_t i = 0; i < items.size(); ++i) {
      add(std::move(items[i]), has_places ? std::shared_ptr<const Value>(owner, &trees->entries[i].value) : nullptr);
    }
  }

  void add_list(Json list, const std::shared_ptr<const Value>& tree) {
    std::string kind = runtime::text_at(list, {"kind"});
    kind.resize(kind.size() - std::string_view("List").size());
    for (Json& item : list["items"]) {  // the API omits the items' apiVersion and kind, as in a PodList
      if (item.is_object() && !item.contains("kind") && !kind.empty()) item.update({{"apiVersion", list["apiVersion"]}, {"kind", kind}});
    }
    add_items(std::move(list["items"]), tree, tree ? tree->find_value("items") : nullptr);
  }

  void add(Json object, const std::shared_ptr<const Value>& tree) {
    const Position position = tree ? tree->position : Position{};
    if (object.is_array()) return add_items(std::move(object), tree, tree.get());
    if (!object.is_object()) refuse(position, "is a single value; expected a Kubernetes object with apiVersion and kind");
    if (object.empty()) return;
    for (const std::string key : {"apiVersion", "kind"}) {
      if (runtime::text_at(object, {key}).empty()) {
        refuse(position, key + ": is missing; expected a Kubernetes object with apiVersion and kind");
      }
    }
    const bool is_list = runtime::text_at(object, {"kind"}).ends_with("List") && object.contains("items") &&
                         (object["items"].is_array() || object["items"].is_null());
    if (is_list) return add_list(std::move(object), tree);
    manifests_.push_back({std::move(object), file_, position.line, tree});
  }

  std::string file_;
  std::vector<Manifest> manifests_;
};

/// The first word of a message that is the path of a field in the object; "" if there is none.
std::string_view field_named_in(std::string_view message, const Value& object) {
  while (!message.empty()) {
    std::string_view word = message.substr(0, message.find_first_of(" \":,;"));
    message.remove_prefix(std::min(word.size() + 1, message.size()));
    word.remove_prefix(std::min(word.find_first_not_of(".["), word.size()));
    const std::size_t dot = word.find_first_of(".["), bracket = word.rfind('[');
    const bool is_closed = bracket == std::string_view::npos || word.find(']', bracket) != std::string_view::npos;
    if (dot != std::string_view::npos && is_closed && object.find(word.substr(0, dot)) != nullptr) return word;
  }
  return "";
}

}  // namespace

std::vector<Manifest> parse_manifests(std::string_view bytes, const std::string& file) { return ManifestReader(file).read(bytes); }

std::string read_manifest_bytes(const std::filesystem::path& file) {
  const auto refusal = [&file](const std::string& what) { return UsageError(line_in_manifest(file.string(), {}, what)); };
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(file, error);
  if (error) throw refusal("cannot be read (" + error.message() + "); expected a regular file");
  if (size > manifest_bytes_max) {
    throw refusal("has " + std::to_string(size) + " bytes; expected at most " + std::to_string(manifest_bytes_max >> 20) + " MiB");
  }
  std::string bytes(size, '\0');
  if (!std::ifstream(file, std::ios::binary).read(bytes.data(), static_cast<std::streamsize>(size))) {
    throw refusal("cannot be read; expected a readable file");
  }
  return bytes;
}

std::vector<std::filesystem::path> manifest_files_in(const std::filesystem::path& path) {
  std::error_code error, ignored;
  if (!std::filesystem::is_directory(path, error)) return {path};
  std::vector<std::filesystem::path> files;
  std::size_t seen = 0;
  std::set folders{std::filesystem::canonical(path, ignored)};  // links may lead to a folder twice, or form a loop
  for (std::filesystem::recursive_directory_iterator at(path, std::filesystem::directory_options::follow_directory_symlink, error), end;
       !error && at != end; at.increment(error)) {
    if (++seen > manifest_folder_entries_max) {
      throw UsageError(line_in_manifest(
          path.string(), {}, "holds more than " + std::to_string(manifest_folder_entries_max) + " files; expected a folder of manifests"));
    }
    const std::string extension = boost::to_lower_copy(at->path().extension().string());
    if (at->path().filename().string().starts_with('.')) {
      at.disable_recursion_pending();
    } else if (at->is_directory(ignored) && !folders.insert(std::filesystem::canonical(at->path(), ignored)).second) {
      at.disable_recursion_pending();
    } else if ((extension == ".yaml" || extension == ".yml" || extension == ".json") && !at->is_directory(ignored)) {
      files.push_back(at->path());
    }
  }
  if (error) throw UsageError(line_in_manifest(path.string(), {}, "cannot be read (" + error.message() + "); expected a readable folder"));
  std::ranges::sort(files);
  return files;
}

std::vector<Manifest> read_manifests(const std::filesystem::path& path) {
  std::vector<Manifest> manifests;
  for (const std::filesystem::path& file : manifest_files_in(path)) {
    std::ranges::move(parse_manifests(read_manifest_bytes(file), file.string()), std::back_inserter(manifests));
  }
  return manifests;
}

std::string manifest_title(const Json& object) {
  return runtime::text_at(object, {"kind"}) + (client::name_of(object).empty() ? "" : " " + client::key_of(object));
}

std::string manifest_error(const Manifest& manifest, const std::string& what) {
  const Position position = manifest.source ? locate(*manifest.source, field_named_in(what, *manifest.source)) : Position{manifest.line, 1};
  return line_in_manifest(manifest.file, position, manifest_title(manifest.object) + ": " + what);
}

}  // namespace skidpad::scenario
