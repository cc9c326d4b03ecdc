#include "harness/driver/adopted/user_kubeconfig.hpp"

#include <filesystem>
#include <sstream>

#include "harness/runtime/joined.hpp"
#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::driver::adopted {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::text_at;

namespace {

struct MergedKubeconfig {
  std::string current_context;
  std::map<std::string, Json> clusters, users, contexts;  ///< entries by name
};

/// A relative path is resolved against the file that contains it. A command without a slash is not a path: it is looked up on PATH.
Json with_absolute_paths(Json entry, const std::filesystem::path& directory) {
  for (const char* field :
       {"/cluster/certificate-authority", "/user/client-certificate", "/user/client-key", "/user/tokenFile", "/user/exec/command"}) {
    const Json::json_pointer pointer(field);
    if (!entry.contains(pointer) || !entry[pointer].is_string()) continue;
    const std::string path = runtime::word_of(entry[pointer].get<std::string>());
    if (path.empty() || (pointer.back() == "command" && path.find('/') == std::string::npos)) continue;
    entry[pointer] = (directory / path).string();
  }
  return entry;
}

Result<void> merge_file(runtime::Disk& disk, const std::string& file, MergedKubeconfig& merged) {
  TRY(const std::string text, disk.read(file));
  TRY(const Json document, runtime::parse_yaml(text));
  if (!document.is_object() && !document.is_null()) {
    return Error(ErrorCode::invalid, "is no mapping; expected clusters, contexts and users");
  }
  if (merged.current_context.empty()) merged.current_context = runtime::word_of(text_at(document, {"current-context"}));
  const std::filesystem::path directory = std::filesystem::absolute(file).parent_path();
  for (const auto& [key, entries] :
       {std::pair("clusters", &merged.clusters), std::pair("users", &merged.users), std::pair("contexts", &merged.contexts)}) {
    for (const Json& entry : runtime::list_at(document, {key})) {
      entries->emplace(text_at(entry, {"name"}), with_absolute_paths(entry, directory));
    }
  }
  return runtime::success();
}

Result<Json> keep_context(const MergedKubeconfig& merged, const std::string& name) {
  if (merged.contexts.empty()) return Error(ErrorCode::invalid, "is empty or has no context; expected clusters, contexts and users");
  if (name.empty()) {
    return Error(ErrorCode::invalid,
                 "current-context is missing; expected the name of one of its contexts, as `kubectl config use-context` writes it");
  }
  const auto context = merged.contexts.find(name);
  if (context == merged.contexts.end()) {
    std::vector<std::string> names;
    std::ranges::transform(merged.contexts, std::back_inserter(names), [](const auto& entry) { return entry.first; });
    return Error(ErrorCode::invalid, "context \"" + name + "\" does not exist; expected " + runtime::joined(names, ", "));
  }
  const auto used = [&context](const std::map<std::string, Json>& entries, const char* key) {
    const auto entry = entries.find(runtime::word_of(text_at(context->second, {"context", key})));
    return entry == entries.end() ? Json::array() : Json::array({entry->second});
  };
  Json document = {{"apiVersion", "v1"}, {"kind", "Config"}, {"current-context", name}};
  document["contexts"] = Json::array({context->second});
  document["clusters"] = used(merged.clusters, "cluster");
  document["users"] = used(merged.users, "user");
  return document;
}

}  // namespace

std::vector<std::string> kubeconfig_files(const std::string& list) {
  if (std::error_code error; std::filesystem::exists(list, error)) return {list};
  std::vector<std::string> files;
  std::istringstream entries(list);
  for (std::string file; std::getline(entries, file, ':');) {
    if (!file.empty()) files.push_back(file);
  }
  return files;
}

std::string absolute_kubeconfig(const std::string& list) {
  std::vector<std::string> files = kubeconfig_files(list);
  for (std::string& file : files) file = std::filesystem::absolute(file).lexically_normal().string();
  return runtime::joined(files, ":");
}

Result<Json> read_context(runtime::Disk& disk, const std::string& list, std::string context) {
  const std::vector<std::string> files = kubeconfig_files(list);
  MergedKubeconfig merged;
  std::size_t missing_count = 0;
  for (const std::string& file : files) {
    const auto read = merge_file(disk, file, merged);
    if (read) continue;
    if (read.error().code != ErrorCode::not_found) return wrap(read.error(), "reading kubeconfig " + file);
    if (++missing_count == files.size()) return wrap(read.error(), "reading kubeconfig " + list);
  }
  if (context.empty()) context = merged.current_context;
  auto document = keep_context(merged, context);
  if (!document) return wrap(document.error(), "reading kubeconfig " + list);
  return document;
}

}  // namespace skidpad::driver::adopted
