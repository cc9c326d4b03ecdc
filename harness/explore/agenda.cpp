#include "harness/explore/agenda.hpp"

#include <algorithm>

namespace skidpad::explore {
namespace {

constexpr Work past_work_max = 2'000'000;  ///< cost limit for the run as written; four in five scenarios meet it

}  // namespace

std::optional<Round> Agenda::next() {
  constexpr std::size_t sweeps_unheard_max = 32;  // this many sweeps can run at once; their results are used that much later
  if (rounds_.is_next_as_written()) {
    const Round round = rounds_.next();
    if (round.is_surveyed) lessons_.push_back({round});
    return round;
  }
  if (!take_in_all_but(guided_ == 0 ? 0 : sweeps_unheard_max)) return std::nullopt;
  if (guided_ == 0) rounds_.prefer(guide_.by_novelty());
  had_past_last_ = guided_ > 0 && !had_past_last_ && !without_past_.empty();
  if (had_past_last_) return rounds_.with_a_past(*without_past_.extract(without_past_.begin()).mapped());
  const std::size_t beat = guided_++ % 4;  // variations, mishaps, faults at a step, mishaps
  if (beat == 0) return rounds_.next();
  if (auto step_faults = beat == 2 ? step_faults_.next() : std::nullopt) {
    return Round{.scenario = step_faults->first, .number = guided_, .step_faults = std::move(step_faults->second)};
  }
  auto sweep = guide_.next();
  if (!sweep) return rounds_.next();
  lessons_.push_back({Round{.scenario = sweep->first, .number = guided_, .sweep = std::move(sweep->second)}});
  return lessons_.back().round;
}

bool Agenda::take_in_all_but(std::size_t count) {
  for (; lessons_.size() > count && lessons_.front().is_complete; lessons_.pop_front()) {
    const Round& round = lessons_.front().round;
    for (auto& [aim, survey] : lessons_.front().surveys) {
      if (round.sweep) {
        guide_.learn(*round.scenario, *round.sweep, round.sweep->aims.at(aim), std::move(survey));
        continue;
      }
      if (survey.work <= past_work_max && round.scenario->mishaps.empty()) without_past_.emplace(survey.work, round.scenario);
      step_faults_.learn(*round.scenario, survey);
      guide_.learn(*round.scenario, std::move(survey));
    }
  }
  return lessons_.size() <= count;
}

Agenda::Lesson* Agenda::lesson_of(const Round& round) {
  const auto found = std::ranges::find(lessons_, round.name(), [](const Lesson& lesson) { return lesson.round.name(); });
  return found == lessons_.end() ? nullptr : &*found;
}

void Agenda::learn(const Round& round, std::size_t aim, Survey survey) {
  if (Lesson* const lesson = lesson_of(round)) lesson->surveys[aim] = std::move(survey);
}

void Agenda::ended(const Round& round) {
  if (Lesson* const lesson = lesson_of(round)) lesson->is_complete = true;
}

}  // namespace skidpad::explore
