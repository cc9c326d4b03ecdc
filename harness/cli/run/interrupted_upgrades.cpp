#include "harness/cli/run/interrupted_upgrades.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <iostream>
#include <set>
#include <sstream>

#include "harness/check/describe.hpp"
#include "harness/check/interrupted_upgrade.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/machines/node_command.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/child_runs.hpp"
#include "harness/runtime/release.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/listing.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/planning/upgrade_interruptions.hpp"
#include "harness/scenario/words.hpp"
#include "harness/scenario/writer.hpp"
#include "reports/upgrade_steps.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using scenario::Scenario;
using std::chrono::steady_clock;

constexpr char folder_default[] = "run/upgrade-steps";
constexpr char page_name[] = "upgrade-steps.html", text_name[] = "upgrade-steps.md", result_name[] = "result.json";

Scenario scenario_of(const Installation& installation, const RunCommand& command) {
  if (command.scenarios.size() > 1) throw UsageError("--interrupt-each-step: takes one scenario, such as upgrade");
  const std::string name = command.scenarios.empty() ? "upgrade" : command.scenarios.front();
  Scenario scenario = scenario::load_scenario(scenario::find_scenario(name, installation.scenario_folder));
  if (!scenario::asks_for_upgrade(scenario)) {
    throw UsageError("--interrupt-each-step: " + scenario.name +
                     " asks for no upgrade; expected a scenario with a step upgrade_cluster, such as upgrade");
  }
  return scenario;
}

struct DryRun {
  std::string plan;
  bool is_applicable = true;
};

/// Refuses a wrong command before anything is touched.
DryRun dry_run_of(const Installation& installation, RunCommand command, const Scenario& scenario) {
  if (command.scenarios.empty()) command.scenarios = {scenario.name};
  DryRun result;
  command.dry_run = true;
  command.on_not_applicable = [&result] { result.is_applicable = false; };
  struct Listening {
    std::ostringstream said;
    std::streambuf* before = std::cout.rdbuf(said.rdbuf());
    ~Listening() { std::cout.rdbuf(before); }
  } listening;
  (void)run_scenarios(installation, command);
  result.plan = listening.said.str();
  return result;
}

/// The flags as the user gave them, without the scenario and the folder.
std::vector<std::string> flags_of(const RunCommand& command) {
  std::vector<std::string> flags = {"--driver=" + std::string(scenario::to_word(command.driver)), "--seed=" + std::to_string(command.seed)};
  const auto add = [&flags](const std::string& name, const std::string& value) {
    if (!value.empty()) flags.push_back("--" + name + "=" + value);
  };
  if (command.profile) add("profile", std::string(scenario::to_word(*command.profile)));
  add("to", command.upgrade_to);
  for (std::string& argument : arguments_of(command.assets)) flags.push_back(std::move(argument));
  if (command.driver == scenario::DriverName::process) add("isolation", command.isolation);
  return flags;
}

/// Whether the folder holds a finished run. A run that was stopped also has a result, but is repeated.
bool holds_whole_run(const std::string& folder) {
  const std::string file = folder + "/" + result_name;
  std::error_code error;
  if (!fs::exists(file, error)) return false;
  const auto result = runtime::parse_json(history::read_file(file));
  if (!result) return false;
  const Json& guarantees = runtime::list_at(result.value(), {"guarantees"});
  return std::any_of(guarantees.begin(), guarantees.end(), [](const Json& guarantee) {
    return runtime::text_at(guarantee, {"name"}) == "record_complete" && runtime::text_at(guarantee, {"verdict"}) == "pass";
  });
}

/// Runs scenarios of one pair of releases, each in a folder of its own that also holds its file.
class PairOfReleases {
 public:
  PairOfReleases(const Installation& installation, const RunCommand& command, std::string folder)
      : installation_(installation),
        flags_(flags_of(command)),
        folder_(std::move(folder)),
        at_once_(command.driver == scenario::DriverName::sim ? runtime::processor_count() : 1),
        quiet_(command.quiet) {}

  std::string folder_of(const Scenario& scenario) const { return folder_ + "/" + scenario.name; }
  bool has_run(const Scenario& scenario) const { return holds_whole_run(folder_of(scenario)); }

