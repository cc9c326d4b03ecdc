/// @file project.hpp
/// What `skidpad init` learns from an operator's manifests and samples. Paths are as the user gave them. All functions throw UsageError.
#pragma once

#include <set>

#include "harness/client/kubernetes/resource_type.hpp"
#include "harness/operators/init/init_command.hpp"
#include "harness/scenario/images/image_source.hpp"
#include "harness/scenario/install/install_entry.hpp"
#include "harness/scenario/install/manifest_file.hpp"

namespace skidpad::operators::init {

struct ServedKind {
  client::ResourceType type;
  bool is_custom = false;
  Json schema{};
};

/// An entry of `install` with its objects.
struct Source {
  scenario::InstallEntry entry;
  std::vector<scenario::Manifest> manifests;
};

struct Sample {
  Json object;       ///< without a namespace if any will do
  std::string file;  ///< "" if no file holds it as it is
  bool is_only_needed = false;  ///< only another sample needs it; it is created, and then left alone
};

struct Project {
  std::vector<scenario::InstallEntry> install;
  std::vector<Json> objects;    ///< the installed objects, each with its namespace
  std::vector<Json> operators;  ///< the operators' Deployments
  std::vector<ServedKind> kinds;
  scenario::Images images;
  std::vector<Sample> samples;
  std::vector<std::string> notes;  ///< what was left out, and why

  /// Null if neither Kubernetes nor an installed CRD serves the object's kind.
  const ServedKind* kind_of(const Json& object) const;
  /// Installs the objects of a source, except those at the positions `skipped`.
  void add(Source source, const std::set<std::size_t>& skipped);
};

/// "skidpad init: OPTION: WHAT"
[[noreturn]] void refuse_option(const std::string& option, const std::string& what);
/// A kustomization, a file or a folder.
Source read_source(const std::string& flag, const std::filesystem::path& path);

/// Reads everything except the samples.
Project read_project(const InitCommand& command);
/// Built-in objects found among the custom resources are installed, because the samples may need them.
void add_samples(Project& project, const std::vector<std::string>& paths);

}  // namespace skidpad::operators::init
