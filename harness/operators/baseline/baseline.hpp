/// @file baseline.hpp
/// What the undisturbed runs of a scenario have in common, and how a trial differs from that.
/// Promise: a masked field must still be there. masked(), undecided() and ignored_fields.hpp list what is not compared.
#pragma once

#include <memory>
#include <set>
#include <span>

#include "harness/history/object_states.hpp"

namespace skidpad::operators {

struct Difference {
  std::string object;        ///< "RESOURCE[.GROUP] [NAMESPACE/]NAME", with `*` for generated parts
  std::string field;         ///< such as "spec.containers[db].image"; "" for the object as a whole
  std::string expected, is;  ///< for people: short, on one line
  bool is_extra = false;     ///< there are more such objects than in any undisturbed run
  bool follows = false;      ///< Kubernetes derives the object from its owner, so the cause is probably elsewhere
  bool is_history = false;   ///< see revision_history.hpp

  /// "statefulsets.apps default/db: spec.replicas is 2, undisturbed 3"
  std::string in_words() const;
};

/// Appended to the symptom of a condition that differs, but not in its status.
constexpr const char* details_suffix = " details";

struct Learned;  // learned.hpp

/// Cheap to copy.
class Baseline {
 public:
  explicit Baseline(std::shared_ptr<const Learned> learned) : learned_(std::move(learned)) {}

  /// The name with `*` for each generated part. @param resource  RESOURCE[.GROUP]  @param name  [NAMESPACE/]NAME
  std::string pattern_of(std::string_view resource, std::string_view name) const;
  /// Whether undisturbed runs came to rest after the step.
  bool knows(std::int64_t step) const;
  /// The greatest Rested::longest_pause of the step.
  runtime::Duration longest_pause(std::int64_t step) const;
  /// Those entries of Rested::failing_probes that succeeded in every undisturbed run at that step.
  std::map<std::string, std::string> unusual(std::int64_t step, std::map<std::string, std::string> failing_probes) const;
  /// Whether undisturbed runs gave that Secret key a random value in one of the steps, and never replaced it.
  bool keeps_random_value(const history::ValueReplaced& replaced) const;
  /// "OBJECT: FIELD" for each field whose value varies between undisturbed runs.
  std::vector<std::string> masked() const;
  /// The limitations that affect every trial, as sentences: steps that ended in different states, or never came to rest.
  std::vector<std::string> undecided() const;
  const Learned& learned() const { return *learned_; }

 private:
  std::shared_ptr<const Learned> learned_;
};

/// Learns from two or more runs, which need not have passed. Throws UsageError if fewer than two have recorded a state.
Baseline learn_baseline(std::span<const history::RunRecord> undisturbed);

/// JSON.
std::string encode(const Baseline& baseline);
/// Throws UsageError, which names `where`.
Baseline decode_baseline(std::string_view text, std::string_view where);

/// The steps of a trial whose end a controller did not see.
using HiddenSteps = std::set<std::int64_t>;

/// What happened in a trial before a step.
struct TrialPast {
  HiddenSteps hidden;
  const history::Rested* last_rest = nullptr;
  std::set<std::string> created{};             ///< objects created in the step, named as in Difference::object
  std::optional<runtime::Duration> elapsed{};  ///< since the run began. Dates are compared only if this is set.
};

template <class Event>
std::vector<const Event*> pointers_to(const std::vector<Event>& events) {
  std::vector<const Event*> pointers(events.size());
  std::ranges::transform(events, pointers.begin(), [](const Event& one) { return &one; });
  return pointers;
}

/// @param all  the trial's Rested events, in order. A hidden step has none.
TrialPast past_of(const history::Rested& rest, std::span<const history::Rested* const> all,
                  std::span<const history::ObjectLife* const> lives, const Baseline& baseline);

/// Empty if the state is one in which undisturbed runs ended that step, or if they recorded none.
std::vector<Difference> differences(const Baseline& baseline, std::int64_t step, const history::Snapshot& snapshot,
                                    const TrialPast& past = {});

/// The event that marks a run as a trial. It is recorded before the first step. Subject: "run".
struct TrialBegan : history::TypedEvent {
  static constexpr std::string_view kind = history::trial_began_kind;
  bool disturbed = false;
  std::string baseline;  ///< see encode(); "" if the run has none
  std::vector<std::string> ignored;  ///< see TrialSpec::ignore
  void fields(history::EventFields& f) { f.required("disturbed", disturbed), f.sparse("baseline", baseline), f.sparse("ignored", ignored); }

  /// Null if the run has none. Decoded once for all judges. Throws UsageError.
  const Baseline* decoded() const;
  mutable std::optional<Baseline> cache{};
};

}  // namespace skidpad::operators
