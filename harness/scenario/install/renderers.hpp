/// @file renderers.hpp
/// Renders kustomizations and charts into objects, with the user's own tools. No tool talks to a cluster. Each object is traced back to its
/// source file where possible; otherwise its `file` is "".
#pragma once

#include "harness/scenario/install/install_entry.hpp"
#include "harness/scenario/install/manifest_file.hpp"

namespace skidpad::scenario {

struct Rendered {
  std::vector<Manifest> manifests;
  std::vector<std::filesystem::path> sources{};  ///< the input files, except those of a secretGenerator
  bool has_remote_source = false;
  std::vector<std::filesystem::path> secret_sources{};
};

/// "" if the folder has none.
std::filesystem::path kustomization_in(const std::filesystem::path& folder);

/// An error ends "; expected ...".
runtime::Result<Rendered> render_kustomization(std::filesystem::path folder);
/// @param release  of Kubernetes
runtime::Result<Rendered> render_chart(const HelmChart& chart, const std::string& namespace_name, const std::string& release);

/// The flags of helm for a chart's `values` and `set`.
std::vector<std::string> value_flags(const HelmChart& chart);
/// Parses the output of `helm template` or `helm get`. Each object has its `chart_file`.
runtime::Result<std::vector<Manifest>> objects_of_helm_output(const std::string& output);
/// Runs helm or kustomize, for at most 2 minutes.
runtime::Result<std::string> output_of_renderer(const std::vector<std::string>& words);

}  // namespace skidpad::scenario
