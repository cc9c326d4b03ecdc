#include "harness/night/merge.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "harness/night/gaps.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::night {
namespace {

/// What identifies a run, regardless of its directory and its attempt number.
auto identity(const RunResult& result) {
  return std::tie(result.started_at, result.verdict, result.wall_seconds, result.run_seconds, result.recovery_seconds, result.reason);
}

/// The name of a run's directory in the merged night. It does not depend on the other parts, so an existing directory of that name is the
/// right one.
std::string merged_folder_name(const RunResult& result) {
  const Json key = {result.started_at,
                    check::name(result.verdict),
                    result.wall_seconds.value_or(-1),
                    result.run_seconds.value_or(-1),
                    result.recovery_seconds.value_or(-1),
                    result.reason};
  return folder_name(result.cell, 1) + "_" +
         runtime::to_hex(runtime::sha256(key.dump(-1, ' ', false, Json::error_handler_t::replace))).substr(0, 12);
}

std::string file_of(const Night& night) { return night.directory + "/" + history::night_file::header; }

void check_same_night(const Night& first, const Night& other) {
  if (other.header.matrix != first.header.matrix) {
    std::string field = "matrix";
    for (const auto& [key, value] : first.header.matrix.items()) {
      if (!other.header.matrix.is_object() || !other.header.matrix.contains(key) || other.header.matrix[key] != value) {
        field += "." + key;
        break;
      }
    }
    throw UsageError(file_of(other) + ":1: " + field + ": differs from that of " + file_of(first) + "; expected parts of one night");
  }
  if (other.header.skidpad_version != first.header.skidpad_version) {
    throw UsageError(file_of(other) + ":1: skidpad_version: is " + other.header.skidpad_version + ", and " + first.header.skidpad_version +
                     " in " + file_of(first) + "; expected parts of one night");
  }
}

/// Each machine may have its own build of skidpad, and a lost part may be rerun the next day. But a part with both another build and a much
/// different start time was left by an earlier night.
void check_same_programs(const Night& one, const Night& other) {
  constexpr std::chrono::hours apart_max(12);
  runtime::WallTime earlier, later;
  if (!runtime::parse_rfc3339(one.header.started_at, earlier) || !runtime::parse_rfc3339(other.header.started_at, later) ||
      later - earlier <= apart_max) {
    return;
  }
  for (const auto& [name, digests] : other.header.programs) {
    const auto then = one.header.programs.find(name);
    if (then == one.header.programs.end() || std::includes(then->second.begin(), then->second.end(), digests.begin(), digests.end())) {
      continue;
    }
    throw UsageError(file_of(one) + ":1: programs: it was begun on " + one.header.started_at + " with another build of " + name + " than " +
                     file_of(other) + " on " + other.header.started_at + "; expected parts of one night");
  }
}

void add_part(NightHeader& merged, const Night& part) {
  const NightHeader& header = part.header;
  merged.started_at = std::min(merged.started_at, header.started_at);
  merged.parts.insert(header.parts.begin(), header.parts.end());
  if (header.shard) merged.parts.insert(*header.shard);
  if (is_undivided(header) && !part.results.empty()) merged.parts.insert(Shard{});
  for (const auto& [name, digests] : header.programs) merged.programs[name].insert(digests.begin(), digests.end());
}

struct Candidate {
  const RunResult* result;
  const Night* part;
};

/// The runs of one cell that count, in the order in which they were made.
std::vector<Candidate> distinct(std::vector<Candidate> runs) {
  std::stable_sort(runs.begin(), runs.end(), [](const Candidate& one, const Candidate& other) {
    const auto key = [](const RunResult& result) { return std::tuple(identity(result), result.attempt, result.directory.empty()); };
    return key(*one.result) < key(*other.result);
  });
  runs.erase(std::unique(runs.begin(), runs.end(),
                         [](const Candidate& one, const Candidate& other) { return identity(*one.result) == identity(*other.result); }),
             runs.end());
  // If two parts ran the same attempt of a cell with the same verdict, keep only one run.
  std::set<std::pair<unsigned, check::Verdict>> seen;
  std::erase_if(runs, [&](const Candidate& run) { return !seen.emplace(run.result->attempt, run.result->verdict).second; });
  return runs;
}

}  // namespace

MergedNight merge(const std::vector<Night>& parts) {
  if (parts.empty()) throw UsageError("merge: nothing to merge; expected folders of a night's parts");
  MergedNight merged;
  merged.header = parts.front().header;
  merged.header.shard.reset();
  merged.header.cells_elsewhere.clear();
  const Night& earliest = *std::min_element(parts.begin(), parts.end(), [](const Night& one, const Night& other) {
    return std::pair(one.header.programs.empty(), one.header.started_at) <
           std::pair(other.header.programs.empty(), other.header.started_at);
  });
  std::set<Cell> wanted;
  std::map<Cell, std::vector<Candidate>> by_cell;
  std::map<std::string, std::string> files;
  for (const Night& part : parts) {
    check_same_night(parts.front(), part);
    check_same_programs(earliest, part);
    add_part(merged.header, part);
    if (!part.header.named_scenarios.empty()) merged.header.named_scenarios = part.header.named_scenarios;
    wanted.insert(part.header.cells_elsewhere.begin(), part.header.cells_elsewhere.end());
    wanted.insert(part.header.cells.begin(), part.header.cells.end());
    for (const auto& [name, file] : part.header.scenario_files) {
      const auto [found, is_new] = files.emplace(name, file);
      if (!is_new) found->second = std::min(found->second, file);
    }
    for (const RunResult& result : part.results) by_cell[result.cell].push_back({&result, &part});
  }
  merged.header.cells.assign(wanted.begin(), wanted.end());
  merged.header.scenario_files.assign(files.begin(), files.end());
  for (auto& [cell, runs] : by_cell) {
    unsigned attempt = 0;
    for (const Candidate& run : distinct(std::move(runs))) {
      MergedRun one{*run.result, run.part->directory};
      one.result.attempt = ++attempt;
      merged.sources.push_back(one.result.directory);
      if (!one.result.directory.empty()) {
        one.result.directory = std::string(history::night_file::runs) + "/" + merged_folder_name(one.result);
      }
      merged.runs.push_back(std::move(one));
    }
  }
  return merged;
}

}  // namespace skidpad::night
