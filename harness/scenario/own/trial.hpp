/// @file trial.hpp
/// The key `trial`: what is done to a controller at single calls, in a run that is compared with undisturbed ones.
#pragma once

#include "harness/language/rules.hpp"
#include "harness/language/values.hpp"

namespace skidpad::scenario {

struct Disturbance;

/// What scenarios and reports need to know of a kind of disturbance. harness/operators/disturbances has one file for each.
struct DisturbanceType {
  enum class Key {
    refused,
    optional,
    required
  };

  std::string_view word, about;
  std::string_view in_production;          ///< how it happens in production, which a maintainer asks first
  std::string_view cause = "interrupted";  ///< trials with the same cause may share a finding
  /// @param point  "`delete pods shop/db` in step 2", or only the step
  std::string (*in_words)(const Disturbance& it, const std::string& point);
  Key call = Key::required, resource = Key::refused, until = Key::refused, duration = Key::refused;
  bool needs_edit = false;  ///< its call is an update or a patch
  bool signals_processes = false, cuts_power = false, needs_own_cluster = false;
};

struct DisturbanceKind {
  const DisturbanceType* type = nullptr;
  const DisturbanceType* operator->() const { return type; }
  friend auto operator<=>(const DisturbanceKind&, const DisturbanceKind&) = default;
};
/// Defined in harness/operators/disturbances/kinds.cpp.
std::span<const DisturbanceKind> disturbance_kinds();

struct Disturbance {
  DisturbanceKind how = disturbance_kinds().front();
  std::string process;
  std::uint32_t step = 0;               ///< the Nth entry of `faults`; 0 is the time before the first
  std::optional<std::string> call;      ///< see calls::Pattern::of_object()
  std::optional<std::string> sets;      ///< one of ControllerCall::changed_fields
  std::optional<std::uint32_t> nth;     ///< 1 when absent
  std::optional<std::string> resource;  ///< unseen, late_view: "pods", "statefulsets.apps"
  std::optional<std::uint32_t> until;   ///< old_view, unseen: a step; `step` when absent
  std::optional<language::TimeSpan> duration;
  std::uint32_t last_step() const { return until.value_or(step); }
  /// ", for 3s"; "" without a duration.
  std::string lasting() const { return duration ? ", for " + to_text(*duration) : ""; }
  friend bool operator==(const Disturbance&, const Disturbance&) = default;
};

struct TrialSpec {
  std::vector<Disturbance> disturb;
  std::optional<language::TimeSpan> patience;
  std::optional<language::TimeSpan> linger;
  std::vector<std::string> ignore;  ///< "RESOURCE PATH", with `*` for any text
  friend bool operator==(const TrialSpec&, const TrialSpec&) = default;
};

std::span<const language::Word<DisturbanceKind>> words(DisturbanceKind);
/// Whether the disturbance changes what lists and watches show. Such a disturbance needs no call.
inline bool is_of_view(DisturbanceKind how) { return how->call != DisturbanceType::Key::required; }
/// "operator is killed after `delete statefulsets.apps default/db` in step 2"
std::string in_words(const Disturbance& disturbance);

/// The description of a key of `trial` or of a disturbance.
language::Field trial_field(std::string_view key);
/// The rule for `process`, `call`, `sets`, `resource` or `ignore`.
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
  visit.field(trial_field("linger"), it.linger, language::SpanRule{});
  visit.field(trial_field("ignore"), it.ignore, language::ListRule<language::TextRule>{disturbance_rule("ignore"), 0, 100, true});
}

}  // namespace skidpad::scenario
