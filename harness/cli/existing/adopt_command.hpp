/// @file adopt_command.hpp
/// Command-line support for existing clusters: `skidpad clean`, and the driver for `skidpad run`.
#pragma once

#include "harness/cli/installation.hpp"
#include "harness/driver/adopted/adoption.hpp"
#include "harness/driver/adopted/discovery.hpp"

namespace skidpad::cli {

struct AdoptOptions {
  std::string inventory;                     ///< file; "" for driver kind
  std::vector<std::string> allowed_clusters;
  std::string workload_image;                ///< overrides the inventory's
  std::string kind_cluster;                  ///< an existing kind cluster; "" = create one
  std::string kubeconfig;                    ///< in place of an inventory: only the API is used
  std::string context;                       ///< of that kubeconfig; "" = the current one
  /// In place of either: the inventory of a cluster that a night has created and will delete.
  std::function<machines::Inventory()> created{};
  bool names_kubeconfig() const { return !kubeconfig.empty() || !context.empty(); }
  bool any() const {
    return names_kubeconfig() || !inventory.empty() || !allowed_clusters.empty() || !workload_image.empty() || !kind_cluster.empty();
  }
};

struct ClusterToAdopt {
  std::string driver = "remote";
  machines::Inventory inventory;
  std::vector<std::string> allowed;  ///< cluster names that the user allowed
  std::optional<driver::adopted::MadeCluster> made;
  std::uint64_t seed = 1;
  bool dry_run = false;              ///< prints each command, and changes nothing
};

/// With the kubeconfig's files and context spelled out, so that a later `kubectl config use-context` cannot redirect the runs. Throws
/// UsageError.
AdoptOptions with_fixed_context(AdoptOptions options);
/// The cluster of `--inventory` or `--kubeconfig`, with what the other flags say of it.
ClusterToAdopt cluster_to_adopt(const AdoptOptions& options);
/// Throws UsageError with the reason if the cluster is refused. In that case, nothing was touched.
std::unique_ptr<driver::adopted::AdoptedDriver> adopt_cluster(const Installation& installation, ClusterToAdopt wanted);

/// The directory that records how to undo the changes of runs, whichever folder they were started in. Each cluster has its own, because the
/// cleanup of one cluster knows nothing of the others.
std::string undo_directory(const Installation& installation, const std::string& cluster_uid);

/// As kubectl finds it: a file, or a list of them.
std::string default_kubeconfig();
/// The process whose run is in progress on a cluster of `skidpad up`; "" for none.
std::string owner_of_supervised(const std::string& state_directory);
/// Ends the faults on the machines of a cluster of `skidpad up`, and prints what it did.
/// @return  an exit code
int restore_supervised_machines(const std::string& state_directory);
/// Reverts what killed runs left on the nodes and in the API.
int clean(const Installation& installation, const AdoptOptions& cluster);

}  // namespace skidpad::cli
