#include "harness/operators/trials/trial_queue.hpp"

namespace skidpad::operators {
namespace {

/// The maximum number of runs for a trial that has failed, and for a trial that has no verdict.
constexpr std::int64_t suspect_runs_max = 3, undecided_runs_max = 2;

}  // namespace

std::vector<std::string> shared_symptoms(std::vector<std::string> some, const std::vector<std::string>& others) {
  const std::set<std::string_view> known(others.begin(), others.end());
  std::erase_if(some, [&known](const std::string& symptom) { return !known.contains(symptom); });
  return some;
}

TrialQueue::TrialQueue(Ledger& ledger, const std::vector<PlannedTrial>& planned) : ledger_(ledger) {
  std::map<std::string, TrialEntry> earlier;
  for (const TrialEntry& entry : std::exchange(ledger.trials, {})) earlier[entry.name] = entry;
  for (const PlannedTrial& trial : planned) {
    const auto known = earlier.extract(trial.name());
    ledger.trials.push_back(known && !known.mapped().lacks_verdict() ? known.mapped() : TrialEntry{.name = trial.name()});
    TrialEntry& entry = ledger.trials.back();
    entry.is_extra = trial.is_extra && (!known || known.mapped().is_extra);  // a trial that has failed stays required
    entry.write = trial.write();
    courses_.push_back({.planned = trial});
    if (entry.is_suspect()) courses_.back().runs = 1, courses_.back().symptoms = entry.symptoms;
  }
  for (const auto& [name, entry] : earlier) {
    if (name == undisturbed_trial) undisturbed_.symptoms = entry.symptoms;
    if (!entry.lacks_verdict() && (entry.state != trial_state::left || !entry.directory.empty())) ledger.trials.push_back(entry);
  }
}

const PlannedTrial* TrialQueue::find(const std::string& name) const {
  const auto index = static_cast<std::size_t>(std::ranges::find(ledger_.trials, name, &TrialEntry::name) - ledger_.trials.begin());
  return index < courses_.size() ? &courses_[index].planned : nullptr;
}

bool TrialQueue::is_open(std::size_t index) const {
  return !courses_[index].is_running && ledger_.trials[index].state == trial_state::left;
}

bool TrialQueue::has_suspect() const {
  for (std::size_t index = 0; index < courses_.size(); ++index) {
    if (is_open(index) && !courses_[index].symptoms.empty()) return true;
  }
  return false;
}

std::optional<std::size_t> TrialQueue::next_new() {
  // A trial's second try comes after the first tries of all other required trials.
  const auto turn = [this](std::size_t index) { return std::pair(ledger_.trials[index].is_extra, courses_[index].runs); };
  std::optional<std::size_t> next;
  for (std::size_t index = 0; index < courses_.size(); ++index) {
    if (is_open(index) && courses_[index].symptoms.empty() && (!next || turn(index) < turn(*next))) next = index;
  }
  if (next) courses_[*next].is_running = true;
  return next;
}

std::optional<std::size_t> TrialQueue::next_repeat() {
  for (std::size_t index = 0; index < courses_.size(); ++index) {
    Course& course = courses_[index];
    if (!is_open(index) || course.symptoms.empty() || joins_finding(index)) continue;
    const auto may_explain = [&course](const Course& other) {
      return other.is_running && other.as_finding().explains(course.as_finding());
    };
    if (std::ranges::any_of(courses_, may_explain)) continue;
    course.is_running = true;
    return index;
  }
  return std::nullopt;
}

bool TrialQueue::joins_finding(std::size_t index) {
  for (OperatorFinding& finding : ledger_.findings) {
    if (!finding.explains(courses_[index].as_finding())) continue;
    finding.absorb(courses_[index].as_finding());
    ledger_.trials[index].state = trial_state::found;
    return true;
  }
  return false;
}

void TrialQueue::drop_undisturbed(std::vector<std::string>& symptoms) const {
  for (const OperatorFinding& finding : ledger_.findings) {
    if (finding.cause == undisturbed_trial) {
      std::erase_if(symptoms, [&finding](const std::string& symptom) { return std::ranges::count(finding.symptoms, symptom) > 0; });
    }
  }
}

void TrialQueue::ended(std::size_t index, TrialOutcome outcome) {
  Course& course = courses_.at(index);
  TrialEntry& entry = ledger_.trials[index];
  course.is_running = false;
  ++course.runs;
  // The run's judges have already left out what a waiver excuses.
  if (!outcome.symptoms.empty()) {
    outcome.state = trial_state::unknown, outcome.reason = "it fails as undisturbed runs do: " + outcome.symptoms.front();
  }
  drop_undisturbed(outcome.symptoms);
  drop_undisturbed(course.symptoms);
  if (course.symptoms.empty() && outcome.symptoms.empty()) {
    if (outcome.state == trial_state::passed || course.runs >= undecided_runs_max) entry.state = outcome.state;
    entry.reason = outcome.reason;
    entry.symptoms.clear();
    entry.directory = entry.state == trial_state::unknown ? outcome.directory : "";
    return;
  }
  // A trial that has failed no longer counts as extra.
  if (!outcome.symptoms.empty()) {
    entry = {.name = entry.name, .reason = outcome.symptoms.front(), .directory = outcome.directory, .write = entry.write};
  }
  const std::vector<std::string> again = shared_symptoms(outcome.symptoms, course.symptoms);
  if (course.symptoms.empty()) course.runs = 1;
  if (again.empty()) course.symptoms.insert(course.symptoms.end(), outcome.symptoms.begin(), outcome.symptoms.end());
  else course.symptoms = again;
  entry.cause = course.planned.cause();
  entry.symptoms = course.symptoms;
  if (joins_finding(index)) return;
  if (!again.empty()) {
    entry.state = trial_state::found;
    OperatorFinding& finding = ledger_.findings.emplace_back(course.as_finding());
    finding.directory = outcome.directory;
    finding.found_after_seconds = ledger_.seconds;
  } else if (course.runs >= suspect_runs_max) {
    entry.state = outcome.state == trial_state::passed ? trial_state::failed_once : trial_state::unknown;
  }
}

void TrialQueue::undisturbed_ended(const TrialOutcome& outcome) {
  ++undisturbed_.runs;
  std::vector<std::string> symptoms = outcome.symptoms;
  drop_undisturbed(symptoms);
  if (symptoms.empty()) return;
  const std::vector<std::string> again = shared_symptoms(symptoms, undisturbed_.symptoms);
  undisturbed_.symptoms.insert(undisturbed_.symptoms.end(), symptoms.begin(), symptoms.end());
  if (!again.empty()) {
    ledger_.findings.push_back({.trials = {undisturbed_trial},
                                .cause = undisturbed_trial,
                                .symptoms = again,
                                .directory = outcome.directory,
                                .failed = 2,
                                .runs = undisturbed_.runs,
                                .found_after_seconds = ledger_.seconds});
  }
  drop_undisturbed(undisturbed_.symptoms);
  const auto known = std::ranges::find(ledger_.trials, undisturbed_trial, &TrialEntry::name);
  TrialEntry& entry = known != ledger_.trials.end()
                          ? *known
                          : ledger_.trials.emplace_back(TrialEntry{.name = undisturbed_trial, .cause = undisturbed_trial});
  entry.symptoms = undisturbed_.symptoms;
  entry.state = entry.symptoms.empty() ? trial_state::found : trial_state::failed_once;
  entry.reason = entry.symptoms.empty() ? again.front() : entry.symptoms.back();
  if (again != symptoms) entry.directory = outcome.directory;
}

}  // namespace skidpad::operators
