/// @file cluster_guard.hpp
/// Cleans up an existing cluster if this program is killed during a run: it reverts the changes to objects, such as the route of a
/// controller through the proxy, and removes what the run installed. The nodes have guardians of their own. Limits: it runs on this
/// machine. If that goes down, `skidpad clean` or the next run does the same.
#pragma once

#include "harness/cli/installation.hpp"
#include "harness/machines/inventory.hpp"
#include "harness/runtime/real/guard_process.hpp"

namespace skidpad::cli {

/// `skidpad guard-cluster`, which is not for users.
inline constexpr std::string_view cluster_guard_verb = "guard-cluster";
int guard_cluster();

class ClusterGuard {
 public:
  /// Construct this before the program enters a cluster's network, from which the kubeconfig's server is unreachable.
  explicit ClusterGuard(const Installation& installation);
  ~ClusterGuard();
  ClusterGuard(const ClusterGuard&) = delete;

  /// Call this before the run creates its namespace. Throws UsageError.
  void run_begins(const machines::Inventory& inventory, const std::string& run_namespace);
  /// The run has cleaned up by itself, or has reported what stays.
  void run_ended();

 private:
  runtime::GuardProcess process_;
};

}  // namespace skidpad::cli
