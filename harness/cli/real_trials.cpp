#include "harness/cli/real_trials.hpp"

#include <unistd.h>

#include <filesystem>

#include "harness/explore/real/kept_run.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/real/child_runs.hpp"
#include "harness/runtime/real/stop_signals.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using explore::Trial;
using explore::TrialResult;

constexpr char output_name[] = "output.txt";

class RealTrials {
 public:
  RealTrials(std::string executable, std::vector<std::string> arguments, const std::string& place)
      : executable_(std::move(executable)), arguments_(std::move(arguments)), place_(place + "-" + std::to_string(::getpid())) {}
  ~RealTrials() {
    std::error_code ignored;
    fs::remove_all(place_, ignored);
  }
  RealTrials(const RealTrials&) = delete;

  TrialResult run(const Trial& trial, std::uint64_t seed) {
    const std::string file = place_ + "/" + trial.scenario.name + ".yaml";
    fs::remove_all(place_);
    fs::create_directories(place_);
    history::write_whole_file(file, scenario::write_short_scenario(trial.scenario));
    runtime::ChildRun child{{executable_, "run", file, "--driver=process", "--quiet", "--seed=" + std::to_string(seed), "--out=" + place_},
                            place_ + "/" + output_name};
    child.arguments.insert(child.arguments.end(), arguments_.begin(), arguments_.end());
    int code = 0;
    (void)runtime::run_children({child}, 1, [&code](std::size_t, int ended_with) { code = ended_with; });
    TrialResult result;
    if (fs::exists(place_ + "/" + history::file_name::result)) {
      result = explore::result_of(history::read_run_directory(place_));
    } else {
      result.verdict = code > 128 ? "crashed" : "unknown";
      result.failed = {"no_crash"};
      result.reason = runtime::last_error(child.output);
    }
    const bool is_cut_off = runtime::stop_signal_caught();
    if (result.is_finding() && !is_cut_off && !trial.keep_in.empty()) {
      fs::remove_all(trial.keep_in);
      explore::move_kept_run(place_, trial.keep_in);
      result.directory = trial.keep_in;
    }
    return result;
  }

 private:
  std::string executable_;
  std::vector<std::string> arguments_;
  std::string place_;
};

}  // namespace

explore::TryTrials trials_on_processes(const Installation& installation, std::vector<std::string> arguments, std::string place) {
  return [executable = installation.executable, arguments = std::move(arguments), place = std::move(place)](
             const scenario::Scenario& base, const explore::TrialOptions& options, const explore::NextTrial& next,
             const explore::TrialEnded& ended) -> std::string {
    if (std::string why = explore::plan_trial(base, options).not_applicable; !why.empty()) return why;
    RealTrials trials(executable, arguments, place);
    for (bool is_first = true; const auto trial = next(); is_first = false) {
      TrialResult result = trials.run(*trial, options.seed);
      if (runtime::stop_signal_caught()) return "";
      if (is_first && result.verdict == "not_applicable") return result.reason;  // the next trials would not apply either
      ended(*trial, std::move(result));
    }
    return "";
  };
}

}  // namespace skidpad::cli
