/// @file cluster_of_runs.hpp
/// The cluster that one scenario after the other runs on: the inventory's, one of kind's that is there, or one that kind makes and that
/// goes with its owner. Promise: adopted anew for each run, since what one did to the cluster, the next has to know.
#pragma once

#include "harness/cli/adopt_command.hpp"
#include "harness/cli/cluster_guard.hpp"
#include "harness/cli/kind_cluster.hpp"
#include "harness/cli/run_command.hpp"

namespace skidpad::cli {

class ClusterOfRuns {
 public:
  /// Touches nothing. Throws UsageError where flags contradict each other.
  ClusterOfRuns(const Installation& installation, const RunCommand& command);

  /// Whether kind makes it: one for each shape.
  bool is_made() const { return is_kinds_ && command_.adopt.kind_cluster.empty(); }
  /// The driver of the next run, which may also look first. Throws UsageError with the reason where the cluster is refused.
  /// @param shape  of one that is made
  driver::adopted::AdoptedDriver& driver(const KindShape& shape = {});
  /// Makes a new cluster with the releases of an upgrade on its nodes. Call it before driver().
  void make_for_upgrade(const KindShape& shape, const scenario::RunPlan& plan);
  /// Loads the archives of `images`, and the images that bundled controllers will ask for, into a cluster of kind's. Call it after
  /// driver().
  void load_images(const scenario::Scenario& scenario) const;
  /// Gives it away: a run ends its driver. Until run_ended(), a guard cleans up after it if this program is killed.
  std::unique_ptr<driver::Driver> take();
  void run_ended();
  /// Of one that is made: the next run gets a new one.
  void discard();

 private:
  /// Discards the cluster if the last run has changed it.
  void adopt_again();
  ClusterToAdopt to_adopt() const;

  const Installation& installation_;
  const RunCommand& command_;
  bool is_kinds_;
  std::optional<ClusterGuard> guard_;  ///< of one that outlives this program
  machines::Inventory inventory_;      ///< that the driver was adopted by, for the guard
  KindShape shape_;  ///< of the one that kind made
  std::optional<KindCluster> kind_;
  std::unique_ptr<driver::adopted::AdoptedDriver> driver_;  ///< before its cluster goes
  bool is_used_ = false;  ///< by a run, since it was last adopted
};

}  // namespace skidpad::cli
