#include "harness/cli/existing/graded_runs.hpp"

#include <chrono>
#include <filesystem>

#include "harness/cli/installation.hpp"
#include "harness/cli/night/night_report.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;

std::string now_to_the_second() {
  const auto now = std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now());
  return runtime::format_rfc3339(runtime::WallTime(now.time_since_epoch()));
}

std::string new_folder(const std::string& driver, std::uint64_t seed) {
  const std::string base = "run/all-" + driver + "-" + std::to_string(seed);
  std::string chosen = base;
  for (int number = 2; fs::exists(chosen); ++number) chosen = base + "-" + std::to_string(number);
  return chosen;
}

}  // namespace

GradedRuns::GradedRuns(const std::string& out, std::string driver, std::uint64_t seed, std::vector<Wanted> wanted)
    : directory_(out.empty() ? new_folder(driver, seed) : out), driver_(std::move(driver)), seed_(seed), wanted_(std::move(wanted)) {
  if (!night::holds_night(directory_)) return;
  earlier_ = night::read_night(directory_);
  std::vector<night::Cell> cells;
  for (const Wanted& one : wanted_) cells.push_back(cell_of(one.scenario));
  if (earlier_->header.cells != cells || earlier_->header.skidpad_version != version) {
    throw UsageError("--out: " + directory_ +
                     " holds other runs; expected an empty directory, or one with the same scenarios, driver and seed");
  }
}

night::Cell GradedRuns::cell_of(const std::string& scenario) const {
  night::Cell cell;
  cell.scenario = scenario;
  cell.driver = driver_;
  cell.seed = seed_;
  return cell;
}

void GradedRuns::begin(const std::string& cluster, const std::string& release) {
  if (writer_) return;
  if (earlier_) {
    const std::string other = runtime::text_at(earlier_->header.matrix, {"cluster"});
    if (other != cluster) throw UsageError("--out: " + directory_ + " is about the cluster " + other + "; expected another directory");
  } else {
    std::error_code error;
    fs::create_directories(directory_, error);
    if (error) throw UsageError("--out: " + directory_ + ": " + error.message() + "; expected a directory that can be made and written");
    night::NightHeader header;
    header.name = cluster;
    header.started_at = now_to_the_second();
    header.skidpad_version = version;
    header.matrix = {{"cluster", cluster}, {"release", release}};
    for (const Wanted& one : wanted_) {
      header.scenario_files.emplace_back(one.scenario, file_in_checkout(one.file, one.file));
      if (one.is_named) header.named_scenarios.push_back(one.scenario);
      header.cells.push_back(cell_of(one.scenario));
    }
    night::write_header(directory_, header);
  }
  writer_ = std::make_unique<night::ResultWriter>(directory_);
}

bool GradedRuns::has(const std::string& scenario) const {
  return earlier_ && std::any_of(earlier_->results.begin(), earlier_->results.end(),
                                 [&](const night::RunResult& result) { return result.cell.scenario == scenario; });
}

std::string GradedRuns::directory_of(const std::string& scenario) const {
  const std::string directory = directory_ + "/" + scenario;
  std::error_code ignored;
  if (earlier_ && !has(scenario)) fs::remove_all(directory, ignored);
  return directory;
}

void GradedRuns::add(night::RunResult result) {
  ASSERT(writer_ != nullptr);
  writer_->add(result);
}

void GradedRuns::does_not_apply(const std::string& scenario, const std::string& reason) {
  night::RunResult result;
  result.cell = cell_of(scenario);
  result.verdict = check::Verdict::not_applicable;
  result.reason = reason;
  result.started_at = now_to_the_second();
  add(std::move(result));
}

void GradedRuns::ended(const std::string& scenario) {
  const std::string file = directory_ + "/" + scenario + "/" + history::file_name::result;
  std::error_code error;
  std::optional<night::JudgedRun> judged;
  if (fs::exists(file, error)) judged = night::read_judged_run(history::read_file(file));
  night::RunResult result = judged ? std::move(judged->result) : night::RunResult();
  if (!judged) result.reason = "the run left no result";
  result.cell = cell_of(scenario);
  result.started_at = now_to_the_second();
  result.directory = scenario;
  add(std::move(result));
}

int GradedRuns::tell() const {
  if (!writer_ && !earlier_) return check::exit_code(check::Verdict::not_applicable);
  return tell_night(directory_, "");
}

}  // namespace skidpad::cli
