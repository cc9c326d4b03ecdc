/// @file night_cluster.hpp
/// The cluster of a night with `cluster` commands: created for one release, and deleted by a guard process.
/// Promise: once `create` has begun, `delete` runs, also if this program is killed. What `create` prints reaches no record and no message.
#pragma once

#include <optional>

#include "harness/cli/existing/adopt_command.hpp"
#include "harness/night/night_plan.hpp"
#include "harness/runtime/real/guard_process.hpp"

namespace skidpad::cli {

class NightCluster {
 public:
  /// @param directory  of the night, for the commands' logs
  NightCluster(const night::NightPlan& plan, std::string directory) : plan_(plan), directory_(std::move(directory)) {}
  ~NightCluster() { (void)remove(); }
  NightCluster(const NightCluster&) = delete;

  /// "" if there is no cluster.
  const std::string& release() const { return release_; }
  /// There must be no cluster yet.
  /// @return  an error for the user; "" if the cluster now exists with this release, or after a stop signal
  std::string create(const std::string& release);
  /// @return  an error for the user; "" if no cluster is left
  std::string remove();
  /// Called in a run's process. With a kubeconfig, the nodes are discovered again, because the last run may have replaced some. Throws
  /// UsageError.
  machines::Inventory inventory() const;
  /// A printed inventory is wrong once a node has been replaced.
  bool is_as_described() const { return check_created().empty(); }

 private:
  std::string run_create();
  std::string check_created() const;
  std::string seconds_max() const;
  std::string log_of(const std::string& verb) const;

  const night::NightPlan& plan_;
  std::string directory_;
  std::string release_;
  std::string private_folder_;  ///< the guard removes this folder
  std::size_t count_ = 0;
  std::optional<runtime::GuardProcess> guard_;
};

}  // namespace skidpad::cli
