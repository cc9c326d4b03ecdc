/// @file matrix_job.hpp
/// `skidpad matrix --engine=kubernetes`: creates the Job of a night, or finds the existing one, and follows it to its end.
/// Promise: stopping the command does not affect the Job, and the same command follows it again. The objects created in the cluster are
/// removed once the results have been fetched.
#pragma once

#include <string>
#include <vector>

#include "harness/night/night_job.hpp"

namespace skidpad::cli {

struct ClusterAccess {
  std::string kubeconfig;  ///< "" = as kubectl finds it
  std::string context;     ///< "" = the current one
};

/// Throws UsageError if the kubeconfig cannot be used.
void check_cluster_access(const ClusterAccess& access);
/// The parts of the night, as folders that `skidpad merge` takes; none if they are in a claim, which only pods see. Throws with the reason
/// if the Job failed, or if its results are not accessible from this machine.
std::vector<std::string> follow_job(const ClusterAccess& access, const night::JobObjects& objects, const night::JobOptions& options,
                                    bool quiet);
/// Deletes the Job, its pods and the ConfigMap from the cluster, and its parts from the shared directory.
void remove_job(const ClusterAccess& access, const night::JobObjects& objects, const night::JobOptions& options);

}  // namespace skidpad::cli
