#include "harness/night/night_reports.hpp"

#include <algorithm>
#include <map>

#include "harness/history/run_directory.hpp"
#include "harness/night/differences.hpp"
#include "harness/night/gaps.hpp"
#include "harness/night/grade.hpp"
#include "harness/night/merge.hpp"
#include "harness/night/schedule.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::night {
namespace {

using check::Verdict;
using reports::NightCell;
using reports::NightChange;
using reports::NightRun;

/// Recovery times that differ by less count as equal, because the timing of heartbeats and polls varies.
constexpr double other_pace_factor = 1.25, other_pace_seconds = 2;

/// The attempt that decides a cell's verdict. A pass outweighs only as many failures as the matrix has retries, and none on `sim`, where a
/// seed has only one outcome. Running a shard twice must not give extra attempts.
const RunResult& deciding_attempt(const std::vector<const RunResult*>& attempts, std::uint32_t retries) {
  const auto last_with = [&](Verdict verdict) {
    const auto found =
        std::find_if(attempts.rbegin(), attempts.rend(), [verdict](const RunResult* result) { return result->verdict == verdict; });
    return found == attempts.rend() ? nullptr : *found;
  };
  const auto failures =
      std::count_if(attempts.begin(), attempts.end(), [](const RunResult* result) { return result->verdict == Verdict::fail; });
  const bool are_forgiven = failures <= (attempts.front()->cell.driver == "sim" ? 0 : retries);
  if (const RunResult* passed = last_with(Verdict::pass); passed != nullptr && are_forgiven) return *passed;
  if (const RunResult* failed = last_with(Verdict::fail)) return *failed;
  return *attempts.back();
}

NightRun decide(const std::vector<const RunResult*>& attempts, std::uint32_t retries) {
  const RunResult& result = deciding_attempt(attempts, retries);
  NightRun run;
  run.seed = result.cell.seed;
  run.attempts = static_cast<unsigned>(attempts.size());
  run.verdict = result.verdict;
  run.recovery_seconds = result.recovery_seconds;
  run.recovery_limit_seconds = result.recovery_limit_seconds;
  run.failed = result.failed;
  run.reason = result.reason;
  if (result.run_seconds) run.directory = result.directory;  // a run that was never judged has no page
  run.repeat_command = result.repeat_command;
  for (const RunResult* other : attempts) {
    if (other->wall_seconds) run.wall_seconds = run.wall_seconds.value_or(0) + *other->wall_seconds;
    if (result.verdict != Verdict::pass || other->verdict == Verdict::pass || run.is_flake) continue;
    run.is_flake = true;
    run.other_reason =
        std::string(check::name(other->verdict)) + ": " + (other->failed.empty() ? "" : other->failed.front() + ": ") + other->reason;
  }
  return run;
}

std::vector<NightCell> cells_of(const Night& night) {
  std::map<Cell, std::vector<const RunResult*>> attempts;
  for (const RunResult& result : night.results) attempts[result.cell].push_back(&result);
  std::map<std::string, std::string> files(night.header.scenario_files.begin(), night.header.scenario_files.end());
  const Json& matrix = night.header.matrix;
  const auto retries = static_cast<std::uint32_t>(runtime::integer_at(matrix, {"retries"}));
  Schedule schedule(night.header.cells, {retries, runtime::bool_at(matrix, {"stop_early"}, true)});
  for (const RunResult& result : night.results) schedule.add(result);
  std::map<Cell, NightCell> cells;
  for (std::size_t i = 0; i < schedule.size(); ++i) {
    const Cell& wanted = schedule.cell(i);
    NightCell& cell = cells[without_seed(wanted)];
    if (cell.scenario.empty()) {
      cell.scenario = wanted.scenario;
      cell.setting = {wanted.release, wanted.topology, wanted.driver, wanted.profile};
      cell.file = files[wanted.scenario];
      cell.verdict = Verdict::not_applicable;
    }
    const auto found = attempts.find(wanted);
    if (found == attempts.end()) {
      (schedule.is_spared(i) ? cell.spared : cell.not_run).push_back(wanted.seed);
      continue;
    }
    std::stable_sort(found->second.begin(), found->second.end(),
                     [](const RunResult* one, const RunResult* other) { return one->attempt < other->attempt; });
    cell.runs.push_back(decide(found->second, retries));
    cell.verdict = check::combine(cell.verdict, cell.runs.back().verdict);
  }
  std::vector<NightCell> list;
  for (auto& [key, cell] : cells) {
    std::sort(cell.runs.begin(), cell.runs.end(), [](const NightRun& one, const NightRun& other) { return one.seed < other.seed; });
    if (cell.verdict == Verdict::pass) {  // no seed has decided the verdict, whatever single attempts said
      cell.not_run.insert(cell.not_run.end(), cell.spared.begin(), cell.spared.end());
      cell.spared.clear();
    }
    list.push_back(std::move(cell));
  }
  return list;
}

/// Uses only the seeds that recovered in both nights, so that a different choice of seeds is not reported as a change.
std::pair<double, double> recoveries(const NightCell& before, const NightCell& now) {
  std::pair<double, double> sums{0, 0};
  int count = 0;
  for (const NightRun& run : now.runs) {
    const auto same = std::find_if(before.runs.begin(), before.runs.end(), [&](const NightRun& other) { return other.seed == run.seed; });
    if (same == before.runs.end() || !run.recovery_seconds || !same->recovery_seconds) continue;
    sums.first += *same->recovery_seconds;
    sums.second += *run.recovery_seconds;
    ++count;
  }
  if (count > 0) sums = {sums.first / count, sums.second / count};
  return sums;
}

std::vector<std::string> failures_of(const NightCell& cell) {
  std::vector<std::string> failures;
  for (const NightRun& run : cell.runs) failures.insert(failures.end(), run.failed.begin(), run.failed.end());
  std::sort(failures.begin(), failures.end());
  failures.erase(std::unique(failures.begin(), failures.end()), failures.end());
  return failures;
}

int badness(Verdict verdict) { return verdict == Verdict::fail ? 2 : verdict == Verdict::unknown ? 1 : 0; }

std::optional<NightChange> change_of(const NightCell* before, const NightCell& now) {
  using Kind = NightChange::Kind;
  if (!now.is_known()) return std::nullopt;
  if (before == nullptr || !before->is_known()) {
    return badness(now.verdict) > 0 ? std::optional(NightChange{Kind::unseen, 0, ""}) : std::nullopt;
  }
  const auto was_not_tried_again = [&now](const NightRun& run) {
    return badness(run.verdict) > 0 && std::find(now.not_run.begin(), now.not_run.end(), run.seed) != now.not_run.end();
  };
  if (badness(now.verdict) < badness(before->verdict) && std::any_of(before->runs.begin(), before->runs.end(), was_not_tried_again)) {
    return std::nullopt;
  }
  const std::string said = std::string("was ") + std::string(check::name(before->verdict));
  if (badness(now.verdict) > badness(before->verdict)) return NightChange{Kind::worse, 0, said};
  if (badness(now.verdict) < badness(before->verdict)) {
    return NightChange{now.verdict == Verdict::fail || now.verdict == Verdict::unknown ? Kind::otherwise : Kind::mended, 0, said};
  }
  if (now.verdict == Verdict::fail) {
    const std::vector<std::string> old = failures_of(*before), failures = failures_of(now);
    const bool is_new = !std::includes(old.begin(), old.end(), failures.begin(), failures.end());
    return is_new ? std::optional(NightChange{Kind::otherwise, 0, "failed " + (old.empty() ? "" : old.front())}) : std::nullopt;
  }
  const auto [then, today] = recoveries(*before, now);
  if (std::max(then, today) - std::min(then, today) < other_pace_seconds) return std::nullopt;
  char seconds[32];
  std::snprintf(seconds, sizeof seconds, "%.1f s", then);
  if (today > then * other_pace_factor) return NightChange{Kind::slower, 0, std::string("recovered in ") + seconds};
  if (today * other_pace_factor < then) return NightChange{Kind::quicker, 0, std::string("recovered in ") + seconds};
  return std::nullopt;
}

Cell cell_of(const NightCell& cell, std::uint64_t seed = 0) {
  return {cell.scenario, cell.setting.driver, cell.setting.release, cell.setting.topology, cell.setting.profile, seed};
}

/// The earlier cell that each cell is compared with: the same cell or, for a new release, that of the nearest earlier release.
class EarlierCells {
 public:
  explicit EarlierCells(const Night& before) : cells_(cells_of(before)) {
    for (const NightCell& cell : cells_) by_place_[without_release(cell)].push_back(&cell);
  }

