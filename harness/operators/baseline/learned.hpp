/// @file learned.hpp
/// What a Baseline holds, as it is stored.
#pragma once

#include "harness/operators/baseline/name_patterns.hpp"

namespace skidpad::operators {

/// One field of all objects whose names match one pattern. It has several values if there are several objects, list items or lines of text.
struct LearnedField {
  std::vector<std::string> values;  ///< sorted; every run had them
  // The other values, which vary between runs. `least` and `most` say how many there were.
  std::int64_t least = 0, most = 0;
  std::vector<std::string> choices;  ///< the varying values, if they seem to be a complete set
  std::string begins, ends;  ///< without choices: their common prefix and suffix, with `#` for each number
  std::vector<std::string> phrases;  ///< also without choices; see phrases_of()
  std::string same_object, same_field;  ///< another field that had the same value in every run

  bool operator==(const LearnedField&) const = default;
  void fields(history::EventFields& f) {
    f.sparse("values", values), f.sparse("least", least), f.sparse("most", most), f.sparse("choices", choices), f.sparse("begins", begins),
        f.sparse("ends", ends);
    f.sparse("phrases", phrases), f.sparse("same_object", same_object), f.sparse("same_field", same_field);
  }
};

struct LearnedObjects {
  std::int64_t least = 0, most = 0;
  bool follows = false;  ///< as in Difference
  std::map<std::string, LearnedField> paths;
  std::map<std::string, std::vector<std::string>> combinations;  ///< a digest of each entry of PlainObjects::members, sorted
  std::map<std::string, std::string> orders;  ///< by path: a digest of the values in their order

  bool operator==(const LearnedObjects&) const = default;
  void fields(history::EventFields& f) {
    f.required("least", least), f.required("most", most), f.sparse("follows", follows), f.required("fields", paths),
        f.sparse("combinations", combinations), f.sparse("orders", orders);
  }
};

/// A date that lies before or after the run. See PlainDate.
struct LearnedDate {
  std::string object, field;
  std::int64_t at = 0, now = 0;
  bool varies = false;  ///< the runs disagree about the dates of this field

  bool operator==(const LearnedDate&) const = default;
  void fields(history::EventFields& f) {
    f.required("object", object), f.required("field", field), f.sparse("at", at), f.sparse("now", now), f.sparse("varies", varies);
  }
};

struct LearnedStep {
  std::int64_t step = 0;
  bool reached = false;  ///< two or more runs came to rest
  runtime::Duration longest_pause{};
  std::map<std::string, std::int64_t> objects;  ///< indexes into Learned::states
  /// By "created OBJECT" or "deleted OBJECT": how often, up to the end of this step.
  std::map<std::string, std::int64_t> turnover;
  std::vector<std::string> failing_probes;  ///< in any run
  std::vector<std::string> renewed;  ///< in every run; see renewed_values()
  std::vector<std::string> passing;  ///< objects that every run creates and removes again in this step
  std::int64_t lasted_seconds = 0;  ///< the greatest leeway_of_dates(); 0 if dates were not learned
  std::vector<LearnedDate> dates;

  void fields(history::EventFields& f) {
    f.required("step", step), f.required("reached", reached), f.milliseconds("longest_pause_ms", longest_pause),
        f.required("objects", objects), f.required("turnover", turnover);
    f.sparse("failing_probes", failing_probes), f.sparse("renewed", renewed), f.sparse("passing", passing),
        f.sparse("lasted_seconds", lasted_seconds), f.sparse("dates", dates);
  }
};

struct Learned {
  static constexpr std::int64_t current_format = 1;
  std::int64_t format = current_format, runs = 0;
  PatternsByResource names, paths;
  std::vector<LearnedObjects> states;  ///< most are the same in many steps
  std::vector<LearnedStep> steps;
  std::map<std::string, std::int64_t> periods_ms;  ///< the period of each turnover that is driven by a timer
  std::vector<std::string> symptoms;  ///< of the undisturbed runs themselves
  std::vector<std::string> undecided;
  std::vector<std::string> replaced;  ///< "secrets NAMESPACE/PATTERN KEY", in any run
  std::vector<std::string> ignored;  ///< see TrialSpec::ignore
  bool knows_values_and_probes = false;  ///< false in a baseline of release 0.1.0

  void fields(history::EventFields& f) {
    f.required("format", format), f.required("runs", runs), f.sparse("names", names), f.sparse("paths", paths),
        f.required("states", states), f.required("steps", steps);
    f.sparse("periods_ms", periods_ms), f.sparse("symptoms", symptoms), f.sparse("undecided", undecided);
    f.sparse("replaced", replaced), f.sparse("ignored", ignored), f.sparse("values_and_probes", knows_values_and_probes);
  }

  /// Null if the step is not known.
  const LearnedStep* step(std::int64_t number) const;
  /// The next known step; null if there is none.
  const LearnedStep* step_after(std::int64_t number) const;
  /// Null if no run had such an object at the end of the step.
  const LearnedObjects* objects(std::int64_t number, const std::string& object) const;
  /// "RESOURCE [NAMESPACE/]PATTERN"
  std::string object_pattern(const std::string& resource, const std::string& namespace_name, const std::string& name,
                             std::string_view generate_name = "") const;
};

/// Replaces each number and duration with `#`.
std::string without_numbers(std::string text);
/// Sorts the values, and the items within each. A cache lists objects in any order, and so do texts built from it, such as "a,b" and
/// "waiting for [a b]".
std::vector<std::string> with_items_sorted(std::vector<std::string> values);

}  // namespace skidpad::operators
