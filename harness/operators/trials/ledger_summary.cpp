#include "harness/operators/trials/ledger_summary.hpp"

#include <set>

#include "harness/check/describe.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::operators {
namespace {

/// If one trial has two results, the one with the greater weight counts.
std::ptrdiff_t weight_of_trial(const TrialEntry& trial) {
  using namespace trial_state;
  constexpr std::string_view suspect = "suspect";
  constexpr std::array<std::string_view, 7> order{left, not_reached, passed, suspect, failed_once, unknown, found};
  return std::ranges::find(order, trial.is_suspect() ? suspect : std::string_view(trial.state)) - order.begin();
}

void merge_finding(const OperatorFinding& finding, std::vector<OperatorFinding>& all) {
  const auto same = std::ranges::find_if(all, [&](const OperatorFinding& other) { return other.explains(finding); });
  if (same == all.end()) all.push_back(finding);
  else same->absorb(finding);
}

std::vector<TrialEntry> merge_trials(const std::vector<LedgerPart>& parts, bool has_all_shards) {
  std::vector<TrialEntry> all;
  std::map<std::string, std::size_t> places;
  const auto add = [&](const TrialEntry& trial) {
    const auto [place, is_new] = places.try_emplace(trial.name, all.size());
    TrialEntry& kept = is_new ? all.emplace_back(trial) : all[place->second];
    const bool is_extra = kept.is_extra && trial.is_extra;
    if (weight_of_trial(trial) > weight_of_trial(kept)) kept = trial;
    kept.is_extra = is_extra;
  };
  for (const LedgerPart& part : parts) std::ranges::for_each(part.ledger.trials, add);
  for (const LedgerPart& part : parts) {
    const std::string reason =
        "shard " + std::to_string(part.ledger.shard) + " left it to another, whose own undisturbed runs did not lead to this trial";
    for (const std::string& name : part.ledger.elsewhere) add({.name = name, .reason = has_all_shards ? reason : ""});
  }
  return all;
}

void require_same_exploration(const LedgerPart& part, const LedgerPart& first) {
  constexpr std::int64_t shard_count_max = 10'000;
  const Ledger& it = part.ledger;
  const std::string expected = "; expected the shards of one exploration";
  if (it.shard < 1 || it.shard > it.shards || it.shards > shard_count_max) {
    throw UsageError(part.folder + ": has no valid shard number" + expected);
  }
  if (it.digest != first.ledger.digest) {
    throw UsageError(part.folder + ": explored another scenario, operator or choice of trials than " + first.folder + expected);
  }
  if (it.shards != first.ledger.shards) {
    throw UsageError(part.folder + ": is one shard of " + std::to_string(it.shards) + ", and " + first.folder + " one of " +
                     std::to_string(first.ledger.shards) + expected);
  }
}

}  // namespace

std::vector<OperatorFinding> unrepeated_failures(const Ledger& ledger) {
  std::vector<OperatorFinding> failures;
  for (const TrialEntry& trial : ledger.trials) {
    if (trial.state == trial_state::failed_once) {
      failures.push_back({.trials = {trial.name}, .cause = trial.cause + unrepeated_suffix, .symptoms = trial.symptoms});
    }
  }
  return failures;
}

std::size_t suspect_count(const Ledger& ledger) {
  return static_cast<std::size_t>(std::ranges::count_if(ledger.trials, &TrialEntry::is_suspect));
}

std::vector<std::string> untested_writes(const Ledger& ledger) {
  std::set<std::string> tested;
  for (const TrialEntry& trial : ledger.trials) {
    if (trial.state != trial_state::left && !trial.lacks_verdict()) tested.insert(trial.write);
  }
  std::vector<std::string> untested = ledger.writes;
  std::erase_if(untested, [&tested](const std::string& write) { return tested.contains(write); });
  return untested;
}