  const NightCell* like(const NightCell& now) const {
    const auto found = by_place_.find(without_release(now));
    if (found == by_place_.end()) return nullptr;
    const NightCell* nearest = nullptr;
    for (const NightCell* one : found->second) {
      if (one->setting.release == now.setting.release) return one;
      if (is_older(*one, now) && (nearest == nullptr || is_older(*nearest, *one))) nearest = one;
    }
    return nearest != nullptr ? nearest : found->second.front();
  }

 private:
  static Cell without_release(const NightCell& cell) {
    Cell place = cell_of(cell);
    place.release.clear();
    return place;
  }
  static bool is_older(const NightCell& one, const NightCell& other) {
    const auto left = runtime::parse_version(one.setting.release), right = runtime::parse_version(other.setting.release);
    return left && right && runtime::compare(left.value(), right.value()) < 0;
  }

  std::vector<NightCell> cells_;
  std::map<Cell, std::vector<const NightCell*>> by_place_;
};

}  // namespace

reports::NightPicture picture_of(const Night& night, const Night* before) {
  reports::NightPicture picture;
  picture.name = night.header.name;
  picture.started_at = night.header.started_at;
  picture.skidpad_version = night.header.skidpad_version;
  if (night.header.shard) picture.shard = night.header.shard->text();
  picture.cells = cells_of(night);
  std::vector<Cell> not_run;
  for (const NightCell& cell : picture.cells) {
    for (const std::uint64_t seed : cell.not_run) not_run.push_back(cell_of(cell, seed));
  }
  picture.gaps = gaps_of(night.header, not_run);
  if (!night.header.shard && reports::verdict_of(picture) == Verdict::pass) {
    std::map<std::string, bool> has_applied;
    for (const NightCell& cell : picture.cells) has_applied[cell.scenario] |= cell.verdict != Verdict::not_applicable;
    for (const std::string& name : night.header.named_scenarios) {
      if (has_applied.contains(name) && !has_applied[name]) picture.gaps.push_back(name + " is named in the matrix, but applied nowhere");
    }
  }
  picture.notes = differences_within(night.header);
  if (const std::string cluster = runtime::text_at(night.header.matrix, {"cluster"}); !cluster.empty()) {
    const std::string release = runtime::text_at(night.header.matrix, {"release"});
    picture.cluster = cluster + (release.empty() ? "" : ", Kubernetes " + release);
    picture.grade = grade_of(picture.cells).text;
  }
  if (before == nullptr) return picture;
  picture.before = before->header.started_at;
  picture.differences = differences_between(before->header, night.header);
  const EarlierCells earlier(*before);
  for (std::size_t i = 0; i < picture.cells.size(); ++i) {
    const NightCell& now = picture.cells[i];
    const NightCell* then = earlier.like(now);
    auto change = change_of(then, now);
    if (!change) continue;
    change->cell = i;
    if (then != nullptr) change->beside = differences_for(before->header, cell_of(*then), night.header, cell_of(now));
    picture.changes.push_back(std::move(*change));
  }
  std::stable_sort(picture.changes.begin(), picture.changes.end(),
                   [](const NightChange& one, const NightChange& other) { return one.kind < other.kind; });
  return picture;
}

reports::NightPicture picture_of_parts(const std::vector<std::string>& directories) {
  std::vector<Night> parts;
  for (const std::string& directory : directories) parts.push_back(read_night(directory));
  if (parts.size() == 1 && !parts.front().header.shard) return picture_of(parts.front());
  MergedNight merged = merge(parts);
  Night night{"", std::move(merged.header), {}};
  for (MergedRun& run : merged.runs) night.results.push_back(std::move(run.result));
  return picture_of(night);
}

void write_night_reports(const std::string& directory, const reports::NightPicture& picture) {
  history::write_whole_file(directory + "/index.html", reports::night_html(picture));
  history::write_whole_file(directory + "/summary.md", reports::night_markdown(picture));
  history::write_whole_file(directory + "/junit.xml", reports::night_junit(picture));
  history::write_whole_file(directory + "/annotations.txt", reports::night_annotations(picture));
  history::write_whole_file(directory + "/code-quality.json", reports::night_code_quality(picture));
}

}  // namespace skidpad::night
