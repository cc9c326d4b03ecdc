#include "harness/operators/exploring/operator_exploration.hpp"

#include <sys/resource.h>
#include <unistd.h>

#include <iostream>

#include "harness/check/describe.hpp"
#include "harness/operators/exploring/confirmations.hpp"
#include "harness/runtime/real/host_room.hpp"
#include "harness/operators/exploring/rhythm.hpp"
#include "harness/operators/trials/ledger_summary.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/stop_signals.hpp"
#include "harness/scenario/own/controllers_under_trial.hpp"

namespace skidpad::operators {
namespace {

std::int64_t processor_seconds_of_ended_runs() {
  rusage used{};
  ::getrusage(RUSAGE_CHILDREN, &used);
  return used.ru_utime.tv_sec + used.ru_stime.tv_sec;
}

using namespace std::chrono_literals;

/// Three undisturbed runs can agree by chance, so a failure is believed only after this many.
constexpr std::size_t undisturbed_runs_for_findings = 5;
/// A run on a real control plane counts as this many trials. It costs as much as several, and would starve beside the usual number of them.
constexpr std::size_t places_of_confirmation = 3;

class ExplorationCourse {
  using Clock = std::chrono::steady_clock;

 public:
  ExplorationCourse(const OperatorExploration& plan, Ledger& ledger)
      : plan_(plan), options_(plan.options), ledger_(ledger), bench_(plan.trials, ledger.runs) {}

  /// @return  a newly found pause of the controller, for which all runs must be repeated; zero if the exploration is over
  std::chrono::seconds run() {
    ledger_.has_ended = false;
    if (bench_.recall(ledger_.undisturbed)) plan_trials(), note_baseline(), take_up_findings();
    else ledger_.undisturbed.clear();
    write_ledger(plan_.trials.folder, ledger_);
    const auto next = [this] { return next_child(); };
    const auto ended = [this](std::size_t index, int code) { end_job(index, code); };
    const auto meanwhile = [this] {
      tell_crash();
      show_progress();
      return is_over() ? runtime::ChildrenGoOn::stop : runtime::ChildrenGoOn::ask_again;
    };
    ledger_.has_ended =
        runtime::run_paced_children(next, options_.jobs > 0 ? options_.jobs : runtime::HostRoom::runs_max, ended, meanwhile);
    clear_progress();
    if (error_) std::rethrow_exception(error_);
    confirmations_.give_up("the exploration ended first; the same command continues it");
    if (queue_) note_baseline();
    if (!queue_ && ledger_.obstacle.empty()) {
      ledger_.obstacle = bench_.obstacle().empty() ? "the exploration ended before its undisturbed runs did" : bench_.obstacle();
    }
    write_ledger(plan_.trials.folder, ledger_);
    return rhythm_.pause();
  }

 private:
  struct Running {
    TrialJob job;
    Clock::duration began;
  };

  Clock::duration elapsed() const { return Clock::now() - began_; }
  bool has_wrong_baseline() const { return rhythm_.pause() > 0s; }
  bool is_over() const {
    return elapsed() >= plan_.time || runtime::stop_signal_caught() || error_ || (options_.until_found && has_new_finding_) ||
           (has_wrong_baseline() && !rhythm_.is_listening());
  }

  std::optional<runtime::ChildRun> next_child() {
    std::size_t places = 0;
    for (const auto& [index, run] : running_) places += run.job.is_confirmation ? places_of_confirmation : 1;
    if (is_over() || !(options_.jobs == 0 ? room_.takes_another(places) : places < options_.jobs)) return std::nullopt;
    std::optional<TrialJob> job = next_job();
    if (!job) return std::nullopt;
    return running_.emplace(jobs_++, Running{std::move(*job), elapsed()}).first->second.job.child;
  }

  /// Nothing else can run at first, so if there is room, all undisturbed runs start at once.
  std::size_t undisturbed_wanted() const {
    return has_room() || (queue_ && queue_->has_suspect()) ? undisturbed_runs_for_findings : TrialBench::undisturbed_min;
  }
  bool has_room() const { return options_.jobs == 0 || options_.jobs >= undisturbed_runs_for_findings; }

  /// Each of Rhythm's runs waits for over a minute. If only a few runs can go in parallel, the required trials come first.
  bool is_time_to_listen() const {
    const auto is_needed = [](const TrialEntry& trial) { return trial.state == trial_state::left && !trial.is_extra; };
    return has_room() || has_wrong_baseline() || queue_->has_suspect() || std::ranges::none_of(ledger_.trials, is_needed);
  }

