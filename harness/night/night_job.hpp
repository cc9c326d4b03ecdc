/// @file night_job.hpp
/// A night as Kubernetes objects: an Indexed Job with one shard per index, and a ConfigMap with the matrix and the scenarios that come with
/// it.
/// Promise: a pure function from text to objects. The same night gets the same names, so a second invocation finds the Job that the first
/// one created.
/// Limits: a night can use only the driver `sim`, which needs nothing from its node. The Job replaces a pod that ends early, and the new
/// pod continues where the old one stopped.
#pragma once

#include "harness/night/night_plan.hpp"

namespace skidpad::night {

struct JobOptions {
  std::string night;  ///< name of the night's folder
  std::string namespace_name = "default";
  std::string image;
  std::uint32_t shards = 4;
  /// A directory that all nodes share, "pvc:NAME" for a claim that all of them can write, or "s3://BUCKET/PATH".
  std::string results;
  std::string secret;  ///< with the variables that an S3 client needs
};

/// The prefixes of `results` for a claim or an object store instead of a directory.
inline constexpr std::string_view claim_prefix = "pvc:", store_prefix = "s3://";

struct JobObjects {
  std::string name;  ///< of the ConfigMap and the Job
  Json config_map;
  Json job;
  std::string folder;  ///< this night's folder below `results`, with one subfolder per index: shard-0 and so on
};

/// Each pod runs `skidpad COMMAND FIRST_FILE FLAGS`, with its --shard and its --out.
struct JobWork {
  std::string command;
  std::vector<std::string> flags;
  std::vector<std::pair<std::string, std::string>> files;  ///< paths and texts
  std::string identity;  ///< the Job's name is derived from this
  bool makes_clusters = false;  ///< with driver `process`: pods are then larger, and privileged
};

/// Both throw UsageError for what a pod could not run.
JobObjects job_objects(const JobWork& work, const JobOptions& options);
JobObjects job_objects(const NightPlan& plan, const JobOptions& options);

/// "3 of 8 shards done, 1 tried again": from a Job's status.
std::string describe_job(const Json& job);
/// Why a pod cannot start its work, such as a missing Secret; "" if it has started or soon will.
std::string obstacle_of(const Json& pod);
enum class JobEnd {
  goes_on,
  complete,
  failed
};
JobEnd end_of(const Json& job);

}  // namespace skidpad::night
