/// @file up_command.hpp
/// `skidpad up`, `status` and `down`: a cluster to play with that outlives the command.
#pragma once

#include <string>

#include "harness/cli/assets.hpp"
#include "harness/cli/catalog/template_inputs.hpp"
#include "harness/cluster/cluster_plan.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::cli {

struct UpCommand {
  std::string name = "default";
  cluster::TopologyType topology = cluster::TopologyType::overlapping_planes;
  scenario::Hosting hosting = scenario::Hosting::static_pods;
  std::size_t workers = 2;
  AssetOptions assets;
  std::string isolation = "auto";
  std::string profile;   ///< "" = fast; eased with real binaries; kubernetes with hollow nodes
  bool healer = true;
  bool health_checks = false;
  std::string own_controller;  ///< a command that takes its place; "" = none
  std::string catalog;   ///< whose versions the cluster is offered; "": none
  std::string catalog_branch;
  std::string template_folder;  ///< of the version that describes the cluster; "": none
  TemplateInputs template_inputs;
  bool is_default_topology = true;  ///< the user left --topology out
};

/// Of a cluster made by `up`. Throws UsageError if that is no name.
std::string directory_of(const Installation& installation, const std::string& name);

/// 0 when every node is Ready. Prints the line to export KUBECONFIG on standard output.
int up(const Installation& installation, const UpCommand& command);
int status(const Installation& installation, const std::string& name);
/// 0 when nothing is left, also if there was nothing.
int down(const Installation& installation, const std::string& name);

}  // namespace skidpad::cli