  /// False if it was stopped.
  bool run(const std::vector<Scenario>& scenarios) {
    std::vector<runtime::ChildRun> runs;
    std::vector<const Scenario*> missing;
    for (const Scenario& scenario : scenarios) {
      if (has_run(scenario)) continue;
      runs.push_back(prepare(scenario));
      missing.push_back(&scenario);
    }
    std::size_t count = 0;
    return runtime::run_children(runs, at_once_, [&](std::size_t index, int code) {
      ++count;
      if (quiet_) return;
      const std::string became =
          has_run(*missing[index]) ? "" : ", and left no result (exit code " + std::to_string(code) + "): see " + runs[index].output;
      std::cerr << "  " << count << " of " << runs.size() << "  " << missing[index]->name << runtime::printable(became) << std::endl;
    });
  }
  std::size_t at_once() const { return at_once_; }

 private:
  runtime::ChildRun prepare(const Scenario& scenario) const {
    const std::string folder = folder_of(scenario), file = folder + "/" + scenario.name + ".yaml";
    std::error_code error;
    if (fs::exists(folder, error) && !fs::exists(file, error) && !fs::is_empty(folder, error)) {
      throw UsageError("--out: " + folder + " holds something else; expected an empty directory");
    }
    fs::remove_all(folder, error);  // left by an interrupted run
    fs::create_directories(folder, error);
    if (error) throw UsageError("--out: " + folder + ": " + error.message() + "; expected a directory that can be made and written");
    history::write_whole_file(file, scenario::write_scenario(scenario));
    runtime::ChildRun run{{installation_.executable, "run", file, "--quiet", "--out=" + folder}, folder + "/output.txt"};
    run.arguments.insert(run.arguments.end(), flags_.begin(), flags_.end());
    return run;
  }

  const Installation& installation_;
  std::vector<std::string> flags_;
  std::string folder_;
  std::size_t at_once_;
  bool quiet_;
};

/// Reads only the events. Operations and samples are not needed here.
history::RunRecord read_events(const std::string& folder) {
  history::RunTexts texts;
  texts.header = history::read_file(folder + "/" + history::file_name::header);
  texts.trace = history::read_file(folder + "/" + history::file_name::trace);
  return history::decode_run(texts, folder);
}

std::vector<Scenario> interrupted_scenarios(const Scenario& upgrade, const std::vector<std::string>& steps) {
  std::vector<Scenario> scenarios;
  for (const std::string& step : steps) {
    for (const scenario::Interruption& interruption : scenario::upgrade_interruptions()) {
      if (interruption.needs_self_hosted && upgrade.topology.hosting != scenario::Hosting::self_hosted) continue;
      scenarios.push_back(scenario::interrupted_upgrade(upgrade, step, interruption));
    }
  }
  return scenarios;
}

/// Whether the guarantee, for an unfinished upgrade, only repeats that it did not finish.
bool says_the_same(const std::string& guarantee) {
  constexpr std::string_view all[] = {"upgrades_whole", "recovery_within_limit", "redundancy_restored", "steady_state_after"};
  return std::find(std::begin(all), std::end(all), guarantee) != std::end(all);
}

std::optional<reports::InterruptedRun> read_run(const fs::path& below, const fs::path& folder) {
  const auto result = runtime::parse_json(history::read_file((folder / result_name).string()));
  const history::RunRecord record = read_events(folder.string());
  auto upgrade = check::interrupted_upgrade(record);
  if (!result || !upgrade) return std::nullopt;
  reports::InterruptedRun run;
  run.upgrade = std::move(*upgrade);
  run.folder = fs::relative(folder, below).string();
  run.driver = record.header.driver;
  for (const Json& guarantee : runtime::list_at(result.value(), {"guarantees"})) {
    if (runtime::text_at(guarantee, {"verdict"}) == "fail") run.broken.push_back(runtime::text_at(guarantee, {"name"}));
  }
  const check::Aftermath aftermath = run.upgrade.aftermath;
  if (aftermath == check::Aftermath::stuck || aftermath == check::Aftermath::no_way_back) std::erase_if(run.broken, says_the_same);
  return run;
}

