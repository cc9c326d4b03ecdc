/// @file agenda.hpp
/// What an exploration does next: all scenarios as they are written; then, by what these runs have shown, turns of variations, of mishaps
/// and of blows. Between them each scenario that is not too costly has a day of second tries and a run with a past, since the turns of
/// variations come to few. Promise: the same turns in the same order, however many run at once and whichever ends first.
#pragma once

#include <deque>
#include <map>

#include "harness/explore/blow_guide.hpp"
#include "harness/explore/mishap_guide.hpp"
#include "harness/explore/turns.hpp"

namespace skidpad::explore {

class Agenda {
 public:
  /// As for Turns.
  Agenda(const std::vector<scenario::Scenario>& varied, const std::vector<scenario::Scenario>& unvaried, std::uint64_t seed)
      : turns_(varied, unvaried, seed), guide_(seed), blows_(seed) {}

  /// None while that depends on a turn that has not ended.
  std::optional<Turn> next();
  /// Of a run that passed. @param aim  its place in the turn's sweep, if that has one
  void learn(const Turn& turn, std::size_t aim, Survey survey);
  void ended(const Turn& turn);

 private:
  struct Lesson {
    Turn turn;
    std::map<std::size_t, Survey> surveys;
    bool is_complete = false;
  };
  Lesson* lesson_of(const Turn& turn);
  /// Hands the oldest to the guide. False if more than so many are left.
  bool take_in_all_but(std::size_t count);

  Turns turns_;
  MishapGuide guide_;
  BlowGuide blows_;
  std::deque<Lesson> lessons_;  ///< in the order of their turns
  std::multimap<Work, const scenario::Scenario*> without_past_;  ///< by the cost of their runs as written
  bool had_past_last_ = false;
  std::size_t guided_ = 0;      ///< turns since those as written
};

}  // namespace skidpad::explore
