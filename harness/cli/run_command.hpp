/// @file run_command.hpp
/// `skidpad run`: scenarios to run directories to verdicts.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "harness/cli/existing/adopt_command.hpp"
#include "harness/cli/assets.hpp"
#include "harness/cli/catalog/template_inputs.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::cli {

struct RunCommand {
  std::vector<std::string> scenarios;   ///< names or files; empty: the main job, node-loss, or kubelet-crash on a cluster that is there
  scenario::DriverName driver = scenario::DriverName::process;
  bool is_default_driver = false;       ///< the user left --driver out
  std::optional<scenario::ProfileName> profile;
  std::uint64_t seed = 1;
  std::string out;                      ///< "" = run/<scenario>-<driver>-<seed>, with a number if that exists
  AssetOptions assets;
  std::string own_controller;           ///< a command that takes the node healer's place, or that of the scenario's own; "" = as the scenario says
  AdoptOptions adopt;                   ///< of drivers kind and remote
  std::string upgrade_to;               ///< --to: the release that upgrades go to; "" = the scenario's
  std::string isolation = "auto";
  std::string stored;                   ///< --stored: folder with what earlier runs have prepared; "" = none
  runtime::LogLevel log_level = runtime::LogLevel::warning;  ///< of simulated programs
  bool interrupt_each_step = false;     ///< of an upgrade; see interrupted_upgrades.hpp
  std::string subject;                  ///< --template: folder of the version that the runs are evidence for; "" = none
  std::string chart;                    ///< --chart: the same for a Helm chart, which the scenario installs
  std::string from_template;            ///< --from-template: folder of the version from which the cluster upgrades to the subject; "" = none
  TemplateInputs template_inputs;
  std::shared_ptr<const catalog::Blueprint> recorded_template;  ///< of a run that is replayed, in the place of a folder
  std::string sign_with;                ///< private key for what was recorded; "" = not signed
  std::string undisturbed;              ///< file with what a trial is compared with; "" = undisturbed runs are made first
  bool dry_run = false;
  std::function<void()> on_not_applicable;  ///< called by a dry run for each such scenario; may be null
  bool quiet = false;
  bool verbose = false;                 ///< the verdict lists every guarantee
  bool json = false;
};

/// Exit code: the worst verdict of all runs.
/// With the default scenario and the default driver, it says so and uses the simulator if this host cannot run real processes.
int run_scenarios(const Installation& installation, const RunCommand& command);

}  // namespace skidpad::cli