  std::optional<TrialJob> next_job() {
    if (auto job = bench_.undisturbed(undisturbed_wanted(), [this](const TrialOutcome& outcome) { undisturbed_ended(outcome); })) {
      return job;
    }
    if (!queue_ || options_.dry_run) return std::nullopt;
    if (auto job = is_time_to_listen() ? rhythm_.next_job() : std::nullopt) return job;
    if (has_wrong_baseline()) return std::nullopt;
    if (auto job = confirmations_.next_job()) return job;
    if (const auto index = bench_.is_learning() || rhythm_.is_listening() ? std::nullopt : queue_->next_repeat()) return job_of(*index);
    // Leave time for the last trials to finish and to be repeated.
    if (elapsed() + std::min<Clock::duration>(2 * usual_run_, plan_.time / 5) > plan_.time ||
        (options_.runs > 0 && new_trials_ >= options_.runs)) {
      return std::nullopt;
    }
    const auto index = queue_->next_new();
    if (!index) return std::nullopt;
    ++new_trials_;
    return job_of(*index);
  }

  TrialJob job_of(std::size_t index) {
    return bench_.trial(queue_->trial(index), [this, index](const TrialOutcome& outcome) {
      const TrialEntry before = ledger_.trials[index];
      queue_->ended(index, outcome);
      if (ledger_.trials[index].is_suspect() && !before.is_suspect()) tell_suspect(ledger_.trials[index]);
      for (const std::string& directory : {before.directory, outcome.directory}) {
        if (directory != ledger_.trials[index].directory) discard(directory);
      }
    });
  }

  void discard(const std::string& directory) const {
    std::error_code ignored;
    if (directory.starts_with("runs/") && directory.find('.') == std::string::npos) {
      std::filesystem::remove_all(plan_.trials.folder + "/" + directory, ignored);
    }
  }

  void end_job(std::size_t index, int code) {
    const Running run = std::move(running_.extract(index).mapped());
    ledger_.seconds = seconds_before_ + elapsed() / 1s;
    ledger_.processor_seconds = processor_seconds_before_ + processor_seconds_of_ended_runs();
    if (is_over()) return discard(run.job.directory);
    if (!run.job.is_confirmation) usual_run_ += (elapsed() - run.began - usual_run_) / 4;
    try {
      run.job.ended(code);
      take_up_findings();
      write_ledger(plan_.trials.folder, ledger_);
    } catch (const std::exception&) {
      error_ = std::current_exception();  // the other runs have to end first
    }
  }

  void undisturbed_ended(const TrialOutcome& outcome) {
    undisturbed_.push_back(outcome);
    if (!bench_.baseline()) return;
    if (!queue_) plan_trials();
    for (const TrialOutcome& one : std::exchange(undisturbed_, {})) queue_->undisturbed_ended(one);
    if (is_baseline_whole_) ledger_.undisturbed = bench_.directories();
    note_baseline();
  }

  void note_baseline() {
    ledger_.notes = bench_.baseline()->undecided();
    if (ledger_.pause_seconds > 0) {
      const std::string patience = language::to_text(*plan_.trials.scenario.trial->patience);
      ledger_.notes.push_back("the controller pauses for " + std::to_string(ledger_.pause_seconds) +
                              " s within a step; to save the time of finding that out, set trial.patience to " + patience);
    }
    for (const std::int64_t step : ledger_.restless) {
      ledger_.notes.push_back("objects keep changing for minutes after step " + std::to_string(step) +
                              ", which no trial waits for; unless that is a timer, set trial.patience");
    }
    const std::vector<std::string> masked = bench_.baseline()->masked();
    if (!masked.empty()) ledger_.notes.push_back("not compared, because undisturbed runs differ in them: " + check::listed(masked, 2));
    if (!idle_writes_.empty()) {
      ledger_.notes.push_back("writes that change nothing, which only cost the API server time: " + check::listed(idle_writes_, 5));
    }
    if (!idle_steps_.empty()) {
      ledger_.notes.push_back("steps that test little, because the controller changed no more than a status: " +
                              check::listed(idle_steps_, 10));
    }
    if (!options_.only.empty()) {
      ledger_.notes.push_back("only these kinds of trial were made: " + check::listed(options_.only, options_.only.size()));
    }
  }

