// The options of matrix, merge, trend, compare and serve.
#include <iostream>

#include "harness/cli/flags.hpp"
#include "harness/cli/night/matrix_command.hpp"
#include "harness/cli/serve_command.hpp"
#include "harness/cli/night/trend_command.hpp"
#include "harness/night/agreement.hpp"

namespace skidpad::cli {
namespace {

void add_before(CLI::App& command, std::string& before) {
  add_value(command, "--before DIR", before, "Results of an earlier night. The report then shows what has changed since.");
}

void add_matrix(const Commands& commands) {
  const auto [command, values] =
      commands.add<MatrixCommand>("matrix", "Run every combination of the scenarios, releases and seeds in a file.", run_matrix);
  command.footer(
      "A matrix can also vary topologies, drivers and timer profiles. The results of running it once are called a night. If it is "
      "interrupted, the same command resumes it. The exit code is that of the worst verdict.");
  command.add_option("file", values.file, "Matrix file, such as nightly.yaml.")->required();
  add_value(command, "--out DIR", values.out,
            "Directory for the results. Default: run/NAME-DATE, or the latest unfinished night of this matrix.");
  add_jobs(command, values.jobs, "Number of parallel simulated runs. Other drivers make one run at a time. Default: one per processor.");
  add_former_name(command, "--at-once", values.jobs)->check(CLI::Range(1, jobs_max));
  add_before(command, values.before);
  add_value(command, "--shard I/N", values.shard,
            "Run only one shard, such as 2/8 for the second of eight. In a pod of an Indexed Job, job/8 uses the pod's index. Default: the "
            "whole matrix.");
  add_value(command, "--template DIR", values.subject,
            "Make the clusters from this version of a catalog template, and record the runs as evidence for it. See `skidpad gate`.");
  add_value(command, "--from-template DIR", values.from_template,
            "Earlier version from which the scenario template-upgrade starts. Needs --template.");
  add_value(command, "--answers FILE", values.template_inputs.answers_file,
            "Answers to the template's questions, as for `skidpad run`. Default: the template's default answers.");
  add_value(command, "--answer KEY=VALUE", values.template_inputs.answers, "Answer to one question. Overrides --answers.")
      ->allow_extra_args(false);
  add_value(command, "--sign-with FILE", values.sign_with, "Sign the recorded files of each run with this private key.");
  add_value(command, "--upload URL", values.upload, "Upload the results to s3://BUCKET/PATH at the end.");
  command.add_flag("--dry-run", values.dry_run, "List the runs without starting them.");
  add_quiet(command, values.quiet);
  add_kubernetes_engine(command, values.in_cluster, values.access, values.job);
}

void add_merge(const Commands& commands) {
  const auto [command, values] =
      commands.add<MergeCommand>("merge", "Merge the shards of a matrix or an exploration into one report.", merge_shards);
  command
      .add_option("part", values.parts,
                  "Directories written by `skidpad matrix --shard` or `skidpad explore --shard`, or s3://BUCKET/PATH for all shards under "
                  "that path.")
      ->required();
  add_value(command, "--out DIR", values.out, "Directory for the merged results.")->required();
  add_value(command, "--known FILE", values.known, "Findings that are accepted, as for `skidpad explore`.");
  add_before(command, values.before);
}

void add_trend(const Commands& commands) {
  const auto [command, values] =
      commands.add<TrendCommand>("trend", "Show how recovery times, verdicts and flakes change from night to night.", tell_trend);
  command.footer("The exit code does not depend on the verdicts.");
  command
      .add_option("directory", values.directories,
                  "Results of `skidpad matrix`, directories of runs, directories that contain either, or s3://BUCKET/PATH.")
      ->required();
  add_value(command, "--out FILE", values.html, "Also write an HTML page with charts to this file.");
  add_former_name(command, "--html", values.html);
  command.add_flag("--json", values.json, "Print JSON instead of a table.");
  add_value(command, "--openmetrics FILE", values.open_metrics,
            "Also write the latest night to this file as Prometheus metrics. With `-`, print the metrics instead of the table.");
}

int print_agreement(const std::vector<std::string>& directories) {
  const night::Agreement agreement = night::compare_runs(night::read_run_sets(directories));
  std::cout << agreement.markdown;
  return agreement.disagreement_count == 0 ? 0 : 1;
}

void add_compare(const Commands& commands) {
  const auto [command, directories] = commands.add<std::vector<std::string>>(
      "compare", "Compare the verdicts and times of the same scenarios on several drivers.", print_agreement);
  command.footer(
      "The output is a Markdown table. The exit code is 1 if verdicts differ. Runs that are missing or not applicable are shown, but not "
      "compared.");
  command.add_option("directory", directories, "Directories written by `skidpad run --out`, each with at most one run of a scenario.")
      ->required();
}

void add_serve(const Commands& commands) {
  const auto [command, values] = commands.add<ServeCommand>("serve", "Show runs, nights and trends in a browser.", serve);
  command.footer("Runs in progress are shown too. Prometheus can scrape /metrics.");
  command.add_option("directory", values.directory, "Directory that contains runs or nights, at any depth. Default: run.");
  add_value(command, "--listen ADDRESS", values.listen,
            "Address and port to listen on. Default: 127.0.0.1:8080, which only this host can reach.");
}

}  // namespace

void add_kubernetes_engine(CLI::App& command, bool& in_cluster, ClusterAccess& access, night::JobOptions& job) {
  const auto store = [&in_cluster](const std::string& engine) { in_cluster = engine == "kubernetes"; };
  command
      .add_option_function<std::string>(
          "--engine", store,
          "Where to run: on this host, or as an Indexed Job in a Kubernetes cluster, with one shard per pod. Default: local.")
      ->check(one_of({"local", "kubernetes"}));
  job.image = "skidpad/skidpad:1";
  add_value(command, "--shards N", job.shards,
            "Number of pods of the Job. Each uses one processor. Those of an exploration need 2 GiB, and are privileged. Default: 4.")
      ->check(CLI::Range(1, 10'000));
  add_value(command, "--results LOCATION", job.results,
            "Shared storage for the pods of the Job: a directory that all nodes and this host share, pvc:NAME, or s3://BUCKET/PATH. The "
            "kubernetes engine needs it.");
  add_value(command, "--secret NAME", job.secret, "Secret with the environment variables that the pods of the Job need for S3.");
  add_value(command, "--image IMAGE", job.image, "Image of the Job. It must contain skidpad. Default: " + job.image + ".");
  add_value(command, "--namespace NAME", job.namespace_name, "Namespace of the Job. Default: default.");
  add_value(command, "--kubeconfig FILE", access.kubeconfig,
            "Kubeconfig of the cluster that runs the Job. Default: `$KUBECONFIG`, or ~/.kube/config.");
  add_value(command, "--context NAME", access.context, "Context in the kubeconfig. Default: the current context.");
}

void add_matrix_commands(const Commands& commands) {
  add_matrix(commands);
  add_merge(commands);
  add_trend(commands);
  add_compare(commands);
  add_serve(commands);
}

}  // namespace skidpad::cli
