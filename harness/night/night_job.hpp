/// @file night_job.hpp
/// A night as objects of Kubernetes: an Indexed Job with a shard for each index, and a ConfigMap with the matrix and the scenarios that
/// come with it. Promise: pure text to objects; the same night has the same names, so that a second look finds the Job that the first one
/// made. Limits: a night has only driver `sim`, which asks nothing of its node. A pod that ends early is made again by the Job and goes on
/// where the first was cut off.
#pragma once

#include "harness/night/night_plan.hpp"

namespace skidpad::night {

struct JobOptions {
  std::string night;                ///< name of the night's folder
  std::string namespace_name = "default";
  std::string image;
  std::uint32_t shards = 4;
  /// A directory that all nodes share, "pvc:NAME" for a claim that all of them can write, or "s3://BUCKET/PATH".
  std::string results;
  std::string secret;               ///< with the variables that an S3 client needs
};

/// How the claim is written that stands in the place of a directory.
inline constexpr std::string_view claim_prefix = "pvc:", store_prefix = "s3://";

struct JobObjects {
  std::string name;                 ///< of both
  Json config_map;
  Json job;
  std::string folder;               ///< of this night, below `results`; each index has one in it, named shard-0 and so on
};

/// Each pod runs `skidpad COMMAND FIRST_FILE FLAGS`, with its --shard and its --out.
struct JobWork {
  std::string command;
  std::vector<std::string> flags;
  std::vector<std::pair<std::string, std::string>> files;  ///< paths and texts
  std::string identity;                                    ///< from which the Job gets its name
  bool makes_clusters = false;                             ///< with driver `process`: pods are then larger, and privileged
};

/// Both throw UsageError for what a pod could not run.
JobObjects job_objects(const JobWork& work, const JobOptions& options);
JobObjects job_objects(const NightPlan& plan, const JobOptions& options);

/// "3 of 8 shards done, 1 tried again": from a Job's status.
std::string describe_job(const Json& job);
/// Why a pod does not get to its work, such as a Secret that is not there; "" if it does, or soon will.
std::string obstacle_of(const Json& pod);
enum class JobEnd {
  goes_on,
  complete,
  failed
};
JobEnd end_of(const Json& job);

}  // namespace skidpad::night
