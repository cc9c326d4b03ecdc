#include "harness/cli/explore/real_experiments.hpp"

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
using explore::Experiment;
using explore::ExperimentResult;

constexpr char output_name[] = "output.txt";

class RealExperiments {
 public:
  RealExperiments(std::string executable, std::vector<std::string> arguments, const std::string& place)
      : executable_(std::move(executable)), arguments_(std::move(arguments)), place_(place + "-" + std::to_string(::getpid())) {}
  ~RealExperiments() {
    std::error_code ignored;
    fs::remove_all(place_, ignored);
  }
  RealExperiments(const RealExperiments&) = delete;

  ExperimentResult run(const Experiment& experiment, std::uint64_t seed) {
    const std::string file = place_ + "/" + experiment.scenario.name + ".yaml";
    fs::remove_all(place_);
    fs::create_directories(place_);
    history::write_whole_file(file, scenario::write_short_scenario(experiment.scenario));
    runtime::ChildRun child{{executable_, "run", file, "--driver=process", "--quiet", "--seed=" + std::to_string(seed), "--out=" + place_},
                            place_ + "/" + output_name};
    child.arguments.insert(child.arguments.end(), arguments_.begin(), arguments_.end());
    int code = 0;
    (void)runtime::run_children({child}, 1, [&code](std::size_t, int ended_with) { code = ended_with; });
    ExperimentResult result;
    if (fs::exists(place_ + "/" + history::file_name::result)) {
      result = explore::result_of(history::read_run_directory(place_));
    } else {
      result.verdict = code > 128 ? "crashed" : "unknown";
      result.failed = {"no_crash"};
      result.reason = runtime::last_error(child.output);
    }
    const bool is_cut_off = runtime::stop_signal_caught();
    if (result.is_finding() && !is_cut_off && !experiment.keep_in.empty()) {
      fs::remove_all(experiment.keep_in);
      explore::move_kept_run(place_, experiment.keep_in);
      result.directory = experiment.keep_in;
    }
    return result;
  }

 private:
  std::string executable_;
  std::vector<std::string> arguments_;
  std::string place_;
};

}  // namespace

explore::TryExperiments experiments_on_processes(const Installation& installation, std::vector<std::string> arguments, std::string place) {
  return [executable = installation.executable, arguments = std::move(arguments), place = std::move(place)](
             const scenario::Scenario& base, const explore::ExperimentOptions& options, const explore::NextExperiment& next,
             const explore::ExperimentEnded& ended) -> std::string {
    if (std::string why = explore::plan_experiment(base, options).not_applicable; !why.empty()) return why;
    RealExperiments experiments(executable, arguments, place);
    for (bool is_first = true; const auto experiment = next(); is_first = false) {
      ExperimentResult result = experiments.run(*experiment, options.seed);
      if (runtime::stop_signal_caught()) return "";
      if (is_first && result.verdict == "not_applicable") return result.reason;  // the next experiments would not apply either
      ended(*experiment, std::move(result));
    }
    return "";
  };
}

}  // namespace skidpad::cli
