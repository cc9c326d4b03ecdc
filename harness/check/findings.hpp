/// @file findings.hpp
/// What a judge returns: every violation that it saw, and its conclusion in case all of them are waived.
#pragma once

#include <map>
#include <optional>

#include "harness/check/verdict.hpp"

namespace skidpad::check {

class Findings {
 public:
  // These functions add a violation. The evidence says what was wrong; the time is put in front of it.

  void at(Charge charge, Duration time, const std::string& evidence);
  /// The violation happened at some time in the interval, or any time in it may have led to the violation.
  void within(Charge charge, Interval time, const std::string& evidence);
  /// Like within(), but does not put the time in front of the evidence.
  void stated(Charge charge, Interval time, std::string evidence);
  /// For a condition that must not begin without a cause, however long it then lasts.
  void began(Charge charge, Interval time, const std::string& evidence);
  /// No violation unless the interval is longer than allowed.
  void lasted(Charge charge, Interval time, Duration allowed, const std::string& evidence);
  /// No violation unless the parts together are longer than allowed.
  void added_up(Charge charge, std::vector<Interval> parts, Duration allowed, std::string evidence);
  /// Something had not happened by the end of the interval. Where the record is cut off, it may have happened unrecorded.
  void missed(Charge charge, Interval time, std::string evidence);

  // The conclusion, which counts only if no violation is left.

  Findings held(std::string reason) { return conclude(Verdict::pass, std::move(reason)); }
  /// Unknown if the record ends before the run did.
  Findings held_if(bool has_ended, std::string reason) {
    return has_ended ? held(std::move(reason)) : cannot_tell("the record ends before the run did");
  }
  Findings cannot_tell(std::string reason) { return conclude(Verdict::unknown, std::move(reason)); }
  /// The run had nothing that the guarantee is about. Unknown if the scenario asks for it.
  Findings nothing_to_judge(std::string reason) { return conclude(Verdict::not_applicable, std::move(reason)); }
  /// Like nothing_to_judge(), and the report omits the guarantee.
  Findings left_out() { return conclude(Verdict::not_applicable, ""); }

  std::vector<Violation> violations;
  Verdict verdict = Verdict::unknown;
  std::string reason;
  std::vector<std::string> notes;             ///< further evidence, whatever the verdict
  std::optional<std::vector<Interval>> seen;  ///< the times for which there is evidence; none: the whole run

 private:
  Findings conclude(Verdict conclusion, std::string why);
};

/// Tracks conditions that must not last, one for each subject, and reports those that lasted too long.
class LastingConditions {
 public:
  LastingConditions(Findings& findings, std::string_view rule, Duration allowed) : findings_(findings), rule_(rule), allowed_(allowed) {}

  /// Sets what is wrong with the subject from now on; "" if nothing is. A different text begins a new period.
  void set(const std::string& subject, Duration now, std::string wrong, std::string node = "");
  /// Like set(), but a different text continues the current period.
  void keep(const std::string& subject, Duration now, std::string wrong, std::string node = "");
  void end(Duration now);

 private:
  struct Open {
    Duration since{};
    std::string wrong, node;
  };
  Findings& findings_;
  std::string_view rule_;
  Duration allowed_;
  std::map<std::string, Open> open_;
};

}  // namespace skidpad::check
