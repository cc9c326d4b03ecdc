#include "harness/explore/agenda.hpp"

#include <algorithm>

namespace skidpad::explore {
namespace {

constexpr Work past_work_max = 2'000'000;  ///< cost limit for the run as written; four in five scenarios meet it

}  // namespace

std::optional<Turn> Agenda::next() {
  constexpr std::size_t sweeps_unheard_max = 32;  // this many sweeps can run at once; their results are used that much later
  if (turns_.is_next_as_written()) {
    const Turn turn = turns_.next();
    if (turn.is_surveyed) lessons_.push_back({turn});
    return turn;
  }
  if (!take_in_all_but(guided_ == 0 ? 0 : sweeps_unheard_max)) return std::nullopt;
  if (guided_ == 0) turns_.prefer(guide_.by_novelty());
  had_past_last_ = guided_ > 0 && !had_past_last_ && !without_past_.empty();
  if (had_past_last_) return turns_.with_a_past(*without_past_.extract(without_past_.begin()).mapped());
  const std::size_t beat = guided_++ % 4;  // variations, mishaps, faults at a step, mishaps
  if (beat == 0) return turns_.next();
  if (auto blows = beat == 2 ? blows_.next() : std::nullopt) {
    return Turn{.scenario = blows->first, .number = guided_, .blows = std::move(blows->second)};
  }
  auto sweep = guide_.next();
  if (!sweep) return turns_.next();
  lessons_.push_back({Turn{.scenario = sweep->first, .number = guided_, .sweep = std::move(sweep->second)}});
  return lessons_.back().turn;
}

bool Agenda::take_in_all_but(std::size_t count) {
  for (; lessons_.size() > count && lessons_.front().is_complete; lessons_.pop_front()) {
    const Turn& turn = lessons_.front().turn;
    for (auto& [aim, survey] : lessons_.front().surveys) {
      if (turn.sweep) {
        guide_.learn(*turn.scenario, *turn.sweep, turn.sweep->aims.at(aim), std::move(survey));
        continue;
      }
      if (survey.work <= past_work_max && turn.scenario->mishaps.empty()) without_past_.emplace(survey.work, turn.scenario);
      blows_.learn(*turn.scenario, survey);
      guide_.learn(*turn.scenario, std::move(survey));
    }
  }
  return lessons_.size() <= count;
}

Agenda::Lesson* Agenda::lesson_of(const Turn& turn) {
  const auto found = std::ranges::find(lessons_, turn.name(), [](const Lesson& lesson) { return lesson.turn.name(); });
  return found == lessons_.end() ? nullptr : &*found;
}

void Agenda::learn(const Turn& turn, std::size_t aim, Survey survey) {
  if (Lesson* const lesson = lesson_of(turn)) lesson->surveys[aim] = std::move(survey);
}

void Agenda::ended(const Turn& turn) {
  if (Lesson* const lesson = lesson_of(turn)) lesson->is_complete = true;
}

}  // namespace skidpad::explore
