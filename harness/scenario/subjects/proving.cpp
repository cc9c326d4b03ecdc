#include "harness/scenario/subjects/proving.hpp"

#include "harness/check/describe.hpp"
#include "harness/check/subjects.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

void Proving::failed(const std::string& name, std::string why, Duration well_for) {
  constexpr Duration needed_max = 15min;
  if (!run_.faults_began) return;
  Source& source = sources_[name];
  source.failed_at = source.since = run_.now();
  source.needed = std::max({source.needed, run_.plan.resolved(run_.plan.scenario.steady_state.hold), std::min(3 * well_for, needed_max)});
  source.why = std::move(why);
  source.is_news = true;
}

void Proving::failed_again(const std::string& name, std::string why) {
  const std::optional<Duration> before = sources_[name].failed_at;
  const bool is_explained = !before || *before < std::max(reach_.last_disturbance(), cluster_changed_);
  failed(name, std::move(why), is_explained ? Duration::zero() : run_.now() - *before);
}

void Proving::started(const std::string& name, bool is_users_program) {
  if (!run_.faults_began) return;
  Source& source = sources_[name];
  source.since = run_.now();
  if (is_users_program) source.needed = std::max(source.needed, started_program_proven_after);
}

bool Proving::is_unwell(const std::string& name) const {
  const history::SubjectSeen* const subject = board_.find(name);
  return subject != nullptr && subject->required && subject->is_degraded();
}

Task<void> Proving::prove(Instant due) {
  const Duration began = run_.now(), late = std::max(due - run_.start, began);
  const auto is_unproven = [this](const auto& entry) {
    return is_unwell(entry.first) || run_.now() < entry.second.since + entry.second.needed;
  };
  for (bool is_announced = false;;) {
    if (std::ranges::none_of(sources_, is_unproven)) co_await run_.all(&Watcher::ask_each_endpoint);
    for (auto& [name, source] : sources_) {
      if (is_unwell(name) && run_.now() > late) co_return;  // its timeline shows that
      if (source.needed > Duration::zero() && source.since > late && source.failed_at <= late) {
        failed(name, check::is_workload_id(name) ? "its pods keep being replaced" : source.why);
      }
      if (!std::exchange(source.is_news, false) || source.failed_at < began) continue;
      source.is_given_up = source.failed_at > late;
      run_.recorder.event(run_.now(), name, history::Relapse{.why = source.why, .last = source.is_given_up});
      if (source.is_given_up) co_return;
    }
    const auto unproven = std::ranges::find_if(sources_, is_unproven);
    if (unproven == sources_.end()) co_return;
    if (!std::exchange(is_announced, true)) {
      run_.observer.note(check::subject_title(unproven->first) + " must stay healthy for " + check::describe(unproven->second.needed));
    }
    co_await run_.runtime.sleep_for(250ms);
  }
}

void Proving::record_unproven() {
  for (const auto& [name, source] : sources_) {
    const Duration proven_if_before = run_.now() - source.needed;
    const bool is_down = is_unwell(name) || source.answered_at.value_or(run_.now()) < proven_if_before;  // its timeline shows that
    if (source.is_given_up || is_down || source.since <= proven_if_before || source.failed_at <= reach_.last_disturbance()) continue;
    run_.recorder.event(run_.now(), name, history::Relapse{.why = source.why, .last = true});
  }
}

}  // namespace skidpad::scenario
