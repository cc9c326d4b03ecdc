/// @file kind_cluster.hpp
/// A cluster of the program `kind`: an existing one, or one created from kind-configs/ and deleted with this object.
/// Promise: a created cluster has its own network, and machines can be added to it. All of that is deleted when this program ends, even if
/// it is killed.
#pragma once

#include "harness/runtime/real/guard_process.hpp"
#include "harness/cli/kind/kind_config.hpp"
#include "harness/cli/kind/kind_releases.hpp"
#include "harness/machines/inventory.hpp"

namespace skidpad::cli {

struct KindOptions {
  std::string name;            ///< of an existing cluster; "" = create one
  KindShape shape;             ///< of a new cluster
  std::string workload_image;  ///< an image in the engine, loaded onto the nodes; "" = own_image()
  bool changes_nothing = false;
};

/// The name on the nodes of the image that holds this very program.
std::string own_image();

class KindCluster {
 public:
  /// Throws UsageError if kind is missing or the cluster does not exist.
  KindCluster(const Installation& installation, KindOptions options);
  ~KindCluster();
  KindCluster(const KindCluster&) = delete;

  /// Every node is a container: nothing is left to review.
  const machines::Inventory& inventory() const { return inventory_; }
  /// For files that are deleted with the cluster.
  const std::string& directory() const { return directory_; }
  /// Puts the release on every node of a created cluster.
  void stage(const StagedRelease& release) const;
  /// Puts a user's image on every node, and on those that join later.
  void load_archive(const std::string& archive) const;
  /// Like load_archive(), for an image in a registry, so that no node pulls it during a recovery. If the engine cannot get it, that is only
  /// reported.
  void preload_image(const std::string& image) const;
  /// Nodes that join from now on no longer get the scenario's images. The next scenario would count copying them as recovery time.
  void forget_images_of_scenario() const;
  /// Unpacks the images for nodes that join later. Call it after each change of the images. A failure is only reported.
  void prepare_new_nodes() const;

 private:
  /// The command for a script in kind-configs/provider/.
  std::vector<std::string> script(const std::string& file, const std::string& cluster, const std::string& verb) const;
  /// Wraps a command so that it uses the cluster's network, and marks it so that the guard ends it.
  std::vector<std::string> guarded(std::vector<std::string> command) const;
  void remove_abandoned(const std::vector<std::string>& clusters) const;
  void make();
  /// Saves the logs of a failed creation.
  /// @return  the end of the error message, which says where they are
  std::string keep_logs() const;
  std::string archive_of_scenario(const std::string& image) const;
  void put_on_nodes(const std::string& archive, const std::string& doing) const;
  void load_images();
  void take_inventory();
  void remove(const std::string& state);

  const Installation& installation_;
  KindOptions options_;
  std::string program_;
  std::string engine_;
  std::string directory_;
  std::optional<runtime::GuardProcess> guard_;  ///< only for a created cluster
  machines::Inventory inventory_;
};

}  // namespace skidpad::cli
