/// @file addon.hpp
/// What the harness needs to know about a controller that it installs in clusters: one descriptor each, in controllers/NAME/addon.cpp.
/// Promise: addons() lists all controllers of this build. To add a controller, add a folder and a line in addons.cpp.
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

/// The credentials with which controllers reach the cluster's own etcd.
struct EtcdCredentials {
  std::string ca_pem;
  runtime::KeyPair client;
};

/// The cluster that a controller is rendered for.
struct AddonSite {
  const ClusterSpec& spec;
  const ClusterPlan& plan;
  const language::Settings& settings;  ///< this controller's settings
  const Json& worker_template;         ///< the MachineSpec for an additional worker
  const EtcdCredentials& etcd;         ///< for the cluster's own etcd
  /// Specs for replacing the control-plane and etcd machines of the same names. Empty if the provider knows how to create them. If the
  /// topology can change, the only entry is a MachineKit instead.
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
  replaces_control_plane,  ///< replaces its machines and their etcd members; has the settings enabled, paused and unhealthy_after
  manages_etcd,        ///< runs an etcd cluster on the workers; has the settings size, auto_recover, grace, backup_every and tls
  upgrades_cluster,
  moves_planes,  ///< changes the topology to match the ClusterTopology
  bootstraps,
  checks_health,  ///< recreates the containers that fail their health checks
  applies_templates,  ///< offers and applies the versions of a template; has the settings from_template and to_template
};

/// What an existing cluster must offer for a run to install a controller there. Each includes those before it.
enum class AddonNeed {
  api,
  provider,           ///< a machine provider
  new_machines,       ///< the provider may create, change and delete machines
  assembled_cluster,  ///< a cluster that skidpad has assembled
};

struct Addon {
  /// The executable's name, and the component's name in ClusterSpec. If the controller has its own pods, it also names their
  /// ServiceAccount, their Lease and their label "app".
  std::string_view program;
  /// Null for a controller of the user's (own_controller.hpp).
  runtime::Task<int> (*main)(runtime::Runtime& runtime, std::vector<std::string> arguments) = nullptr;
  std::string_view image;
  /// The controller is part of a Kubernetes release, and its image is tagged with that release.
  bool released = false;
  /// The port on which its pods serve metrics for a run's record; 0 = not scraped.
  std::uint16_t metrics_port = 0;
  /// The prefix of the controller's own metrics.
  std::string_view metrics_prefix = "controller_";
  /// The recovery layer that its pods' health counts towards (docs/reference/formats.md); "" = none.
  std::string_view layer = "";
  Duty duty = Duty::none;

  /// Its name in scenarios: the key under `controllers`, and the process that a fault can name. It is `program` with _ for -. "" =
  /// scenarios cannot name it.
  std::string_view word = "";
  /// Runs on every self-hosted control plane and on no other, so it has no key under `controllers`.
  bool self_hosted_only = false;
  std::string_view about = "";  ///< for the reference of the language
  std::vector<language::Key> keys = {};  ///< its settings. `enabled: false` is as if it were not named

  /// The reasons of the Events that the controller emits, which a fault can wait for. `tells_as` is their source, if that is not `program`.
  std::vector<AddonStep> steps = {};
  std::string_view tells_as = "";

  /// Annotations that it puts on objects while it works on them, and takes off in the end.
  std::vector<std::string_view> work_marks = {};

  /// Its key in ClusterSpec::controllers.
  std::string_view key() const { return word.empty() ? program : word; }

  /// The API objects that it needs, in the order of creation. Null if the bootstrapper renders them, or nothing does.
  std::vector<Json> (*objects)(const AddonSite& site) = nullptr;

  /// The suite that tests it: a folder of harness/suites. Several controllers may share one. Null if only the core tests it.
  const suites::Suite& (*suite)() = nullptr;
  const suites::Suite& (*second_suite)() = nullptr;  ///< for a controller with two jobs

  AddonNeed needs = AddonNeed::api;
  /// The API group of the CustomResourceDefinitions that it creates. They are deleted when it is uninstalled.
  std::string_view api_group = "";
  /// The resources that its role allows by a wildcard, with their status.
  std::vector<std::string_view> wildcard_resources = {};
  bool runs_on_workers = false;  ///< other controllers belong on the control plane
};

/// The setting that tells the controller `catalog` where its catalog is.
inline constexpr char catalog_source_setting[] = "source";

/// In the order in which a cluster gets them.
std::span<const Addon* const> addons();
/// Null if no controller has this program.
const Addon* find_addon(std::string_view program);
/// The controller of this build that has the duty, as a program and as scenarios name it; "" if there is none.
std::string_view program_for(Duty duty);
std::string word_for(Duty duty);

}  // namespace skidpad::cluster