  /// @param only  KIND or KIND:TEXT
  static bool selects(const std::string& only, const scenario::Disturbance& one) {
    const std::string how(one.how->word);
    return only == how || (only.starts_with(how + ":") && scenario::in_words(one).find(only.substr(how.size() + 1)) != std::string::npos);
  }

  /// A selection that matches no trial is mistyped, or names a call that the controller no longer makes.
  void note_idle_selections(const std::vector<PlannedTrial>& all) {
    for (const std::string& only : options_.only) {
      const auto is_selected = [&](const PlannedTrial& trial) {
        return is_wanted(trial) && std::ranges::any_of(trial.disturb, std::bind_front(selects, only));
      };
      const std::string name = "--only " + only;
      if (only.find(':') == std::string::npos || std::ranges::any_of(all, is_selected) ||
          std::ranges::count(ledger_.trials, name, &TrialEntry::name) > 0) {
        continue;
      }
      const std::string options = options_.no_extras ? "--only and --no-extras" : "--only";
      ledger_.trials.push_back(
          {.name = name, .state = trial_state::unknown, .reason = "it selects no trial; --dry-run without " + options + " lists them all"});
    }
  }

  bool is_wanted(const PlannedTrial& trial) const {
    const auto is_chosen = [this](const scenario::Disturbance& one) {
      // Skip a controller that is only there because another one brings it along.
      if (std::ranges::count(scenario::controllers_under_trial(plan_.trials.scenario), one.process, &scenario::OwnDeployment::name) == 0) {
        return false;
      }
      return options_.only.empty() || std::ranges::any_of(options_.only, [&one](const std::string& only) { return selects(only, one); });
    };
    return std::ranges::all_of(trial.disturb, is_chosen) && !(trial.is_extra && options_.no_extras);
  }

  void plan_trials() {
    const CallPoints points = find_call_points(bench_.records(), std::bind_front(&Baseline::pattern_of, *bench_.baseline()));
    const std::size_t steps = plan_.trials.scenario.faults.size();
    const bool acts = std::ranges::any_of(points.changes, [steps](const CallPoint& point) { return point.at.step > 0 || steps == 0; });
    if (!acts) {
      ledger_.obstacle =
          "no step made the controller change anything; check that it watches the namespace of the samples, and see its log in " +
          plan_.trials.folder + "/" + bench_.directories().back();
    }
    is_baseline_whole_ = acts && points.last_step == steps;
    ledger_.writes = points.writes;
    if (ledger_.undisturbed.empty() && !options_.dry_run) {
      ledger_.unheard = Rhythm::steps_to_hear(plan_.trials.scenario, *bench_.baseline());
    }
    idle_writes_ = points.idle_writes;
    for (std::uint32_t step = 1; step <= points.last_step; ++step) {
      if (points.is_ignored(step)) idle_steps_.push_back(std::to_string(step));
    }
    std::vector<PlannedTrial> trials;
    ledger_.elsewhere.clear();
    const std::vector<PlannedTrial> all = list_trials(points);
    for (const PlannedTrial& trial : all) {
      if (!is_wanted(trial) || points.changes.empty()) continue;
      if (shard_of_trial(trial, ledger_.shards) == ledger_.shard) trials.push_back(trial);
      else if (!trial.is_extra) ledger_.elsewhere.push_back(trial.name());
    }
    queue_.emplace(ledger_, trials);
    if (!trials.empty() || !ledger_.elsewhere.empty()) note_idle_selections(all);
    if (points.last_step < steps) {
      ledger_.trials.push_back(
          {.name = "all after step " + std::to_string(points.last_step),
           .state = trial_state::unknown,
           .reason = "no undisturbed run came further; see " + plan_.trials.folder + "/" + bench_.directories().back()});
    }
  }

  /// Includes findings that an earlier invocation could not try on a real API server.
  void take_up_findings() {
    for (; queue_ && findings_taken_up_ < ledger_.findings.size(); ++findings_taken_up_) {
      const OperatorFinding& finding = ledger_.findings[findings_taken_up_];
      const bool is_open = findings_taken_up_ >= findings_before_ || plan_.could_confirm(ledger_, finding);
      if (is_open) confirmations_.add(findings_taken_up_, finding.trials.empty() ? nullptr : queue_->find(finding.trials.front()));
    }
  }

  void tell(const OperatorFinding& finding) {
    clear_progress();
    has_new_finding_ = plan_.report.tell_finding(ledger_, finding) || has_new_finding_;
  }

