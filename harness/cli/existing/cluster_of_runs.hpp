/// @file cluster_of_runs.hpp
/// The cluster on which several scenarios run in sequence: the inventory's, an existing kind cluster, or one that kind creates and that is
/// deleted with this object.
/// Promise: the cluster is adopted again for each run, because each run must know what the previous one did to it.
#pragma once

#include "harness/cli/existing/adopt_command.hpp"
#include "harness/cli/existing/cluster_guard.hpp"
#include "harness/cli/kind/kind_cluster.hpp"
#include "harness/cli/run_command.hpp"

namespace skidpad::cli {

class ClusterOfRuns {
 public:
  /// Touches nothing. Throws UsageError where flags contradict each other.
  ClusterOfRuns(const Installation& installation, const RunCommand& command);

  /// Whether kind creates the cluster, one for each shape.
  bool is_made() const { return is_kinds_ && command_.adopt.kind_cluster.empty(); }
  /// The driver of the next run, which may also be used to inspect the cluster first. Throws UsageError with the reason if the cluster is
  /// refused.
  /// @param shape  for a cluster that kind creates
  driver::adopted::AdoptedDriver& driver(const KindShape& shape = {});
  /// Makes a new cluster with the releases of an upgrade on its nodes. Call it before driver().
  void make_for_upgrade(const KindShape& shape, const scenario::RunPlan& plan);
  /// Loads the archives of `images`, and the images that bundled controllers will ask for, into a cluster of kind's. Call it after
  /// driver().
  void load_images(const scenario::Scenario& scenario) const;
  /// Hands the driver over, because a run shuts its driver down. Until run_ended(), a guard cleans up after the run if this program is
  /// killed.
  std::unique_ptr<driver::Driver> take();
  void run_ended();
  /// Discards a cluster that kind created, so that the next run gets a new one.
  void discard();

 private:
  /// Discards the cluster if the last run has changed it.
  void adopt_again();
  ClusterToAdopt to_adopt() const;

  const Installation& installation_;
  const RunCommand& command_;
  bool is_kinds_;
  std::optional<ClusterGuard> guard_;  ///< for a cluster that outlives this program
  machines::Inventory inventory_;  ///< the inventory used for the adoption, for the guard
  KindShape shape_;  ///< of the cluster that kind created
  std::optional<KindCluster> kind_;
  std::unique_ptr<driver::adopted::AdoptedDriver> driver_;  ///< destroyed before its cluster
  bool is_used_ = false;  ///< a run has used it since it was last adopted
};

}  // namespace skidpad::cli
