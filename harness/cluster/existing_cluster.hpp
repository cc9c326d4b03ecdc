/// @file existing_cluster.hpp
/// A cluster that was there before the run, in the words of one that was made: what follows cannot tell them apart.
#pragma once

#include <set>

#include "harness/client/stop_conditions.hpp"
#include "harness/cluster/cluster_assets.hpp"
#include "harness/cluster/pod_room.hpp"

namespace skidpad::cluster {

/// On each namespace that a run makes in such a cluster: `skidpad clean` finds them by it.
inline constexpr char run_label[] = "skidpad.dev/run";
/// Of such a namespace: which process made it, "HOST/PID".
inline constexpr char run_owner_annotation[] = "skidpad.dev/owner";

struct ExistingCluster {
  std::string name;
  ClusterSpec spec;             ///< roles, release and timers as they are there; components that are not ours belong to "cluster"
  ClusterAssets assets;         ///< plan, the way to API and etcd; no machine to be made
  std::string run_namespace;    ///< the run's own, which ends with it
  std::string run_owner;        ///< its annotation
  bool only_shown = false;      ///< what is asked of the nodes is shown and not done
  std::string workload_image;   ///< "" = no workload can run
  std::vector<NodeRoom> rooms;  ///< for the workload; empty = unknown
  std::size_t touched_max = 1;  ///< nodes that the owner allows one run to break
  client::StopConditions stop_when;  ///< its owner's
  std::set<std::string> ask_own_api_server;  ///< "kube-scheduler/NODE": components that talk to no API server but their node's
  bool one_process = false;     ///< k3s: what runs on a node is one process, components and all
  std::string lacks_etcd;       ///< why its etcd cannot be asked; "" if it can
  std::set<std::string> nodes_without_access;  ///< known through the API alone: no command runs on them
  std::string controller_image;  ///< from which a run installs the bundled controllers that it needs; "" = it installs none
  bool makes_machines = false;   ///< its provider creates and deletes them
  bool replaces_nodes = false;   ///< its own controllers replace a lost worker
  /// The nodes of the control plane or of etcd on which its owner lets ordinary pods run.
  std::vector<std::string> untainted;
  bool is_disposable = false;    ///< it was made for this command, and goes with it
  bool can_roll_back = false;    ///< its owner has a command for that
  std::string upgrade_to;        ///< the release that its owner's upgrade must reach; "" = any other
  std::vector<std::string> served_kinds;  ///< as charts ask for them: "GROUP/VERSION" and "GROUP/VERSION/Kind"

  bool installs_controllers() const { return !controller_image.empty(); }
};

}  // namespace skidpad::cluster
