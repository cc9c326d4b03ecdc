/// @file manifest_file.hpp
/// Reads the Kubernetes objects in a user's YAML or JSON file as kubectl does: several documents, Lists, anchors and merge keys.
/// Promise: any bytes give objects that have an apiVersion and a kind, or one UsageError "FILE:LINE:COLUMN: what is wrong; expected ...".
#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "harness/runtime/json.hpp"
#include "harness/runtime/yaml_tree.hpp"

namespace skidpad::scenario {

inline constexpr std::size_t manifest_bytes_max = 64 << 20;

struct Manifest {
  Json object;
  std::string file{};
  std::size_t line = 1;
  std::shared_ptr<const runtime::YamlValue> source{};  ///< for the places of its fields; may be null
  bool is_steady = true;                               ///< for an installed object: whether it is part of the steady state
  std::string chart_file{};                            ///< its template's path in a chart, if it is from one
};

std::vector<Manifest> parse_manifests(std::string_view bytes, const std::string& file);
/// A file, or the manifest_files_in() a folder.
std::vector<Manifest> read_manifests(const std::filesystem::path& path);
/// The *.yaml, *.yml and *.json files in a folder and below it, sorted by name and without hidden files. For a file, the file itself.
std::vector<std::filesystem::path> manifest_files_in(const std::filesystem::path& path);
/// At most manifest_bytes_max of a regular file.
std::string read_manifest_bytes(const std::filesystem::path& file);

/// "Deployment shop/web"
std::string manifest_title(const Json& object);
/// "FILE:LINE:COLUMN: Deployment shop/web: WHAT", at the first field that `what` names, such as spec.replicas, or else at the object.
std::string manifest_error(const Manifest& manifest, const std::string& what);

}  // namespace skidpad::scenario
