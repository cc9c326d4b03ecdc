/// @file decision.hpp
/// Derives the gate's answer, with all its reasons, from recorded runs and a policy.
/// Promise: the answer depends only on the template, policy, scenarios and recorded files, so anybody who has them gets the same answer.
/// One failed run outweighs any number of passed runs; a refused run neither helps nor harms.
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
    excused,  ///< failed, but an exception excuses it
    missing,  ///< no run shows it yet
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
  std::vector<ShownRun> shown;             ///< the runs that the answer rests on, sorted
  std::vector<Evidence> passed;            ///< the same runs
  std::vector<Evidence> failed;
  Basis basis;                             ///< of all runs that passed or failed
  std::size_t wanted_count = 0;            ///< how many runs the policy asks for
  /// Runs of scenarios that the policy does not ask for, and runs of other templates if no run is missing.
  std::size_t unrelated_count = 0;
  std::optional<WallTime> exceptions_end;  ///< when the first of the exceptions that were needed ends
};

struct Question {
  const Template& subject;
  ExpectedRuns& expected;
  std::vector<std::string> results;
  WallTime now;                            ///< no run may be newer than this
  WallTime judged_at;                      ///< run ages and exceptions are evaluated at this time
  ForEach for_each;
  JudgedBefore& before;
  /// A signed verdict stays valid, although an upgrade or a recovery time that it lacks is required today.
  bool is_about_signed_verdict = false;
};

Decision decide(const Question& question);

/// The end of the validity that the policy grants, or the end of the first exception that was needed, whichever is earlier.
WallTime expiry_of(const Policy& policy, const Decision& decision, WallTime judged_at);

}  // namespace skidpad::gate