  void tell_suspect(const TrialEntry& trial) const {
    clear_progress();
    plan_.report.tell_suspect(ledger_, trial);
  }

  /// Reports a crashing controller early, because the undisturbed runs wait for minutes before they give up.
  void tell_crash() {
    const std::string crash = queue_ || has_told_crash_ ? "" : bench_.crash_so_far();
    if (crash.empty()) return;
    has_told_crash_ = true;
    clear_progress();
    runtime::print_line(std::cerr, crash);
  }

  std::string progress() const {
    if (!queue_) return "making " + std::to_string(undisturbed_wanted()) + " undisturbed runs";
    std::size_t done = 0, left = 0, extra = 0;
    for (const TrialEntry& trial : ledger_.trials) {
      if (trial.state != trial_state::left) ++done;
      else ++(trial.is_extra ? extra : left);
    }
    return check::counted(done, "trial") + " done, " + std::to_string(left) + " left and " + std::to_string(extra) + " extra, " +
           std::to_string(running_.size()) + " running, " + check::counted(suspect_count(ledger_), "suspect") + ", " +
           check::counted(ledger_.findings.size(), "finding");
  }

  void show_progress() {
    if (options_.quiet || elapsed() < next_progress_) return;
    next_progress_ = elapsed() + (is_terminal_ ? 1s : 30s);
    clear_progress();
    std::cerr << language::to_text(std::chrono::seconds(elapsed() / 1s)) << "  " << progress() << (is_terminal_ ? "" : "\n") << std::flush;
  }

  void clear_progress() const {
    if (is_terminal_ && !options_.quiet) std::cerr << "\r\x1b[K" << std::flush;
  }

  const OperatorExploration& plan_;
  const ExplorationOptions& options_;
  Ledger& ledger_;
  TrialBench bench_;
  Rhythm rhythm_{bench_, ledger_};
  Confirmations confirmations_{plan_, ledger_, [this](const OperatorFinding& finding) { tell(finding); }};
  std::optional<TrialQueue> queue_;  ///< set after the first undisturbed runs
  std::vector<TrialOutcome> undisturbed_;  ///< their outcomes, until queue_ is set
  std::vector<std::string> idle_writes_, idle_steps_;
  runtime::HostRoom room_;
  std::map<std::size_t, Running> running_;
  std::size_t jobs_ = 0, new_trials_ = 0;
  const std::size_t findings_before_ = ledger_.findings.size();
  std::size_t findings_taken_up_ = 0;
  bool has_new_finding_ = false, is_baseline_whole_ = false, has_told_crash_ = false;
  std::exception_ptr error_;
  const Clock::time_point began_ = Clock::now();
  const std::int64_t seconds_before_ = ledger_.seconds,
                     processor_seconds_before_ = ledger_.processor_seconds - processor_seconds_of_ended_runs();
  Clock::duration usual_run_{}, next_progress_{};
  const bool is_terminal_ = ::isatty(STDERR_FILENO) != 0;
};

OperatorExploration with_patience_of(const Ledger& ledger, OperatorExploration exploration) {
  if (ledger.pause_seconds <= 0) return exploration;
  const language::TimeSpan patience = Rhythm::patience_for(std::chrono::seconds(std::min<std::int64_t>(ledger.pause_seconds, 3600)));
  exploration.trials.scenario.trial->patience = patience;
  if (exploration.confirmations) exploration.confirmations->scenario.trial->patience = patience;
  return exploration;
}

}  // namespace

void run_exploration(const OperatorExploration& exploration, Ledger& ledger) {
  const auto due = std::chrono::steady_clock::now() + exploration.time;
  const OperatorExploration first = with_patience_of(ledger, exploration);
  const std::chrono::seconds pause = ExplorationCourse(first, ledger).run();
  if (pause == 0s) return;
  // Every result so far rests on a wrong baseline.
  ledger.pause_seconds = pause.count();
  ledger.trials.clear(), ledger.findings.clear(), ledger.undisturbed.clear(), ledger.unheard.clear(), ledger.restless.clear();
  runtime::print_line(std::cerr, "the controller went on with a step after a pause of " + language::to_text(pause) +
                                     ", so the exploration begins again with more patience");
  OperatorExploration again = with_patience_of(ledger, exploration);
  again.time = std::chrono::ceil<std::chrono::seconds>(due - std::chrono::steady_clock::now());
  (void)ExplorationCourse(again, ledger).run();
}

}  // namespace skidpad::operators
