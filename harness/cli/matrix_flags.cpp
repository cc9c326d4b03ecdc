#include <CLI/CLI.hpp>

#include "harness/cli/matrix_command.hpp"

namespace skidpad::cli {

void add_matrix(CLI::App& app, std::function<int()>& chosen, const Installation& installation, MatrixCommand& matrix, MergeCommand& merge) {
  CLI::App* run = app.add_subcommand("matrix", "run all combinations in a file: releases x topologies x scenarios x drivers x profiles x seeds");
  run->add_option("file", matrix.file, "such as nightly.yaml")->required();
  run->add_option("--out", matrix.out, "folder for the results; default run/<name>-<date>, or an unfinished one");
  run->add_option("--before", matrix.before, "folder of an earlier night, to report what is new since then");
  run->add_option("--shard", matrix.shard, "run only one part, such as 2/8: the second of eight; job/8 in the pods of an Indexed Job");
  run->add_option("--template", matrix.subject, "folder with the version of a catalog template that the runs are evidence for; see gate");
  run->add_option("--sign-with", matrix.sign_with, "private key; signs the recorded files of each run");
  run->add_option("--upload", matrix.upload, "s3://BUCKET/PATH to upload the results to at the end; see docs/how-to/nightly.md");
  run->add_option("--at-once", matrix.at_once, "number of parallel simulated runs; default: one per processor")->check(CLI::Range(1, 1024));
  run->add_flag("--dry-run", matrix.dry_run, "print the runs, and change nothing");
  run->add_flag("--quiet", matrix.quiet, "no progress");
  run->add_option_function<std::string>("--engine", [&](const std::string& engine) { matrix.in_cluster = engine == "kubernetes"; }, "local, or kubernetes: an Indexed Job, each index a shard")->check(CLI::IsMember({"local", "kubernetes"}));
  matrix.job.image = "skidpad/skidpad:1";
  run->add_option("--shards", matrix.job.shards, "kubernetes: number of pods, each with one processor")->check(CLI::Range(1, 10'000));
  run->add_option("--results", matrix.job.results, "kubernetes: a directory that all nodes and this machine share, pvc:NAME, or s3://BUCKET/PATH");
  run->add_option("--secret", matrix.job.secret, "kubernetes: a Secret with the variables for S3");
  run->add_option("--image", matrix.job.image, "kubernetes: image that contains skidpad");
  run->add_option("--namespace", matrix.job.namespace_name, "kubernetes: of the Job");
  run->add_option("--kubeconfig", matrix.access.kubeconfig, "kubernetes: default: $KUBECONFIG, or ~/.kube/config");
  run->add_option("--context", matrix.access.context, "kubernetes: of the kubeconfig; default: the current one");
  run->callback([&] { chosen = [&] { return run_matrix(installation, matrix); }; });
  CLI::App* join = app.add_subcommand("merge", "merge the parts of a night into one, with one report");
  join->add_option("part", merge.parts, "folders from `skidpad matrix --shard`, or s3://BUCKET/PATH for everything below it")->required();
  join->add_option("--out", merge.out, "folder of the whole night")->required();
  join->add_option("--before", merge.before, "folder of an earlier night, to report what is new since then");
  join->callback([&] { chosen = [&] { return merge_nights(merge); }; });
}

}  // namespace skidpad::cli
