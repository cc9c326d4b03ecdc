/// @file agenda.hpp
/// Decides which round an exploration runs next. First, all scenarios run as written. Their results then guide rounds of variations,
/// of mishaps, and of faults at a controller's step. The rounds of variations reach only a few scenarios, so in between, each scenario that
/// is not too expensive gets FaultProfile::second_tries and FaultProfile::with_a_past.
/// Promise: the same rounds in the same order, however many run at once and whichever ends first.
#pragma once

#include <deque>
#include <map>

#include "harness/explore/step_fault_guide.hpp"
#include "harness/explore/mishap_guide.hpp"
#include "harness/explore/rounds.hpp"

namespace skidpad::explore {

class Agenda {
 public:
  /// The parameters are the same as for Turns.
  Agenda(const std::vector<scenario::Scenario>& varied, const std::vector<scenario::Scenario>& unvaried, std::uint64_t seed)
      : rounds_(varied, unvaried, seed), guide_(seed), step_faults_(seed) {}

  /// None while the choice depends on a round that has not ended.
  std::optional<Round> next();
  /// Records the survey of a run that passed. @param aim  the run's index in the round's sweep, if there is one
  void learn(const Round& round, std::size_t aim, Survey survey);
  void ended(const Round& round);

 private:
  struct Lesson {
    Round round;
    std::map<std::size_t, Survey> surveys;
    bool is_complete = false;
  };
  Lesson* lesson_of(const Round& round);
  /// Passes the oldest complete lessons to the guides, until `count` are left. False if more than `count` remain.
  bool take_in_all_but(std::size_t count);

  RoundOrder rounds_;
  MishapGuide guide_;
  StepFaultGuide step_faults_;
  std::deque<Lesson> lessons_;  ///< in the order of their rounds
  /// Scenarios still to get FaultProfile::with_a_past, by the cost of their runs as written.
  std::multimap<Work, const scenario::Scenario*> without_past_;
  bool had_past_last_ = false;
  std::size_t guided_ = 0;  ///< rounds since the runs as written
};

}  // namespace skidpad::explore
