/// @file verdict.hpp
/// What a check says, and how verdicts combine: fail over unknown over pass; not_applicable changes nothing.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace skidpad::check {

enum class Verdict { pass, fail, unknown, not_applicable };

std::string_view name(Verdict verdict);
/// "pass" and so on; false on anything else.
bool parse_verdict(std::string_view text, Verdict& verdict);

/// The verdict of both together. Two that are not applicable stay so; otherwise the applicable one decides.
Verdict combine(Verdict one, Verdict other);

/// The process exit code of a run with this verdict: 0, 1, 2, 3.
int exit_code(Verdict verdict);

/// What one check found.
struct ConductResult {
  Verdict verdict = Verdict::pass;
  std::string reason;                  ///< why this verdict, with the figures
  std::vector<std::string> evidence;
  bool by_absence = false;             ///< a fail that rests on something not having happened before the record ends
};
/// Marks a fail that a longer record might have turned into a pass: where the record is not whole it becomes unknown.
ConductResult by_absence(ConductResult result);
/// A fail for the first evidence; unknown if there is none and the record ends before the run did.
ConductResult concluded(std::vector<std::string> evidence, bool ended, std::string pass);

struct GuaranteeType;  // guarantee_type.hpp

/// One named guarantee, judged.
struct Guarantee {
  std::string name;                    ///< stable, snake_case: no_acknowledged_write_lost
  std::string claim;                   ///< one sentence for people: what holds when this passes
  Verdict verdict = Verdict::unknown;
  std::string reason;
  bool by_absence = false;
  std::vector<std::string> evidence;   ///< lines of the record it rests on, for people; bounded
};

}  // namespace skidpad::check
