/// @file adopt_command.hpp
/// Clusters that are there already, on the command line: `skidpad clean` and the driver for `skidpad run`.
#pragma once

#include "harness/cli/installation.hpp"
#include "harness/driver/adopted/adoption.hpp"
#include "harness/driver/adopted/discovery.hpp"

namespace skidpad::cli {

struct AdoptOptions {
  std::string inventory;                     ///< file; "" for driver kind
  std::vector<std::string> allowed_clusters;
  std::string workload_image;                ///< before the inventory's
  std::string kind_cluster;                  ///< that is there; "" = one is made
  bool any() const { return !inventory.empty() || !allowed_clusters.empty() || !workload_image.empty() || !kind_cluster.empty(); }
};

struct ClusterToAdopt {
  std::string driver = "remote";
  machines::Inventory inventory;
  std::vector<std::string> allowed;  ///< names that the user said
  std::optional<driver::adopted::MadeCluster> made;
  std::uint64_t seed = 1;
  bool dry_run = false;              ///< prints each command, and changes nothing
};

/// The cluster of `--inventory`, with what the other flags say of it.
ClusterToAdopt cluster_to_adopt(const AdoptOptions& options);
/// Throws UsageError with the reason where the cluster is refused; nothing was touched then.
std::unique_ptr<driver::adopted::AdoptedDriver> adopt_cluster(const Installation& installation, ClusterToAdopt wanted);

/// Where the undos of runs are written down, whichever folder they were started in. One for each cluster: what cleans one knows nothing of the others.
std::string undo_directory(const Installation& installation, const std::string& cluster_uid);

/// As kubectl finds it; of several files the first.
std::string default_kubeconfig();
/// Takes back what killed runs left on the nodes and in the API.
int clean(const Installation& installation, const std::string& inventory);

}  // namespace skidpad::cli
