#include <algorithm>
#include <filesystem>
#include <iostream>

#include "harness/check/describe.hpp"
#include "harness/check/judge.hpp"
#include "harness/cli/catalog/chosen_template.hpp"
#include "harness/cli/explore/explore_command.hpp"
#include "harness/cli/explore/shrink_trial.hpp"
#include "harness/cli/explore/experiment_home.hpp"
#include "harness/explore/shrinker.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/machines/node_command.hpp"
#include "harness/operators/baseline/symptoms.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/stop_signals.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/install/recorded_files.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using explore::Experiment;
using explore::ExperimentResult;
using scenario::Scenario;

/// Checks that a failed run fails again, finds the smallest scenario that still fails, and measures how often that one does.
class Shrinking {
 public:
  Shrinking(Scenario failing, const ExperimentHome& home, std::string out, std::chrono::steady_clock::time_point deadline)
      : failing_(std::move(failing)), home_(home), out_(std::move(out)), deadline_(deadline) {}

  std::optional<Experiment> next() {
    if (is_over_ || runtime::stop_signal_caught()) return std::nullopt;
    if (!shrinker_) return Experiment{failing_, ""};
    auto smaller = shrinker_->next();
    if (smaller && !is_late()) return Experiment{std::move(*smaller), ""};
    is_cut_short_ = smaller.has_value();
    return Experiment{shrinker_->smallest(), out_};
  }

  void ended(const Experiment& experiment, const ExperimentResult& result) {
    if (!experiment.keep_in.empty()) {
      if (result.is_finding()) ++failed_again_;
      if (result.is_finding()) reason_ = result.reason;
      is_over_ = ++repeated_ == home_.tries_each || (is_late() && failed_again_ > 0);
    } else if (shrinker_) {
      shrinker_->tried(result.breaks(guarantee_), result.calls_hit);
    } else if (result.is_finding()) {
      guarantee_ = result.failed.front();
      shrinker_.emplace(failing_, explore::plan_experiment(failing_, home_.experiment).timer_value, home_.tries_each, result.calls_hit);
      calls_at_first_ = shrinker_->calls_hit();
      std::cerr << runtime::printable(guarantee_) << " fails again; searching for a smaller scenario that fails" << std::endl;
    } else {
      reason_ = result.verdict;
      is_over_ = ++in_vain_ == home_.tries_each || is_late();
    }
  }

  int report(const Installation& installation) const {
    if (!is_over_ && runtime::stop_signal_caught()) throw runtime::Cancelled();
    if (!shrinker_ || failed_again_ == 0) {
      std::cout << "the run did not fail again" << runtime::printable(shrinker_ ? "" : ": " + reason_) << std::endl;
      return 2;
    }
    std::cout << (is_cut_short_ ? "smallest so far: " : "") << check::counted(explore::size_of_schedule(shrinker_->smallest()), "fault")
              << " of " << explore::size_of_schedule(failing_) << calls_left(shrinker_->calls_hit(), calls_at_first_) << ", after "
              << check::counted(shrinker_->tries(), "run") << rate_of(failed_again_, repeated_) << ": " << runtime::printable(reason_)
              << "\n"
              << "repeat   "
              << runtime::printable(home_.repeat_command(installation, out_ + "/" + failing_.name + ".yaml", home_.experiment.seed))
              << std::endl;
    return 1;
  }

 private:
  bool is_late() const { return std::chrono::steady_clock::now() >= deadline_; }

  Scenario failing_;
  const ExperimentHome& home_;
  std::string out_;
  std::chrono::steady_clock::time_point deadline_;
  std::optional<explore::Shrinker> shrinker_;
  std::string guarantee_, reason_;
  std::size_t in_vain_ = 0, repeated_ = 0, failed_again_ = 0, calls_at_first_ = 0;
  bool is_over_ = false, is_cut_short_ = false;
};

/// The third-party binaries that a run used.
AssetOptions assets_of(const history::Header& header) {
  AssetOptions options;
  for (const auto& [name, binary] : header.binaries) {
    if (binary.owner.starts_with("--")) options.components.push_back(name + "=" + binary.path);
  }
  if (const auto release = header.versions.find("kubernetes"); release != header.versions.end()) options.release = release->second;
  return options;
}

/// Loads the scenario with the user's files as they are now.
Scenario load_kept_scenario(const std::string& kept, const history::Header& header) {
  scenario::Value document;
  Scenario loaded = scenario::parse_scenario(history::read_file(kept), header.scenario + ".yaml", &document);
  scenario::load_user_files(loaded, header.scenario_file.empty() ? kept : header.scenario_file, std::move(document));
  for (const std::string& name : scenario::changed_user_files(loaded, loaded.loaded.files->folder, header.files)) {
    runtime::print_line(std::cerr, "note: " + name + " has changed since the run");
  }
  return loaded;
}

ExperimentHome home_of(const Installation& installation, const history::Header& header, const std::string& directory,
                       const std::string& out) {
  const scenario::ProfileName named = scenario::profile_named(header.timers.profile);
  if (header.driver == "sim") return in_simulator(named);
  if (header.driver == "process") return on_processes(installation, named, assets_of(header), out + "-trial");
  throw UsageError(directory + ": ran on driver " + header.driver + "; expected sim or process, which make a new cluster for each try");
}

}  // namespace

int shrink_run(const Installation& installation, const ShrinkCommand& command) {
  const auto deadline = std::chrono::steady_clock::now() + (command.time ? time_for({.time = command.time}) : std::chrono::years(1));
  const history::RunRecord record = history::read_run_directory(command.directory);
  const history::Header& header = record.header;
  if (check::judge(record).verdict == check::Verdict::pass) {
    throw UsageError(command.directory + ": this run passed; expected one that failed");
  }
  const std::string out =
      fs::path((command.out.empty() ? command.directory : command.out) + "/").lexically_normal().parent_path().string() +
      (command.out.empty() ? "-small" : "");
  ExperimentHome home = home_of(installation, header, command.directory, out);
  home.experiment.seed = header.seed;
  home.experiment.blueprint = recorded_blueprint(header, command.directory);
  for (const std::string& word : machines::words_of_line(header.repeat_command)) {
    if (word.starts_with("--template=") || word.starts_with("--answer=")) {
      home.experiment.template_flags += " " + machines::shell_quoted(word);
    }
  }
  const std::string kept = command.directory + "/" + history::file_name::scenario;
  const Scenario failing =
      fs::exists(kept) ? load_kept_scenario(kept, header) : scenario::load_scenario(scenario::follow_move(header.scenario_file));
  const auto symptoms = failing.trial ? operators::symptoms_of(record) : std::vector<operators::Symptom>();
  if (failing.trial && symptoms.empty()) throw UsageError(command.directory + ": this trial has no verdict; expected one that failed");
  make_findings_folder(out);
  if (failing.trial) return shrink_trial(installation, home, {failing, symptoms.front().text(), out, deadline});
  Shrinking shrinking(failing, home, out, deadline);
  runtime::catch_stop_signals();
  const std::string why = home.try_experiments(failing, home.experiment, [&] {
    return shrinking.next();
  }, [&](const Experiment& experiment, const ExperimentResult& result) { shrinking.ended(experiment, result); });
  if (!why.empty()) throw std::runtime_error(why);
  return shrinking.report(installation);
}

}  // namespace skidpad::cli
