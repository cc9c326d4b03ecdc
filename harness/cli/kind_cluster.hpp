/// @file kind_cluster.hpp
/// Clusters of the program `kind`: one that is there, or one made from kind-configs/ and removed with its owner.
/// Promise: one that is made has a network of its own, and machines can be added to it. All of that goes with this program, even if it is
/// killed.
#pragma once

#include "harness/runtime/real/guard_process.hpp"
#include "harness/cli/kind_config.hpp"
#include "harness/cli/kind_releases.hpp"
#include "harness/machines/inventory.hpp"

namespace skidpad::cli {

struct KindOptions {
  std::string name;            ///< of one that is there; "" = a new one
  KindShape shape;             ///< of a new one
  std::string workload_image;  ///< of the engine's images, put on the nodes; "" = own_image()
  bool changes_nothing = false;
};

/// The name on the nodes of the image that holds this very program.
std::string own_image();

class KindCluster {
 public:
  /// Throws UsageError where kind is missing or the cluster is not there.
  KindCluster(const Installation& installation, KindOptions options);
  ~KindCluster();
  KindCluster(const KindCluster&) = delete;

  /// Every node is a container: nothing is left to review.
  const machines::Inventory& inventory() const { return inventory_; }
  /// For files that go with it.
  const std::string& directory() const { return directory_; }
  /// Puts it on every node of a cluster that was made.
  void stage(const StagedRelease& release) const;
  /// Puts a user's image on every node, and on those that join later.
  void load_archive(const std::string& archive) const;
  /// The same for an image of a registry, so that no node pulls it during a recovery. If the engine cannot get it, that is only reported.
  void preload_image(const std::string& image) const;
  /// Nodes that join from now on get none of those images. The next scenario would count their copying as recovery time.
  void forget_images_of_scenario() const;
  /// Unpacks the images for nodes that join later. Call it after each change of the images. A failure is only reported.
  void prepare_new_nodes() const;

 private:
  /// Of kind-configs/provider/.
  std::vector<std::string> script(const std::string& file, const std::string& cluster, const std::string& verb) const;
  /// On the cluster's network, and marked so that the guard ends it.
  std::vector<std::string> guarded(std::vector<std::string> command) const;
  void remove_abandoned(const std::vector<std::string>& clusters) const;
  void make();
  /// Of a creation that has failed. @return  the end of its error: where they are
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
  std::optional<runtime::GuardProcess> guard_;  ///< of one that was made
  machines::Inventory inventory_;
};

}  // namespace skidpad::cli
