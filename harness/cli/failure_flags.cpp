// The options of init, explore, shrink, check, bundle and replay.
#include "harness/cli/bundle_command.hpp"
#include "harness/cli/check_command.hpp"
#include "harness/cli/explore/exploration_shards.hpp"
#include "harness/cli/flags.hpp"
#include "harness/cli/gate/chart_inputs.hpp"
#include "harness/operators/init/init_command.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::cli {
namespace {

using scenario::DriverName;

void add_trial_options(CLI::App& command, ExploreCommand& values) {
  std::vector<std::string> kinds;
  for (const auto& word : words(scenario::DisturbanceKind{})) kinds.emplace_back(word.text);
  const auto store_shard = [&values](const std::string& text) {
    values.shard = night::parse_shard(numbered_shard(text));
    values.is_pod_of_job = numbered_shard(text) != text;
  };
  command.add_flag("--trials", values.trials,
                   "Disturb the controllers at each of their calls, instead of varying the scenario. Default: only for a scenario that "
                   "names your operator.");
  for (CLI::Option* option : {
           add_value(command, "--only HOW", values.only,
                     "Run only the trials with these disturbances, separated by commas. HOW:TEXT selects those whose name contains the "
                     "text, as in 'killed:delete secrets'. Default: all.")
               ->delimiter(',')
               ->check([is_kind = one_of(kinds)](const std::string& text) { return is_kind(text.substr(0, text.find(':'))); }),
           command.add_flag("--no-extras", values.no_extras,
                            "Leave out the extra trials: pairs of disturbances, faults of nodes and etcd, and repeated calls."),
           command.add_flag("--dry-run", values.dry_run, "Make the undisturbed runs, and list the trials without running them."),
           add_value(command, "--confirm-on DIR", values.confirm_on,
                     "Directory with a real kube-apiserver on which findings of trials are repeated, or none. Default: the one in "
                     "`$KUBEBUILDER_ASSETS`, in the store of setup-envtest, or on PATH."),
           add_value(command, "--known FILE", values.known,
                     "Findings of trials that are accepted, so that only new ones give exit code 1. Each exploration writes such a file, "
                     "known.yaml."),
           command
               .add_option_function<std::string>("--shard", store_shard,
                                                 "Run only one shard of the trials, such as 2/8, for `skidpad merge`. In a pod of an "
                                                 "Indexed Job, job/8 uses the pod's index. Default: all trials.")
               ->type_name("I/N"),
           add_value(command, "--upload URL", values.upload, "Upload the results of the trials to s3://BUCKET/PATH at the end."),
       }) {
    option->each([&values, option](const std::string&) { values.flag_of_trials = option->get_name(); });
  }
  begin_group(command, "Trials as a Kubernetes Job");
  add_kubernetes_engine(command, values.in_cluster, values.access, values.job);
}

void add_explore(const Commands& commands) {
  const auto [command, values] = commands.add<ExploreCommand>(
      "explore", "Find bugs: disturb an operator at each call, or vary scenarios at random.", explore_here_or_in_cluster);
  command.footer(
      "The exit code is 0 if nothing failed, 1 if there are new findings, and 2 if nothing could be run or trials are left or unknown.");
  command.add_option("scenario", values.scenarios,
                     "Scenario names or files to start from. Default: the groups conformance and controllers.");
  add_value(command, "--for DURATION", values.time, "How long to search, such as 30m. Default: 10m, or as long as --runs takes.");
  add_value(command, "--runs N", values.runs, "Stop after this many runs. Default: no limit.");
  command.add_flag("--until-found", values.until_found, "Stop after the first finding has been reduced.");
  add_value(command, "--shrink-runs N", values.shrink_runs,
            "Maximum number of runs for reducing one finding. Default: 150 in the simulator, 24 with the process driver.");
  add_seed(command, values.seed);
  add_choice<DriverName>(
      command, "--driver", values.driver,
      "Where the clusters run: in the simulator, or as real processes on this host. Default: process for your own programs, otherwise sim.",
      {DriverName::sim, DriverName::process});
  add_choice<scenario::ProfileName>(command, "--profile", values.profile,
                                    "Timer profile of the clusters. Default: mostly sparse and sometimes kubernetes in the simulator; with "
                                    "the process driver fast, or crowded for trials.");
  add_jobs(
      command, values.jobs,
      "Number of parallel runs. Default: one per processor, or 1 with the process driver; for trials, as many as this host has room for.");
  add_value(command, "--out DIR", values.out,
            "Directory for the findings. Each gets a run directory that includes its scenario. Default: run/explore.");
  add_quiet(command, values.quiet);
  add_own_controller(command, values.own_controller);

  begin_group(command, "Trials of an operator");
  add_trial_options(command, values);

  begin_group(command, "Kubernetes releases and real binaries");
  add_assets(command, values.assets);
}

struct InitRequest : operators::InitCommand {
  std::string chart, repository;
};

void add_init(const Commands& commands) {
  const auto [command, values] =
      commands.add<InitRequest>("init", "Write scenarios for an operator or a Helm chart.", [](const InitRequest& asked) {
    return asked.chart.empty() ? operators::init_scenario(asked) : init_chart({asked.chart, asked.repository, asked.images}, asked.out);
  });
  command.footer(
      "For an operator, the scenario creates each sample, changes it, deletes it and creates it again. Save it with `> my-operator.yaml`. "
      "Its comments say what was left out. The exit code is 2 if no sample has a CRD among what is installed.");
  add_value(command, "--install PATH", values.install,
            "Kustomization, chart, file or folder that installs the operator and its CRDs. Default: config/default.");
  add_value(command, "--image PATTERN=PROGRAM", values.images,
            "Program or image archive that runs for the images that match, such as 'controller*=./bin/manager'. Without a pattern, it runs "
            "for the only image, or that of the container `manager`. Other images get stand-ins. Default: bin/manager.");
  add_value(command, "--sample PATH", values.samples,
            "File, folder or kustomization with custom resources and the objects that they need. At most 15 samples are used, and from "
            "folders at most 3 of a kind. Default: config/samples.");
  add_value(
      command, "--namespace NAME", values.namespace_name,
      "Namespace of charts, and of installed objects that name none. Default: the one in the operator's ClusterRoleBinding, or `default`.");
  add_value(command, "--out DIR", values.out,
            "Write one scenario for each sample into this directory. Default: print one scenario for all samples.");
  add_value(command, "--values FILE", values.values, "File of values for the charts.");
  add_value(command, "--set KEY=VALUE", values.set, "One value for the charts, which wins over the files.");
  CLI::Option* chart =
      add_value(command, "--chart PATH", values.chart,
                "Instead, write the policy and the scenarios with which `skidpad gate` tests this chart, into --out or NAME-gate.");
  for (const char* of_operator : {"--install", "--sample", "--namespace", "--values", "--set"}) chart->excludes(of_operator);
  add_value(command, "--repo DIR", values.repository, "With --chart: its published packages, as for `skidpad gate`.")->needs(chart);
}

void add_shrink(const Commands& commands) {
  const auto [command, values] = commands.add<ShrinkCommand>("shrink", "Find the fewest faults that still make a run fail.", shrink_run);
  command.footer("The exit code is 1 if the failure was reproduced, and 2 if it was not.");
  command.add_option("directory", values.directory, "Directory of a failed run.")->required();
  add_value(command, "--out DIR", values.out, "Directory for the reduced run. Default: the name of the run directory, followed by -small.");
  add_value(command, "--for DURATION", values.time,
            "How long to search, such as 5m; the smallest failure so far is kept. Unless the run is a trial, the current run ends first, "
            "and one more records the result. Default: no limit.");
}

void add_check(const Commands& commands) {
  const auto [command, values] =
      commands.add<CheckCommand>("check", "Judge recorded runs again, or check a history file for linearizability.", check_recorded);
  command.footer("A run is judged from its recorded files alone, and its reports are written again.");
  command
      .add_option(
          "path", values.paths,
          "Run directories or history files: history.jsonl, or a register or map history from Jepsen or Porcupine as a log, EDN or JSON.")
      ->required();
  const auto store = [&failed_cas = values.failed_cas](const std::string& text) {
    failed_cas = text == "mismatch" ? check::FailedCas::mismatch : check::FailedCas::no_effect;
  };
  command
      .add_option_function<std::string>("--failed-cas", store,
                                        "What `:fail` means for a compare-and-swap in a log: that it had no effect, as in Jepsen, or that "
                                        "its comparison did not match. Default: no_effect.")
      ->check(one_of({"no_effect", "mismatch"}));
  add_verbose(command, values.verbose);
}

void add_bundle(const Commands& commands) {
  struct Paths {
    std::string directory;
    std::string out;
  };
  const auto [command, values] = commands.add<Paths>(
      "bundle", "Pack a run into one file that others can open and replay.",
      [](const Installation& installation, const Paths& paths) { return bundle_run(installation, paths.directory, paths.out); });
  command.add_option("directory", values.directory, "Directory of the run.")->required();
  add_value(command, "-o,--out FILE", values.out, "File to write. Default: SCENARIO-DRIVER-SEED.tar.gz.");
}

void add_replay(const Commands& commands) {
  const auto [command, values] = commands.add<ReplayCommand>("replay", "Repeat a run from its bundle and list the differences.", replay);
  command.footer(
      "A simulated run repeats byte for byte; if it does not, the exit code is 2. Other runs are repeated as closely as possible.");
  command.add_option("file", values.file, "File written by `skidpad bundle`, or a run directory.")->required();
  add_value(command, "--out DIR", values.out,
            "New directory for the original run and its repetition. Default: replay/SCENARIO-DRIVER-SEED.");
  add_choice<DriverName>(command, "--driver", values.driver,
                         "Where to repeat the run. Default: its original driver, or process if that was kind or remote.",
                         {DriverName::sim, DriverName::process});
  add_value(command, "--assets DIR", values.assets.directory, "Directory of real binaries on this host, as for `skidpad run`.");
  add_value(command, "--own-controller COMMAND", values.own_controller,
            "Command that starts your controller on this host, if the run had one. A command stored in a bundle is never run.");
  add_value(command, "--files DIR", values.files,
            "Folder of the scenario on this host, for what a bundle lacks: programs, image archives, secrets and manifests with Secrets. "
            "It lets the scenario run its commands and pods here, so use it only with a bundle that you trust.");
  add_quiet(command, values.quiet);
}

}  // namespace

void add_failure_commands(const Commands& commands) {
  add_init(commands);
  add_explore(commands);
  add_shrink(commands);
  add_check(commands);
  add_bundle(commands);
  add_replay(commands);
}

}  // namespace skidpad::cli
