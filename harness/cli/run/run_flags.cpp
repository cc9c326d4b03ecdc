// The options of run, list and validate.
#include "harness/cli/flags.hpp"
#include "harness/cli/run/interrupted_upgrades.hpp"
#include "harness/cli/list_command.hpp"
#include "harness/cli/run_command.hpp"
#include "harness/cli/validate_command.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::cli {
namespace {

void add_log_level(CLI::App& command, runtime::LogLevel& level) {
  using enum runtime::LogLevel;
  const auto store = [&level](const std::string& text) {
    for (const runtime::LogLevel known : {debug, info, warning, error}) {
      if (runtime::name(known) == text) level = known;
    }
  };
  command
      .add_option_function<std::string>("--log-level", store, "Lowest level that simulated components write to sim.log. Default: warning.")
      ->check(one_of({"debug", "info", "warning", "error"}));
}

void add_run(const Commands& commands) {
  const auto [command, values] = commands.add<RunCommand>("run", "Run scenarios and print a verdict for each (default driver: process).",
                                                          [](const Installation& installation, const RunCommand& run) {
    return run.interrupt_each_step ? interrupt_each_step(installation, run) : run_scenarios(installation, run);
  });
  command.footer(
      "If you name neither a scenario nor a driver, and this host cannot run the process driver, skidpad says why and uses the simulator. "
      "The exit code is that of the worst verdict: 0 pass, 1 fail, 2 unknown, 3 not applicable.");
  command.add_option(
      "scenario", values.scenarios,
      "Scenario names, files or groups. The groups are conformance, controllers, one controller such as node_healer, regression, and all. "
      "Default: node-loss, or kubelet-crash with the kind and remote drivers, or worker-drained with --kubeconfig.");
  values.is_default_driver = true;
  add_choice<scenario::DriverName>(command, "--driver", values.driver,
                                   "Where the cluster runs: in the simulator (sim), as real processes on this host (process), in kind "
                                   "(kind), or on your own machines (remote). Default: process.")
      ->each([&is_default = values.is_default_driver](const std::string&) { is_default = false; });
  add_seed(command, values.seed);
  add_choice<scenario::ProfileName>(command, "--profile", values.profile,
                                    "Timer profile of the cluster. Default: the scenario's, or else kubernetes in the simulator, fast with "
                                    "the process driver, eased with real Kubernetes binaries, and kind on a new kind cluster.");
  command.add_flag("--dry-run", values.dry_run, "Print the plan and its blast radius without changing anything.");
  add_isolation(command, values.isolation);
  add_value(command, "--stored DIR", values.stored,
            "Keep what takes time to prepare in this private directory, and start from what earlier runs have kept there. Runs may share "
            "it at the same time.");

  begin_group(command, "Output");
  add_value(
      command, "--out DIR", values.out,
      "Directory for the recorded files and reports. Several scenarios get one subdirectory each. Default: run/SCENARIO-DRIVER-SEED.");
  add_quiet(command, values.quiet);
  add_verbose(command, values.verbose);
  command.add_flag("--json", values.json, "Print each run's result.json on one line, instead of its table.");
  add_log_level(command, values.log_level);

  begin_group(command, "Your controllers");
  add_value(command, "--undisturbed FILE", values.undisturbed,
            "For a scenario with `trial`: compare it with this undisturbed.json from `skidpad explore`, which must be of the same steps "
            "and the same operator. Default: make three undisturbed runs first.");
  add_own_controller(command, values.own_controller);

  begin_group(command, "Kubernetes releases and real binaries");
  add_assets(command, values.assets);

  begin_group(command, "Existing and kind clusters");
  add_value(command, "--inventory FILE", values.adopt.inventory,
            "Inventory of the cluster, written by `skidpad discover` and reviewed by you. The remote driver needs it, or --kubeconfig.");
  add_value(command, "--kubeconfig FILE", values.adopt.kubeconfig,
            "Kubeconfig for the remote driver, in place of an inventory. Scenarios apply if they need only the API and touch one node.");
  add_value(command, "--context NAME", values.adopt.context,
            "Context in --kubeconfig, or else in `$KUBECONFIG` or ~/.kube/config. Default: the current context.");
  add_value(command, "--allow-cluster NAME", values.adopt.allowed_clusters,
            "Confirm that skidpad may inject faults into the cluster with this name. The remote driver needs it.");
  add_value(command, "--workload-image IMAGE", values.adopt.workload_image,
            "Image of the scenario's workload. Default: the inventory's with the remote driver; with the kind driver, one that skidpad "
            "packs from its own program.");
  add_value(command, "--cluster NAME", values.adopt.kind_cluster,
            "Existing cluster for the kind driver. Default: create a cluster and delete it afterwards.");

  begin_group(command, "Upgrades");
  add_value(command, "--from VERSION", values.assets.release, "Release that an upgrade scenario starts from. Same as --release.");
  add_value(command, "--to VERSION", values.upgrade_to,
            "Release that an upgrade scenario goes to: a version, next_patch, next_minor, or a deliberately broken release such as "
            "never_ready. Default: the scenario's.");
  command.add_flag("--interrupt-each-step", values.interrupt_each_step,
                   "Repeat an upgrade scenario with every kind of interruption at every step, and write one report of all runs.");

  begin_group(command, "Evidence for the gate");
  add_value(command, "--chart PATH", values.chart,
            "Record the run as evidence for this Helm chart, which the scenario must install. See `skidpad gate`.");
  add_value(command, "--template DIR", values.subject,
            "Make the cluster from this version of a catalog template, and record the run as evidence for it. See `skidpad gate`.")
      ->excludes("--chart");
  add_value(command, "--from-template DIR", values.from_template,
            "For the scenario template-upgrade: start from this version, and upgrade to that of --template.");
  add_template_inputs(command, values.template_inputs);
  add_value(command, "--sign-with FILE", values.sign_with, "Sign the recorded files with this private key when the run ends.");
}

void add_list(const Commands& commands) {
  const auto [command, values] = commands.add<ListCommand>("list", "List scenarios, behaviours, faults, waivers or releases.", print_list);
  command.footer(
      "In JSON, each entry has a `name`. A scenario's `drivers` is empty if it runs on any, and its `family` is its part of the "
      "conformance "
      "profile, or null. A behaviour's `other_evidence` names what shows it besides scenarios.");
  command.add_option(
      "subject", values.what,
      "What to list: scenarios; one group of them, such as conformance or node_healer; behaviours of the conformance profile, with their "
      "latest results; faults, with the drivers that support them; waivers, which can excuse a violation; or releases in --assets, with "
      "the allowed upgrades. Default: scenarios, shortened on a terminal to the conformance profile and a summary of the other groups.");
  add_value(command, "--assets DIR", values.assets, "Directory of real binaries for `list releases`, with one subdirectory per release.");
  command.add_flag("--json", values.json, "Print a JSON array with one object for each entry.");
}

void add_validate(const Commands& commands) {
  const auto [command, values] =
      commands.add<ValidateCommand>("validate", "Check scenario, matrix, policy and inventory files without running them.", validate);
  command.footer(
      "No cluster is created or contacted. Real binaries that a matrix names are asked for their version. If an inventory names a file "
      "that this host cannot read, you get a warning. The exit code is 0 if all files are valid, and 64 otherwise.");
  command.add_option("file", values.files, "Files to check.")->required();
  add_choice<InputKind>(
      command, "--kind", values.kind,
      "Read every file as this kind. Default: recognise each file by its keys, and by its name if the keys fit several kinds.");
}

}  // namespace

void add_run_commands(const Commands& commands) {
  add_run(commands);
  add_list(commands);
  add_validate(commands);
}

}  // namespace skidpad::cli
