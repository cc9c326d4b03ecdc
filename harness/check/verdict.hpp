/// @file verdict.hpp
/// What judging a guarantee comes to, and how verdicts combine: fail over unknown over pass; not_applicable changes nothing.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/check/interval.hpp"

namespace skidpad::check {

enum class Verdict { pass, fail, unknown, not_applicable };

std::string_view name(Verdict verdict);
/// "pass" and so on; false on anything else.
bool parse_verdict(std::string_view text, Verdict& verdict);

/// The verdict of both together. Two that are not applicable stay so; otherwise the applicable one decides.
Verdict combine(Verdict one, Verdict other);

/// The process exit code of a run with this verdict: 0, 1, 2, 3.
int exit_code(Verdict verdict);

/// Who broke which rule of a guarantee.
struct Charge {
  std::string_view rule;  ///< a literal in snake_case, by which a waiver names it
  std::string subject;    ///< a node, pod, member, client ...
  std::string node = "";  ///< where the subject is, unless it is a node itself
  /// What is wrong, in words that are the same in every run; "" if the rule and the subject say that.
  std::string symptom = "";
  std::string about = "";  ///< if the subject is a check: the ID of the workload or object that broke it
};

/// What it takes for a waiver to excuse a violation.
enum class Measure {
  moment,   ///< the waiver holds at some time of the interval
  onset,    ///< it holds when the interval begins
  longest,  ///< no stretch without a waiver is longer than allowed
  total,    ///< all stretches without a waiver together are not longer than allowed
};

struct Violation {
  Charge charge;
  Measure measure = Measure::moment;
  std::vector<Interval> times;  ///< in order; several only with Measure::total
  Duration allowed{};
  std::string evidence;
  bool by_absence = false;  ///< a longer record might have shown what is missing

  Interval time() const { return {times.front().begin, times.back().end}; }
};

/// A violation that does not count, and why.
struct Waived {
  Violation violation;
  std::vector<std::string_view> waivers;
  std::vector<std::string> causes;  ///< IDs of faults, or what the harness saw
};

struct GuaranteeType;  // guarantee_type.hpp

/// One named guarantee, judged.
struct Guarantee {
  std::string name;                    ///< stable, snake_case: no_acknowledged_write_lost
  std::string claim;                   ///< one sentence for people: what holds when this passes
  Verdict verdict = Verdict::unknown;
  std::string reason;
  std::vector<std::string> evidence;   ///< lines of the record it rests on, for people; bounded
  std::vector<Violation> violations;   ///< that no waiver excuses
  std::vector<Waived> waived;
  /// The share of the run, from its first steady state on, for which there is evidence and in which no waiver for the whole cluster was in force. None for a
  /// guarantee about the run as a whole or about its end, and where nothing was judged.
  std::optional<double> judged_share;
};

}  // namespace skidpad::check
