#include "harness/check/subjects.hpp"

namespace skidpad::check {
namespace {

void draw_timeline(Subject& subject, const std::vector<Interval>& api_outages, Duration end) {
  Periods degraded, down, absent, unobserved, uncertain;
  bool has_served = false, has_ever_served = false;
  for (const history::SubjectSeen* const state : subject.states) {
    has_served = state->wanted > 0 && (has_served || state->ready > 0);
    has_ever_served |= state->ready > 0;
    absent.set(state->time, has_ever_served && state->ready == 0);
    degraded.set(state->time, state->is_degraded());
    down.set(state->time, has_served && state->is_down());
    unobserved.set(state->time, state->ready > 0 && state->unobserved == state->ready);
    uncertain.set(state->time, state->unobserved > 0 && state->ready - state->unobserved < state->wanted);
  }
  subject.degraded = degraded.until(end);
  subject.down = down.until(end);
  subject.absent = absent.until(end);
  subject.uncertain = uncertain.until(end);
  std::vector<Interval> blind = unobserved.until(end);
  blind.insert(blind.end(), api_outages.begin(), api_outages.end());
  const Interval watched{subject.states.front()->time, end};
  std::vector<Interval> known = without(watched, blind);
  known.insert(known.end(), subject.down.begin(), subject.down.end());
  subject.unobserved = without(watched, known);
}

}  // namespace

std::string subject_title(const std::string& id) {
  constexpr std::string_view usual = "default/";
  const std::size_t slash = id.find('/');
  if (slash == std::string::npos) return id;
  const std::string key = id.substr(slash + 1);
  return id.substr(0, slash) + " " + (key.starts_with(usual) ? key.substr(usual.size()) : key);
}

const history::SubjectSeen& Subject::at(Duration time) const {
  const auto next = std::ranges::upper_bound(states, time, {}, &history::SubjectSeen::time);
  return next == states.begin() ? **next : **std::prev(next);
}

bool is_workload_id(std::string_view id) {
  constexpr std::string_view kinds[] = {"Deployment/", "StatefulSet/", "DaemonSet/", "ReplicaSet/", "ReplicationController/", "Pod/"};
  return std::ranges::any_of(kinds, [id](std::string_view kind) { return id.starts_with(kind); });
}

bool Subject::is_called(const std::string& name) const {
  return name == id || name == id.substr(0, id.find('/') + 1) + id.substr(id.rfind('/') + 1);
}

bool Subject::has_limit(const history::Expectations& expected) const {
  const auto means_it = [this](const auto& limit) { return is_called(limit.first) || probes.contains(limit.first); };
  return std::ranges::any_of(expected.downtime_max, means_it) || std::ranges::any_of(expected.gap_max, means_it);
}

std::vector<Interval> merged_within(Interval whole, std::vector<Interval> times) {
  return without(whole, without(whole, std::move(times)));
}

Subjects subjects_of(const Observed& run) {
  Subjects subjects;
  const auto states = run.all<history::SubjectSeen>();
  for (const auto* const state : states) {
    subjects.try_emplace(state->subject, Subject{state->subject}).first->second.states.push_back(state);
  }
  for (const auto* const state : states) {
    subjects.at(state->subject).probes.insert(state->probes.begin(), state->probes.end());
    for (const std::string& id : state->workloads) {
      if (subjects.contains(id)) subjects.at(id).probes.insert(state->probes.begin(), state->probes.end());
    }
  }
  for (const auto* const exit : run.all<history::ContainerEnded>()) {
    if (subjects.contains(exit->subject)) subjects.at(exit->subject).exits.push_back(exit);
  }
  const std::vector<Interval> api_outages = run.outages("api");
  for (auto& [id, subject] : subjects) draw_timeline(subject, api_outages, run.end);
  return subjects;
}

}  // namespace skidpad::check
