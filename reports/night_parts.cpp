#include "reports/night_parts.hpp"

#include <algorithm>
#include <map>

#include "harness/check/describe.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::reports {
namespace {

using check::Verdict;

constexpr std::size_t seeds_shown_max = 4;
constexpr double noticed_seconds_min = 0.1;  // a shorter recovery means that the steady state was never left

/// How much of its limit a recovery used; those without a limit come last.
double share_of_limit(const NightRun& run) {
  return run.recovery_limit_seconds && *run.recovery_limit_seconds > 0 ? *run.recovery_seconds / *run.recovery_limit_seconds : 0;
}

bool is_slower(const NightRun& one, const NightRun& other) {
  return std::pair(share_of_limit(one), *one.recovery_seconds) > std::pair(share_of_limit(other), *other.recovery_seconds);
}

}  // namespace

NightCounts count(const NightPicture& picture) {
  NightCounts counts;
  for (const NightCell& cell : picture.cells) {
    counts.spared += cell.spared.size();
    counts.missing += cell.not_run.size();
    for (const NightRun& run : cell.runs) {
      ++counts.runs;
      counts.retries += run.attempts - 1;
      counts.flakes += run.is_flake;
      counts.pass += run.verdict == Verdict::pass;
      counts.fail += run.verdict == Verdict::fail;
      counts.unknown += run.verdict == Verdict::unknown;
      counts.not_applicable += run.verdict == Verdict::not_applicable;
    }
  }
  return counts;
}

Verdict verdict_of(const NightPicture& picture) {
  Verdict verdict = picture.gaps.empty() ? Verdict::not_applicable : Verdict::unknown;
  for (const NightCell& cell : picture.cells) {
    verdict = check::combine(verdict, cell.verdict);
    if (!cell.not_run.empty()) verdict = check::combine(verdict, Verdict::unknown);
  }
  return verdict;
}

std::string title_of(const NightSetting& setting) {
  std::string title;
  for (const std::string* part : {&setting.release, &setting.topology, &setting.driver, &setting.profile}) {
    if (!part->empty()) title += (title.empty() ? "" : ", ") + *part;
  }
  return title;
}

std::string counts_text(const NightCounts& counts) {
  std::vector<std::string> parts;
  const auto add = [&parts](std::size_t number, const std::string& what) {
    if (number > 0) parts.push_back(std::to_string(number) + " " + what);
  };
  add(counts.fail, "fail");
  add(counts.unknown, "unknown");
  add(counts.pass, "pass");
  add(counts.not_applicable, "not applicable");
  add(counts.spared, "spared");
  add(counts.missing, "not run");
  return runtime::joined(parts, ", ");
}

const NightRun* telling_run(const NightCell& cell) {
  const auto found = std::find_if(cell.runs.begin(), cell.runs.end(), [&](const NightRun& run) { return run.verdict == cell.verdict; });
  return found == cell.runs.end() || cell.verdict == Verdict::pass ? nullptr : &*found;
}

std::string why_not(const NightCell& cell) {
  const NightRun* run = telling_run(cell);
  if (run == nullptr) return "";
  std::string why = run->failed.empty() ? run->reason : run->failed.front() + ": " + run->reason;
  if (run->failed.size() > 1) why += "; also failed: " + check::listed({run->failed.begin() + 1, run->failed.end()}, 3);
  return why;
}

std::string seeds_that(const NightCell& cell, Verdict verdict) {
  std::vector<std::string> seeds;
  for (const NightRun& run : cell.runs) {
    if (run.verdict == verdict) seeds.push_back(std::to_string(run.seed));
  }
  if (seeds.empty()) return "";
  return (seeds.size() == 1 ? "seed " : "seeds ") + check::listed(seeds, seeds_shown_max) +
         (cell.runs.size() > seeds.size() ? " of " + std::to_string(cell.runs.size()) : "");
}

std::optional<double> mean_recovery(const NightCell& cell) {
  double sum = 0;
  int number = 0;
  for (const NightRun& run : cell.runs) {
    if (!run.recovery_seconds) continue;
    sum += *run.recovery_seconds;
    ++number;
  }
  return number == 0 ? std::nullopt : std::optional<double>(sum / number);
}

std::string seconds_text(double seconds) {
  return check::describe(std::chrono::duration_cast<runtime::Duration>(std::chrono::duration<double>(std::clamp(seconds, 0.0, 1e9))));
}

