#include "harness/check/judged_run.hpp"

namespace skidpad::check {

JudgedRun::JudgedRun(const history::RunRecord& record)
    : FaultsOfRun{history::fault_intervals(record.events)}, Observed(record, faults), record(record), workers_(workers()) {
  all<history::FaultInjected>(), all<history::FaultWitnessed>();  // called only to throw on bad events
  probes = summarise_probes(*this);
  subjects = subjects_of(*this);
  data = data_account_of(*this);
  relapses = all<history::Relapse>();
  unbound = all<history::Unbound>();
  recovery = recovery_of(*this);
  floor = floor_of(record);
}

const FaultInterval* JudgedRun::fault_at(const Seen& event) const {
  if (event.premise_ == nullptr) return nullptr;
  const auto found = std::ranges::find_if(
      faults, [&event](const FaultInterval& fault) { return fault.id == event.premise_->id && fault.injected == event.time; });
  return &*found;
}

bool JudgedRun::is_whole() const {
  const auto ended = closing<history::RunEnded>();
  return ended && ended->outcome == "completed" && record.torn_files.empty();
}

Interval JudgedRun::period() const {
  std::optional<Duration> since;
  for (const auto* const steady : all<history::SteadyStateLook>()) {
    if (steady->subject == "before") since = steady->ok ? since.value_or(steady->time) : std::optional<Duration>();
  }
  return {since.value_or(Duration::zero()), end};
}

bool JudgedRun::hits_control_plane(const FaultInterval& fault) const {
  return std::ranges::any_of(fault.targets, [this](const std::string& node) { return is_control_plane(node); });
}

const Impairments& JudgedRun::impairments(const ImpairmentKind& kind) const {
  if (const auto known = impairments_.find(&kind); known != impairments_.end()) return known->second;
  Impairments found = kind.find(*this);
  for (Impairment& one : found) one.time.end = std::max(one.time.begin, std::min(one.time.end, end));
  return impairments_[&kind] = std::move(found);
}

}  // namespace skidpad::check
