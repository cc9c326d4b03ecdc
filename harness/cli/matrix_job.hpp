/// @file matrix_job.hpp
/// `skidpad matrix --engine=kubernetes`: makes the Job of a night, or finds the one that was made before, and follows it to its end.
/// Promise: who stops following changes nothing; the same command follows again. What was made in the cluster is removed once the results
/// are here.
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
/// if the Job failed, or if nobody here can see its results.
std::vector<std::string> follow_job(const ClusterAccess& access, const night::JobObjects& objects, const night::JobOptions& options,
                                    bool quiet);
/// Takes the Job, its pods and the ConfigMap out of the cluster, and its parts out of the shared directory.
void remove_job(const ClusterAccess& access, const night::JobObjects& objects, const night::JobOptions& options);

}  // namespace skidpad::cli