std::string_view title_of(NightChange::Kind kind) {
  switch (kind) {
    case NightChange::Kind::worse: return "got worse";
    case NightChange::Kind::otherwise: return "fails differently";
    case NightChange::Kind::slower: return "recovers slower";
    case NightChange::Kind::unseen: return "new, and does not pass";
    case NightChange::Kind::mended: return "passes again";
    case NightChange::Kind::quicker: return "recovers quicker";
  }
  return "";
}

std::string text_of(const NightPicture& picture, const NightChange& change) {
  const NightCell& cell = picture.cells[change.cell];
  std::string now;
  if (change.kind == NightChange::Kind::slower || change.kind == NightChange::Kind::quicker) {
    now = seconds_text(mean_recovery(cell).value_or(0));
  } else if (cell.verdict == Verdict::pass) {
    now = "pass";
  } else {
    now = std::string(check::name(cell.verdict)) + ": " + why_not(cell);
  }
  return (change.before.empty() ? "" : change.before + "; now ") + now +
         (change.beside.empty() ? "" : " [" + runtime::joined(change.beside, "; ") + "]");
}

int urgency_of(Verdict verdict) {
  switch (verdict) {
    case Verdict::fail: return 2;
    case Verdict::unknown: return 1;
    default: return 0;
  }
}

std::vector<const NightCell*> cells_not_passed(const NightPicture& picture) {
  std::vector<const NightCell*> cells;
  for (const NightCell& cell : picture.cells) {
    if (cell.is_known() && urgency_of(cell.verdict) > 0) cells.push_back(&cell);
  }
  std::stable_partition(cells.begin(), cells.end(), [](const NightCell* cell) { return cell->verdict == Verdict::fail; });
  return cells;
}

std::vector<std::string> what_is_missing(const NightPicture& picture, std::size_t count_max) {
  std::vector<std::string> cells;
  for (const NightCell& cell : picture.cells) {
    std::vector<std::string> seeds;
    for (const std::uint64_t seed : cell.not_run) seeds.push_back(std::to_string(seed));
    if (!seeds.empty()) {
      cells.push_back("not run: " + cell.scenario + " (" + title_of(cell.setting) + "), " + (seeds.size() == 1 ? "seed " : "seeds ") +
                      check::listed(seeds, seeds_shown_max));
    }
  }
  std::vector<std::string> lines;
  for (const std::vector<std::string>& list : {picture.gaps, cells}) {
    lines.insert(lines.end(), list.begin(), list.begin() + static_cast<std::ptrdiff_t>(std::min(list.size(), count_max)));
    if (list.size() > count_max) lines.push_back("and " + std::to_string(list.size() - count_max) + " more");
  }
  return lines;
}

std::string no_changes_text(const NightPicture& picture) {
  if (!picture.gaps.empty() || count(picture).missing > 0) return "among the runs that were made, no verdict changed";
  return picture.differences.empty() ? "nothing changed" : "no verdict changed";
}

std::vector<std::string> beside_the_verdicts(const NightPicture& picture) {
  if (picture.before && picture.differences.empty()) return {"scenarios, releases and skidpad itself are the same"};
  return picture.differences;
}

std::vector<SlowRun> slowest_recoveries(const NightPicture& picture, std::size_t count_max) {
  std::map<std::string, SlowRun> by_scenario;
  for (const NightCell& cell : picture.cells) {
    for (const NightRun& run : cell.runs) {
      if (!run.recovery_seconds || *run.recovery_seconds < noticed_seconds_min) continue;
      const auto [slow, is_first] = by_scenario.try_emplace(cell.scenario, SlowRun{&cell, &run});
      if (!is_first && is_slower(run, *slow->second.run)) slow->second = {&cell, &run};
    }
  }
  std::vector<SlowRun> slowest;
  for (const auto& [scenario, slow] : by_scenario) slowest.push_back(slow);
  std::stable_sort(slowest.begin(), slowest.end(),
                   [](const SlowRun& one, const SlowRun& other) { return is_slower(*one.run, *other.run); });
  slowest.resize(std::min(slowest.size(), count_max));
  return slowest;
}

std::vector<SlowRun> flakes_of(const NightPicture& picture) {
  std::vector<SlowRun> flakes;
  for (const NightCell& cell : picture.cells) {
    for (const NightRun& run : cell.runs) {
      if (run.is_flake) flakes.push_back({&cell, &run});
    }
  }
  return flakes;
}

}  // namespace skidpad::reports
