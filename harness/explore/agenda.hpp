/// @file agenda.hpp
/// Decides which round (Turn) an exploration runs next. First, all scenarios run as written. Their results then guide rounds of variations,
/// of mishaps, and of faults at a controller's step. The rounds of variations reach only a few scenarios, so in between, each scenario that
/// is not too expensive gets Day::second_tries and Day::with_a_past.
/// Promise: the same rounds in the same order, however many run at once and whichever ends first.
#pragma once

#include <deque>
#include <map>

#include "harness/explore/blow_guide.hpp"
#include "harness/explore/mishap_guide.hpp"
#include "harness/explore/turns.hpp"

namespace skidpad::explore {

class Agenda {
 public:
  /// The parameters are the same as for Turns.
  Agenda(const std::vector<scenario::Scenario>& varied, const std::vector<scenario::Scenario>& unvaried, std::uint64_t seed)
      : turns_(varied, unvaried, seed), guide_(seed), blows_(seed) {}

  /// None while the choice depends on a round that has not ended.
  std::optional<Turn> next();
  /// Records the survey of a run that passed. @param aim  the run's index in the round's sweep, if there is one
  void learn(const Turn& turn, std::size_t aim, Survey survey);
  void ended(const Turn& turn);

 private:
  struct Lesson {
    Turn turn;
    std::map<std::size_t, Survey> surveys;
    bool is_complete = false;
  };
  Lesson* lesson_of(const Turn& turn);
  /// Passes the oldest complete lessons to the guides, until `count` are left. False if more than `count` remain.
  bool take_in_all_but(std::size_t count);

  Turns turns_;
  MishapGuide guide_;
  BlowGuide blows_;
  std::deque<Lesson> lessons_;  ///< in the order of their rounds
  /// Scenarios still to get Day::with_a_past, by the cost of their runs as written.
  std::multimap<Work, const scenario::Scenario*> without_past_;
  bool had_past_last_ = false;
  std::size_t guided_ = 0;  ///< rounds since the runs as written
};

}  // namespace skidpad::explore
