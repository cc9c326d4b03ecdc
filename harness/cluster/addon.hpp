/// @file addon.hpp
/// What the harness has to know of a controller that it puts into clusters: one descriptor each, controllers/NAME/addon.cpp.
/// Promise: whoever needs all controllers of this build asks addons(); a new one is a folder and a line in addons.cpp.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "harness/cluster/cluster_plan.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::suites {
struct Suite;
}

namespace skidpad::cluster {

/// The cluster that a controller is rendered for.
/// With which controllers reach the cluster's own etcd.
struct EtcdCredentials {
  std::string ca_pem;
  runtime::KeyPair client;
};

struct AddonSite {
  const ClusterSpec& spec;
  const ClusterPlan& plan;
  const language::Settings& settings;  ///< its own
  const Json& worker_template;         ///< a MachineSpec: a further worker
  const EtcdCredentials& etcd;         ///< for the cluster's own
  /// What replaces the control-plane and etcd machines of these names. Empty where the provider knows how to make them.
  /// Where the planes can move, the only entry is a MachineKit instead.
  std::span<const Json> control_plane_templates = {};
};

struct AddonStep {
  std::string_view reason;
  std::string_view about;  ///< for the reference of the language
};

/// What the core has to know of a controller's job. At most one controller of a build has each.
enum class Duty {
  none,
  replaces_nodes,    ///< has the settings enabled, paused, unhealthy_after, never_joined_after and max_unhealthy
  replaces_control_plane,  ///< its machines, with their etcd members; has the settings enabled, paused and unhealthy_after
  keeps_etcd,        ///< a cluster on the workers; has the settings size, auto_recover, grace, backup_every and tls
  upgrades_cluster,
  moves_planes,  ///< to what the ClusterTopology asks for
  bootstraps,
};

/// What an existing cluster must offer for a run to install a controller there. Each includes those before it.
enum class AddonNeed {
  api,
  provider,           ///< of its machines
  new_machines,       ///< which the provider may create, change and delete
  assembled_cluster,  ///< only skidpad's own will do
};

struct Addon {
  /// Its executable; also the component in ClusterSpec, and where it has pods of its own their account, their Lease and their label "app".
  std::string_view program;
  /// Null: it is no program of ours (own_controller.hpp).
  runtime::Task<int> (*main)(runtime::Runtime& runtime, std::vector<std::string> arguments) = nullptr;
  std::string_view image;
  /// It is part of a Kubernetes release: the image has that release for a tag.
  bool released = false;
  /// Where those pods serve metrics for a run's record; 0: nobody reads them.
  std::uint16_t metrics_port = 0;
  /// Of its own metrics.
  std::string_view metrics_prefix = "controller_";
  /// Of a recovery: what its pods' health counts for (docs/reference/formats.md); "" = nothing.
  std::string_view layer = "";
  Duty duty = Duty::none;

  /// In a scenario: its key under `controllers`, and the process that a fault can name. It is the program's with _ for -; "" = no scenario
  /// speaks of it.
  std::string_view word = "";
  /// Every control plane that hosts itself has it, and no other: it is no key under `controllers`.
  bool self_hosted_only = false;
  std::string_view about = "";  ///< for the reference of the language
  std::vector<language::Key> keys = {};  ///< its settings. `enabled: false` is as if it were not named

  /// What it tells by Events, by their reasons, so that a fault can wait for it; and as whom, if not under its program's name.
  std::vector<AddonStep> steps = {};
  std::string_view tells_as = "";

  /// Annotations that it puts on objects while it works on them, and takes off in the end.
  std::vector<std::string_view> work_marks = {};

  /// Its place in ClusterSpec::controllers.
  std::string_view key() const { return word.empty() ? program : word; }

  /// What it needs in the API, in the order of creation. Null: the bootstrapper renders it, or nobody.
  std::vector<Json> (*objects)(const AddonSite& site) = nullptr;

  /// What puts it on trial: a folder of harness/suites. Several controllers may name the same. Null: only the core does.
  const suites::Suite& (*suite)() = nullptr;
  const suites::Suite& (*second_suite)() = nullptr;  ///< of a controller with two jobs

  AddonNeed needs = AddonNeed::api;
  /// Of the CustomResourceDefinitions that it creates; they go when it is uninstalled.
  std::string_view api_group = "";
};

/// Of the controller `catalog`: where its catalog is.
inline constexpr char catalog_source_setting[] = "source";

/// In the order in which a cluster gets them.
std::span<const Addon* const> addons();
/// Null if no controller has this program.
const Addon* find_addon(std::string_view program);
/// The controller of this build that has the duty, as a program and as scenarios name it; "" if there is none.
std::string_view program_for(Duty duty);
std::string word_for(Duty duty);

}  // namespace skidpad::cluster
