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
  std::string kubeconfig;                    ///< in place of an inventory: only the API is used
  std::string context;                       ///< of that kubeconfig; "" = the current one
  std::function<machines::Inventory()> created{};  ///< in place of either: that of a cluster which a night has created, and will delete
  bool names_kubeconfig() const { return !kubeconfig.empty() || !context.empty(); }
  bool any() const {
    return names_kubeconfig() || !inventory.empty() || !allowed_clusters.empty() || !workload_image.empty() || !kind_cluster.empty();
  }
};

struct ClusterToAdopt {
  std::string driver = "remote";
  machines::Inventory inventory;
  std::vector<std::string> allowed;  ///< names that the user said
  std::optional<driver::adopted::MadeCluster> made;
  std::uint64_t seed = 1;
  bool dry_run = false;              ///< prints each command, and changes nothing
};

/// With the kubeconfig's files and context spelled out, so that a later `kubectl config use-context` cannot redirect the runs. Throws
/// UsageError.
AdoptOptions with_fixed_context(AdoptOptions options);
/// The cluster of `--inventory` or `--kubeconfig`, with what the other flags say of it.
ClusterToAdopt cluster_to_adopt(const AdoptOptions& options);
/// Throws UsageError with the reason where the cluster is refused; nothing was touched then.
std::unique_ptr<driver::adopted::AdoptedDriver> adopt_cluster(const Installation& installation, ClusterToAdopt wanted);

/// Where the undos of runs are written down, whichever folder they were started in. One for each cluster: what cleans one knows nothing of
/// the others.
std::string undo_directory(const Installation& installation, const std::string& cluster_uid);

/// As kubectl finds it: a file, or a list of them.
std::string default_kubeconfig();
/// The process whose run is in progress on a cluster of `skidpad up`; "" for none.
std::string owner_of_supervised(const std::string& state_directory);
/// Ends the faults on the machines of such a cluster, and prints what it did. @return  an exit code
int restore_supervised_machines(const std::string& state_directory);
/// Takes back what killed runs left on the nodes and in the API.
int clean(const Installation& installation, const AdoptOptions& cluster);

}  // namespace skidpad::cli
