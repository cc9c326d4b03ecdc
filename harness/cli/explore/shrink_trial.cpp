#include "harness/cli/explore/shrink_trial.hpp"

#include <unistd.h>

#include <iostream>

#include "harness/check/describe.hpp"
#include "harness/cli/run/undisturbed_runs.hpp"
#include "harness/explore/real/kept_run.hpp"
#include "harness/operators/baseline/symptoms.hpp"
#include "harness/operators/findings/bug_report.hpp"
#include "harness/operators/trials/smaller_trials.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/child_runs.hpp"
#include "harness/runtime/real/stop_signals.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using operators::TrialCut;

class TrialShrinking {
 public:
  TrialShrinking(const Installation& installation, const ExperimentHome& home, const TrialToShrink& failing)
      : installation_(installation), home_(home), failing_(failing), open_(operators::cuts_of(failing.scenario)) {
    open_.resize(open_.size() + home.tries_each);  // the trial as it is, if nothing smaller fails
  }

  void run() {
    const auto watch_time = [this] { return is_stopped() ? runtime::ChildrenGoOn::stop : runtime::ChildrenGoOn::wait; };
    runtime::run_paced_children([this] { return is_stopped() ? std::nullopt : next(); }, runtime::processor_count() + 1,
                                [this](std::size_t index, int) { ended(index); }, watch_time);
    is_smallest_ = !is_stopped();
  }

  int report() const {
    if (!best_) {
      runtime::print_line(
          std::cout, is_smallest_ ? "the run did not fail again" + (error_.empty() ? "" : ": " + error_)
                                  : "stopped before any trial had failed again; each takes a minute or two, with its undisturbed runs");
      return 2;
    }
    const scenario::Scenario& first = failing_.scenario;
    const std::string repeat = home_.repeat_command(installation_, failing_.out + "/" + first.name + ".yaml", home_.experiment.seed);
    if (auto report = operators::bug_report_of(failing_.out, history::read_run_directory(failing_.out))) {
      report->sections.push_back({"To repeat it, or to test a fix", {repeat}});
      history::write_whole_file(failing_.out + "/" + operators::bug_report_file_name, report->markdown());
    }
    std::cout << (is_smallest_ ? "" : "smallest so far: ") << check::counted(first.faults.size() - best_->steps.size(), "step") << " of "
              << first.faults.size() << ", " << check::counted(first.trial->disturb.size() - best_->disturbances.size(), "disturbance")
              << " of " << first.trial->disturb.size() << ", after " << check::counted(begun_.size(), "trial") << ": "
              << runtime::printable(failing_.symptom) << "\nrepeat   " << runtime::printable(repeat) << std::endl;
    return 1;
  }

 private:
  bool is_stopped() const { return std::chrono::steady_clock::now() >= failing_.deadline || runtime::stop_signal_caught(); }
  std::string place_of(std::size_t index) const {
    return failing_.out + "-try-" + std::to_string(::getpid()) + "-" + std::to_string(index);
  }

  std::optional<runtime::ChildRun> next() {
    for (auto open = open_.begin(); open != open_.end(); ++open) {
      const TrialCut cut = best_ ? best_->with(*open) : *open;
      const auto smaller = operators::cut_trial(failing_.scenario, cut);
      if (!smaller || (best_ && cut.size() == best_->size())) continue;
      const std::string place = place_of(begun_.size());
      open_.erase(open);
      begun_.push_back(cut);
      runtime::ChildRun run{{installation_.executable, "run", operators::write_scenario_into(place, *smaller), "--quiet",
                             "--seed=" + std::to_string(home_.experiment.seed), "--out=" + place},
                            place + "/output.txt"};
      run.arguments.insert(run.arguments.end(), home_.arguments.begin(), home_.arguments.end());
      return run;
    }
    return std::nullopt;
  }

  bool shows_symptom(const std::string& place) const {
    if (is_stopped() || !fs::exists(place + "/" + history::file_name::result)) return false;
    if (history::read_file(place + "/output.txt").find(undisturbed_failure_line(failing_.symptom)) != std::string::npos) return false;
    return std::ranges::count(operators::symptoms_of(history::read_run_directory(place)), failing_.symptom, &operators::Symptom::text) > 0;
  }

  void ended(std::size_t index) {
    const std::string place = place_of(index);
    TrialCut cut = begun_[index];
    if (cut.size() == 0) error_ = runtime::last_error(place + "/output.txt");
    if (shows_symptom(place)) {
      if (!best_ || cut.size() > best_->size()) {
        std::cerr << "it fails with " << check::counted(failing_.scenario.faults.size() - cut.steps.size(), "step") << std::endl;
        fs::remove_all(failing_.out);
        explore::move_kept_run(place, failing_.out);
        cut = std::exchange(best_, cut).value_or(TrialCut());
      }
      open_.insert(open_.begin(), cut);  // of two cuts that ran at once, the smaller may still apply too
    }
    std::error_code ignored;
    fs::remove_all(place, ignored);
  }

  const Installation& installation_;
  const ExperimentHome& home_;
  const TrialToShrink& failing_;
  std::vector<TrialCut> open_, begun_;
  std::optional<TrialCut> best_;
  std::string error_;
  bool is_smallest_ = false;
};

}  // namespace

int shrink_trial(const Installation& installation, const ExperimentHome& home, const TrialToShrink& failing) {
  runtime::print_line(std::cerr, "searching for a smaller trial that shows " + failing.symptom);
  TrialShrinking shrinking(installation, home, failing);
  shrinking.run();
  return shrinking.report();
}

}  // namespace skidpad::cli
