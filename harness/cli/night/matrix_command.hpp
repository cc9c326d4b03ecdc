/// @file matrix_command.hpp
/// `skidpad matrix` and `skidpad merge`: many runs at once, and one report of them.
/// Promise: repeating a killed command resumes it. A finished run is never repeated, and its result is never lost.
#pragma once

#include <string>
#include <vector>

#include "harness/cli/installation.hpp"
#include "harness/cli/night/matrix_job.hpp"
#include "harness/cli/catalog/template_inputs.hpp"

namespace skidpad::cli {

struct MatrixCommand {
  std::string file;
  std::string out;          ///< "" = run/<name>-<date>, or the newest such night that has not ended
  std::string before;       ///< folder of an earlier night
  std::string shard;        ///< "2/8"; or "job/8" for the shard of this pod's index in an Indexed Job
  std::string subject;      ///< --template, as for `skidpad run`: what the runs are evidence for
  std::string from_template;
  TemplateInputs template_inputs;
  std::string sign_with;    ///< as for `skidpad run`
  std::string upload;       ///< "s3://BUCKET/PATH": where the night is sent once it has ended
  std::size_t jobs = 0;     ///< parallel simulated runs; 0 = one for each processor
  bool dry_run = false;
  bool quiet = false;
  bool in_cluster = false;  ///< as an Indexed Job
  ClusterAccess access;
  night::JobOptions job;
};

struct MergeCommand {
  std::vector<std::string> parts;
  std::string out;
  std::string before;
  std::string known = "";  ///< file of known findings, for the shards of an exploration
};

/// Exit code: the worst verdict; 2 if it was stopped.
int run_matrix(const Installation& installation, const MatrixCommand& command);
/// Merges the shards of a night or of an exploration.
int merge_shards(const Installation& installation, const MergeCommand& command);
/// Copies a run directory. The copy appears complete or not at all.
void bring_run(const std::filesystem::path& from, const std::filesystem::path& to);
/// Resolves "job/8" with the index that Kubernetes gives each pod of an Indexed Job. Returns any other text unchanged.
std::string numbered_shard(const std::string& shard);

/// Throws UsageError for whatever `skidpad run` would refuse, trying each driver, release and profile once. Touches no cluster.
void check_matrix_runs(const Installation& installation, const night::NightPlan& plan);

}  // namespace skidpad::cli