/// Covers every pair of releases below the folder.
reports::UpgradePicture read_picture(const std::string& out) {
  reports::UpgradePicture picture;
  for (const scenario::Interruption& each : scenario::upgrade_interruptions()) {
    picture.interruptions.push_back({std::string(each.word), std::string(each.title), std::string(each.about)});
  }
  std::vector<fs::path> folders;
  for (const auto& entry : fs::recursive_directory_iterator(out)) {
    if (entry.path().filename() == result_name) folders.push_back(entry.path().parent_path());
  }
  std::sort(folders.begin(), folders.end());
  std::set<std::string> steps;
  for (const fs::path& folder : folders) {
    auto run = read_run(out, folder);
    if (!run) continue;
    const std::string& step = run->upgrade.step;
    if (steps.insert(step).second) {
      picture.steps.push_back({step, scenario::title_of_step(step), std::string(scenario::meaning_of_step(step))});
    }
    picture.runs.push_back(std::move(*run));
  }
  return picture;
}

bool is_well(const reports::InterruptedRun& run) {
  return run.upgrade.aftermath != check::Aftermath::stuck && run.upgrade.aftermath != check::Aftermath::unknown && run.broken.empty();
}

std::string from_to(const RunCommand& command, const Scenario& scenario) {
  const std::string from =
      !command.assets.release.empty() ? command.assets.release : scenario.topology.release.value_or(runtime::release_default);
  return from + "-to-" + (command.upgrade_to.empty() ? "next" : command.upgrade_to);
}

std::string tell_time(steady_clock::duration time) { return check::describe(std::chrono::duration_cast<runtime::Duration>(time)); }

}  // namespace

int interrupt_each_step(const Installation& installation, const RunCommand& command) {
  const Scenario wanted = scenario_of(installation, command);
  const auto [plan, is_applicable] = dry_run_of(installation, command, wanted);
  const Scenario upgrade = scenario::undisturbed_upgrade(wanted);
  if (command.dry_run || !is_applicable) {
    std::cout << plan;
    for (const scenario::Interruption& each : scenario::upgrade_interruptions()) std::cout << "  at each step   " << each.about << "\n";
    return command.dry_run ? 0 : 3;
  }
  const std::string out = command.out.empty() ? folder_default : command.out;
  PairOfReleases pair(installation, command, out + "/" + from_to(command, wanted));
  const auto begun = steady_clock::now();
  if (!command.quiet) std::cerr << "first an upgrade that nothing disturbs, to see its steps" << std::endl;
  if (!pair.run({upgrade})) return 2;
  if (!pair.has_run(upgrade)) {
    std::cerr << history::read_file(pair.folder_of(upgrade) + "/output.txt") << std::flush;
    return 2;
  }
  const auto one = steady_clock::now() - begun;
  const std::vector<std::string> steps = scenario::upgrade_steps(read_events(pair.folder_of(upgrade)));
  const std::vector<Scenario> scenarios = interrupted_scenarios(upgrade, steps);
  const auto missing = static_cast<std::size_t>(
      std::count_if(scenarios.begin(), scenarios.end(), [&](const Scenario& each) { return !pair.has_run(each); }));
  if (!command.quiet && missing > 0) {
    std::cerr << check::counted(steps.size(), "step") << ", " << check::counted(missing, "interrupted upgrade") << ", " << pair.at_once()
              << " at a time";
    if (one > std::chrono::seconds(1)) {
      std::cerr << ": at least " << tell_time(one * static_cast<std::int64_t>(missing) / static_cast<std::int64_t>(pair.at_once()));
    }
    std::cerr << std::endl;
  }
  const bool whole = pair.run(scenarios);
  reports::UpgradePicture picture = read_picture(out);
  picture.repeat_command = machines::shell_quoted(installation.command) + " run " +
                           machines::shell_quoted(command.scenarios.empty() ? "upgrade" : command.scenarios.front()) +
                           " --interrupt-each-step";
  for (const std::string& flag : flags_of(command)) picture.repeat_command += " " + machines::shell_quoted(flag);
  history::write_whole_file(out + "/" + page_name, reports::upgrade_steps_html(picture));
  history::write_whole_file(out + "/" + text_name, reports::upgrade_steps_markdown(picture));
  std::cout << reports::upgrade_steps_summary(picture) << "page     " << runtime::printable(out) << "/" << page_name << "\ntext     "
            << runtime::printable(out) << "/" << text_name << "\n"
            << std::flush;
  if (!whole) return 2;
  return std::all_of(picture.runs.begin(), picture.runs.end(), is_well) ? 0 : 1;
}

}  // namespace skidpad::cli
