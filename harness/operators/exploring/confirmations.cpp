#include "harness/operators/exploring/confirmations.hpp"

namespace skidpad::operators {

Confirmations::Confirmations(const OperatorExploration& plan, Ledger& ledger, Tell tell)
    : plan_(plan), ledger_(ledger), tell_(std::move(tell)) {
  if (plan.confirmations) bench_.emplace(*plan.confirmations, ledger.runs);
}

void Confirmations::add(std::size_t finding, const PlannedTrial* trial) {
  OperatorFinding& it = ledger_.findings[finding];
  if (plan_.has_real_server) it.real = real_server::confirmed, it.real_note = plan_.real_note;
  if (!bench_) return tell(finding, plan_.real_note);
  if (is_known(plan_.report.known, ledger_.scenario, it)) return tell(finding, "it is known");
  if (trial == nullptr && it.cause != undisturbed_trial) return tell(finding, "its trial is no longer planned");
  waiting_[finding].trial = trial;
  settle_by_undisturbed_runs();
}

std::optional<TrialJob> Confirmations::next_job() {
  constexpr int runs_max = 2;
  if (waiting_.empty()) return std::nullopt;
  auto job = bench_->undisturbed(TrialBench::undisturbed_min, [this](const TrialOutcome& outcome) {
    undisturbed_.push_back(outcome);
    settle_by_undisturbed_runs();
  });
  const auto next =
      std::ranges::find_if(waiting_, [](const auto& entry) { return entry.second.trial != nullptr && !entry.second.is_running; });
  if (job || !bench_->baseline() || next == waiting_.end()) return job;
  next->second.is_running = true;
  return bench_->trial(*next->second.trial, [this, index = next->first](const TrialOutcome& outcome) {
    waiting_.at(index).is_running = false;
    weigh(index, outcome);
    if (ledger_.findings[index].real == real_server::confirmed || ++waiting_.at(index).runs == runs_max) tell(index, outcome.reason);
  });
}

void Confirmations::weigh(std::size_t index, const TrialOutcome& outcome) {
  OperatorFinding& finding = ledger_.findings[index];
  const bool shows_it = !shared_symptoms(finding.symptoms, outcome.symptoms).empty();
  const bool has_verdict = shows_it || outcome.state == trial_state::passed;
  if (finding.real == real_server::confirmed || (!has_verdict && !finding.awaits_real_server())) return;
  finding.real = shows_it ? real_server::confirmed : real_server::not_confirmed;
  finding.real_note = plan_.real_note + ", " + outcome.directory;
  if (!has_verdict) finding.real = real_server::no_verdict, finding.real_note += ": " + outcome.reason;
}

void Confirmations::settle_by_undisturbed_runs() {
  if (!bench_->obstacle().empty()) {
    for (const auto& [index, waiting] : waiting_) {
      weigh(index, {.state = trial_state::unknown, .reason = bench_->obstacle(), .directory = undisturbed_.back().directory});
    }
    return give_up(bench_->obstacle());
  }
  const auto all = waiting_;
  for (const auto& [index, waiting] : all) {
    if (waiting.trial != nullptr || !bench_->baseline()) continue;
    for (const TrialOutcome& outcome : undisturbed_) weigh(index, outcome);
    tell(index, undisturbed_.back().reason);
  }
}

void Confirmations::give_up(const std::string& reason) {
  while (!waiting_.empty()) tell(waiting_.begin()->first, reason);
}

void Confirmations::tell(std::size_t index, const std::string& reason) {
  OperatorFinding& finding = ledger_.findings[index];
  if (finding.real == real_server::not_tried) finding.real_note = reason;
  waiting_.erase(index);
  tell_(finding);
}

}  // namespace skidpad::operators
