/// @file decision.hpp
/// From recorded runs and a policy to the gate's answer, with every reason.
/// Promise: the answer follows from template, policy, scenarios and recorded files alone, so that anybody who has them gets the same.
/// One run that failed outweighs any number that passed; a run that is refused neither helps nor harms.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/gate/evidence.hpp"
#include "harness/gate/expected_runs.hpp"
#include "harness/gate/judged_before.hpp"
#include "harness/gate/statement.hpp"
#include "harness/gate/template_files.hpp"

namespace skidpad::gate {

enum class Answer {
  pass,
  fail,
  not_enough
};

/// Something that speaks against the template, or that somebody should know.
struct Finding {
  enum class Kind {
    failed,   ///< a run broke a guarantee, or took too long
    excused,  ///< the same, by an exception
    missing,  ///< nothing shows it yet
    refused,  ///< a run that does not count
  };
  Kind kind = Kind::failed;
  std::string name;       ///< of the guarantee or the refusal
  std::string what;
  std::string directory;  ///< of the run; "" for none
};

struct Decision {
  Answer answer = Answer::not_enough;
  std::vector<Finding> findings;
  std::vector<Cell> missing;               ///< runs to make
  std::vector<ShownRun> shown;             ///< what the answer rests on, sorted
  std::vector<Evidence> passed;            ///< the same runs
  std::vector<Evidence> failed;
  Basis basis;                             ///< of all runs that passed or failed
  std::size_t wanted_count = 0;            ///< of runs, by the policy
  std::size_t unrelated_count = 0;         ///< runs of scenarios that nobody asks for, and of other templates where none is missing
  std::optional<WallTime> exceptions_end;  ///< when the first of the exceptions that were needed ends
};

struct Question {
  const Template& subject;
  ExpectedRuns& expected;
  std::vector<std::string> results;
  WallTime now;                            ///< no run is newer than this
  WallTime judged_at;                      ///< ages and exceptions are as of then
  ForEach for_each;
  JudgedBefore& before;
  /// A signed verdict stays valid, although an upgrade or a recovery time that it lacks is required today.
  bool is_about_signed_verdict = false;
};

Decision decide(const Question& question);

/// The earlier of what the policy grants and the end of the first exception that was needed.
WallTime expiry_of(const Policy& policy, const Decision& decision, WallTime judged_at);

}  // namespace skidpad::gate
