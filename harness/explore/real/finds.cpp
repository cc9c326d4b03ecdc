#include "harness/explore/real/finds.hpp"

#include <algorithm>
#include <filesystem>

#include "harness/explore/real/kept_run.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::explore {
namespace {

/// Shrinking removes faults first; shortening waits is worth less than the next finding. The first finding for a guarantee gets a larger
/// budget, because that is the one that people read.
constexpr Work shrinking_work_max = 20'000'000, first_shrinking_work_max = 80'000'000;
/// One bug that shows in many scenarios must not use up the time for finding others.
constexpr std::ptrdiff_t shrunk_alike_max = 3;

/// "no_acknowledged_write_lost" -> "no-acknowledged-write-lost"
std::string in_a_name(std::string text) {
  std::replace(text.begin(), text.end(), '_', '-');
  return text;
}

/// Truncated to the maximum length of a scenario name.
std::string name_of_finding(std::string scenario, const std::string& guarantee) {
  constexpr std::size_t size_max = 63;
  const std::string what = "-" + in_a_name(guarantee);
  scenario.resize(std::min(scenario.size(), size_max - what.size()));
  return scenario.substr(0, scenario.find_last_not_of('-') + 1) + what;
}

/// The path of the scenario file. Writes the file if it is missing, because a run that crashed could not.
std::string file_of(const Experiment& experiment, const std::string& directory) {
  std::string file = directory + "/" + experiment.scenario.name + ".yaml";
  if (!std::filesystem::exists(file)) history::write_whole_file(file, scenario::write_short_scenario(experiment.scenario));
  return file;
}

}  // namespace

Finds::Finds(const ExploreOptions& options, const Round& round)
    : folder_(options.folder),
      scenario_(round.scenario->name),
      as_found_(folder_of("as-found-" + round.name())),
      is_short_of_time_(round.is_short_of_time) {}

std::string Finds::folder_of(const std::string& guarantee) const { return folder_ + "/" + scenario_ + "-" + in_a_name(guarantee); }

bool Finds::is_known(const std::string& guarantee) const { return std::filesystem::exists(folder_of(guarantee)); }

std::optional<Finding> Finds::take(const Experiment& experiment, const ExperimentResult& result, std::uint64_t seed) const {
  Finding finding;
  finding.directory = folder_of(result.failed.front());
  if (!std::filesystem::create_directory(finding.directory)) return std::nullopt;
  if (std::filesystem::exists(as_found_)) move_kept_run(as_found_, finding.directory);
  finding.file = file_of(experiment, finding.directory);
  finding.scenario = experiment.scenario.name;
  finding.seed = seed;
  finding.failed = result.failed;
  finding.reason = result.reason;
  finding.faults = finding.faults_at_first = size_of_schedule(experiment.scenario);
  finding.calls = finding.calls_at_first = count_of(result.calls_hit);
  return finding;
}

Work Finds::work_for_shrinking(const Finding& finding) const {
  const std::filesystem::directory_iterator all(folder_);
  const std::ptrdiff_t alike = std::count_if(begin(all), end(all), [ending = "-" + in_a_name(finding.failed.front())](const auto& entry) {
    return entry.path().string().ends_with(ending);
  });
  if (alike > (is_short_of_time_ ? 1 : shrunk_alike_max)) return 0;
  return alike == 1 && !is_short_of_time_ ? first_shrinking_work_max : shrinking_work_max;
}

Experiment Finds::smallest(Finding& finding, const Shrinker& shrinker) const {
  scenario::Scenario scenario = shrinker.smallest();
  scenario.name = name_of_finding(scenario_, finding.failed.front());
  scenario.hypothesis = "Found by variations of " + scenario_ + ": " + in_a_name(finding.failed.front()) + " does not hold.";
  finding.may_have_fewer = shrinker.may_leave_more_out();
  finding.faults = size_of_schedule(scenario);
  finding.calls = shrinker.calls_hit();
  finding.tries = shrinker.tries();
  return {std::move(scenario), finding.directory};
}

void Finds::keep_smallest(Finding& finding, const Experiment& experiment) {
  std::filesystem::remove(finding.file);
  finding.file = file_of(experiment, finding.directory);
}

}  // namespace skidpad::explore
