/// @file existing_cluster.hpp
/// A cluster that existed before the run, described with the same types as one that skidpad creates, so later code treats both alike.
#pragma once

#include <set>

#include "harness/client/stop_conditions.hpp"
#include "harness/cluster/cluster_assets.hpp"
#include "harness/cluster/pod_room.hpp"

namespace skidpad::cluster {

/// On each namespace that a run makes in such a cluster: `skidpad clean` finds them by it.
inline constexpr char run_label[] = "skidpad.dev/run";
/// Annotation on such a namespace: the process that created it, "HOST/PID".
inline constexpr char run_owner_annotation[] = "skidpad.dev/owner";

struct ExistingCluster {
  std::string name;
  ClusterSpec spec;             ///< roles, release and timers as they are there; components that are not ours belong to "cluster"
  ClusterAssets assets;         ///< the plan, and access to the API and etcd; no machines to create
  std::string run_namespace;    ///< the run's own namespace, deleted when the run ends
  std::string run_owner;        ///< the value of run_owner_annotation
  bool only_shown = false;      ///< dry run: operations on nodes are printed, not performed
  std::string workload_image;   ///< "" = no workload can run
  std::vector<NodeRoom> rooms;  ///< for the workload; empty = unknown
  std::size_t touched_max = 1;  ///< how many nodes the administrator allows one run to break
  client::StopConditions stop_when;  ///< set by the administrator
  std::set<std::string> ask_own_api_server;  ///< "kube-scheduler/NODE": components that talk to no API server but their node's
  bool one_process = false;     ///< k3s: all components on a node run in one process
  std::string lacks_etcd;       ///< why its etcd cannot be asked; "" if it can
  std::set<std::string> nodes_without_access;  ///< known through the API alone: no command runs on them
  std::string controller_image;  ///< the image from which a run installs the bundled controllers that it needs; "" = it installs none
  bool makes_machines = false;   ///< its provider creates and deletes machines
  bool replaces_nodes = false;   ///< its own controllers replace a lost worker
  /// The control-plane and etcd nodes on which the administrator lets ordinary pods run.
  std::vector<std::string> untainted;
  bool is_disposable = false;    ///< it was created for this command, and is deleted when the command ends
  bool can_roll_back = false;    ///< the administrator has provided a rollback command
  std::string upgrade_to;        ///< the release that the administrator's upgrade must reach; "" = any other release
  std::vector<std::string> served_kinds;  ///< as charts ask for them: "GROUP/VERSION" and "GROUP/VERSION/Kind"

  bool installs_controllers() const { return !controller_image.empty(); }
};

}  // namespace skidpad::cluster