std::vector<std::string> gaps_of(const Ledger& ledger, const KnownFindings& known) {
  std::size_t planned = 0, judged = 0, left = 0, unknown = 0, missed = 0;
  for (const TrialEntry& trial : ledger.trials) {
    const bool is_judged = trial.state == trial_state::passed || trial.state == trial_state::found;
    if (trial.name != undisturbed_trial) planned += !trial.is_extra, judged += is_judged;
    if (is_judged || trial.is_extra || trial.state == trial_state::failed_once || trial.is_suspect()) continue;
    if (trial.state == trial_state::not_reached) ++missed;
    else ++(trial.state == trial_state::left ? left : unknown);
  }
  std::vector<std::string> gaps;
  const bool is_empty_shard = planned == 0 && !ledger.elsewhere.empty();
  if (!ledger.obstacle.empty()) {
    gaps.push_back(ledger.obstacle);
  } else if (std::ranges::count(ledger.trials, undisturbed_trial, &TrialEntry::name) == std::ssize(ledger.trials) && !is_empty_shard) {
    gaps.emplace_back("no trial was selected; --dry-run without --only lists them all");
  } else if (judged == 0 && !is_empty_shard) {
    gaps.emplace_back("no trial came to a verdict");
  } else if (missed > 0 && 5 * missed >= planned) {
    gaps.push_back(std::to_string(missed) + " of " + check::counted(planned, "trial") + " did not reach their disturbance");
  }
  const auto unrepeated = std::ranges::count_if(unrepeated_failures(ledger),
                                                [&](const OperatorFinding& failure) { return !is_known(known, ledger.scenario, failure); });
  if (unrepeated > 0) gaps.push_back(check::counted(std::size_t(unrepeated), "failure") + " did not repeat");
  if (const std::size_t suspects = suspect_count(ledger)) gaps.push_back(check::counted(suspects, "suspect") + " not repeated yet");
  if (!ledger.unheard.empty()) {
    gaps.push_back(check::counted(ledger.unheard.size(), "step") + " not checked for work that the controller puts off");
  }
  if (!ledger.has_ended) gaps.emplace_back("it was stopped");
  if (left > 0) gaps.push_back(check::counted(left, "trial") + " left to run");
  if (unknown > 0) gaps.push_back(check::counted(unknown, "trial") + " without a verdict");
  return gaps;
}

Ledger merge_ledgers(const std::vector<LedgerPart>& parts) {
  const Ledger& first = parts.at(0).ledger;
  Ledger all{.scenario = first.scenario, .digest = first.digest, .arguments = first.arguments};
  std::set<std::int64_t> present, ended;
  std::vector<std::string> obstacles, missing;
  for (const LedgerPart& part : parts) {
    require_same_exploration(part, parts.front());
    const Ledger& it = part.ledger;
    present.insert(it.shard);
    if (it.has_ended) ended.insert(it.shard);
    if (!it.obstacle.empty()) obstacles.push_back("shard " + std::to_string(it.shard) + ": " + it.obstacle);
    for (const OperatorFinding& finding : it.findings) merge_finding(finding, all.findings);
    add_new_texts(it.notes, all.notes);
    add_new_texts(it.writes, all.writes);
    std::ranges::copy_if(it.unheard, std::back_inserter(all.unheard),
                         [&all](std::int64_t step) { return std::ranges::count(all.unheard, step) == 0; });
    all.runs += it.runs;
    all.processor_seconds += it.processor_seconds;
    all.seconds = std::max(all.seconds, it.seconds);
  }
  for (std::int64_t shard = 1; shard <= first.shards; ++shard) {
    if (!present.contains(shard)) missing.push_back(std::to_string(shard) + "/" + std::to_string(first.shards));
  }
  if (!missing.empty()) obstacles.insert(obstacles.begin(), "no results of shard " + check::listed(missing, 20));
  if (!obstacles.empty()) all.obstacle = check::listed(obstacles, 3);
  all.has_ended = ended == present;
  all.trials = merge_trials(parts, obstacles.empty() && all.has_ended);
  return all;
}

}  // namespace skidpad::operators
