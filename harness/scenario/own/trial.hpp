/// @file trial.hpp
/// The key `trial`: what is done to a controller at single calls, in a run that is compared with undisturbed ones.
#pragma once

#include "harness/language/rules.hpp"
#include "harness/language/values.hpp"

namespace skidpad::scenario {

enum class DisturbanceKind {
  killed,
  fails,
  conflict,
  unanswered,
  frozen,
  old_view,
  unseen,
  late_view,
  node_restarts,
  etcd_restarts
};

struct Disturbance {
  DisturbanceKind how = DisturbanceKind::killed;
  std::string process;
  std::uint32_t step = 0;               ///< the Nth entry of `faults`; 0 is the time before the first
  std::optional<std::string> call;      ///< see call_pattern.hpp
  std::optional<std::string> sets;      ///< one of ControllerCall::changed_fields
  std::optional<std::uint32_t> nth;     ///< 1 when absent
  std::optional<std::string> resource;  ///< unseen, late_view: "pods", "statefulsets.apps"
  std::optional<std::uint32_t> until;   ///< old_view, unseen: a step; `step` when absent
  std::optional<language::TimeSpan> duration;
  friend bool operator==(const Disturbance&, const Disturbance&) = default;
};

struct TrialSpec {
  std::vector<Disturbance> disturb;
  std::optional<language::TimeSpan> patience;
  friend bool operator==(const TrialSpec&, const TrialSpec&) = default;
};

std::span<const language::Word<DisturbanceKind>> words(DisturbanceKind);
/// It changes what lists and watches show, and needs no call.
inline bool is_of_view(DisturbanceKind how) { return how == DisturbanceKind::old_view || how == DisturbanceKind::unseen || how == DisturbanceKind::late_view; }
/// "operator is killed after `delete statefulsets.apps default/db` in step 2"
std::string in_words(const Disturbance& disturbance);

/// The description of a key of `trial` or of a disturbance.
language::Field trial_field(std::string_view key);
/// Of `process`, `call`, `sets` or `resource`.
language::TextRule disturbance_rule(std::string_view key);

template <class Visitor>
void describe(Visitor& visit, Disturbance& it) {
  visit.field(trial_field("how"), it.how, language::Plain{});
  visit.field(trial_field("process"), it.process, disturbance_rule("process"));
  visit.field(trial_field("step"), it.step, language::CountRule{0, 100});
  visit.field(trial_field("call"), it.call, disturbance_rule("call"));
  visit.field(trial_field("sets"), it.sets, disturbance_rule("sets"));
  visit.field(trial_field("nth"), it.nth, language::CountRule{1, 1'000'000});
  visit.field(trial_field("resource"), it.resource, disturbance_rule("resource"));
  visit.field(trial_field("until"), it.until, language::CountRule{0, 100});
  visit.field(trial_field("duration"), it.duration, language::SpanRule{});
}

template <class Visitor>
void describe(Visitor& visit, TrialSpec& it) {
  visit.field(trial_field("disturb"), it.disturb, language::ListRule<language::Plain>{{}, 0, 100, false});
  visit.field(trial_field("patience"), it.patience, language::SpanRule{});
}

}  // namespace skidpad::scenario
