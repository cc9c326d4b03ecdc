#include "harness/scenario/own/trial.hpp"

#include <re2/re2.h>

#include "harness/runtime/runtime.hpp"
#include "harness/scenario/own/own_deployment.hpp"

namespace skidpad::scenario {
namespace {

constexpr language::Field trial_fields[] = {
    {"disturb", language::Need::optional,
     "what is done to controllers; nothing when absent. If one of them never happens, the run is unknown"},
    {"patience", language::Need::optional,
     "how long a quiet cluster may differ from the undisturbed runs before the trial ends, and how long the same changes may repeat; 70s "
     "and 30s when absent. An undisturbed run is at rest after 0.4 times as long without a change, or 12s. When absent, `skidpad explore` "
     "raises it for a controller that pauses for up to a minute. Time in which a process of a local cluster computes or waits for a core "
     "does not count"},
    {"linger", language::Need::optional,
     "for how long nothing must change after the last step. `skidpad explore` uses it to notice work that a controller puts off"},
    {"ignore", language::Need::optional,
     "fields that are not compared with undisturbed runs, each as `RESOURCE[.GROUP] PATH`, with `*` for any text. The fields inside them "
     "are left out too, and the verdict lists each entry"},
    {"how", language::Need::required, "what happens"},
    {"process", language::Need::required, "the name of the controller"},
    {"step", language::Need::required,
     "the entry of `faults` during which it happens, counted from 1. A step lasts until the next begins, and step 0 is the time before the "
     "first"},
    {"call", language::Need::optional,
     "the call at which it happens, as `VERB RESOURCE[.GROUP][/SUBRESOURCE] [NAMESPACE/]NAME`; `*` matches any text in the namespace and "
     "name. Calls that fail anyway do not count. Without it, `old_view`, `unseen` and `late_view` begin with the step, as `down` always "
     "does; the others need it"},
    {"sets", language::Need::optional,
     "only writes that change this field, or a field inside it, count; such as `spec.replicas` or `status.conditions[Ready]`"},
    {"nth", language::Need::optional, "which of these calls in the step; the first when absent"},
    {"resource", language::Need::optional,
     "for `unseen` and `late_view`: the watched resource, as `RESOURCE[.GROUP]`. For `old_view`: the only one that is old; all when "
     "absent"},
    {"until", language::Need::optional, "for `old_view` and `unseen`: a later step; `step` when absent"},
    {"duration", language::Need::optional,
     "for `late_view`, `node_restarts` and `frozen`; when absent 3s, or for `frozen` the Lease's duration and 3s. For `fails`: how long "
     "the same call keeps failing; once when absent"},
};

constexpr char disturbed_call_pattern[] =
    "^(?:get|list|create|update|patch|delete|deletecollection) [a-z0-9][-.a-z0-9]*(?:/[-a-z0-9]+)?(?: [!-~][ -~]{0,499})?$";
constexpr char disturbed_field_pattern[] = "^[!-~][ -~]{0,999}$";
constexpr char ignored_field_pattern[] = "^[a-z0-9*][-.a-z0-9*]{0,316} [A-Za-z][!-~]{0,999}$";
constexpr char disturbed_resource_pattern[] = "^[a-z0-9][-.a-z0-9]{0,316}$";

template <const char* Pattern>
language::TextRule rule_of_disturbed(std::string_view expected) {
  static const RE2 compiled(Pattern);
  return {Pattern, [](std::string_view text) { return RE2::FullMatch(std::string(text), compiled); }, expected};
}

}  // namespace

std::span<const language::Word<DisturbanceKind>> words(DisturbanceKind) {
  static const auto all = [] {
    std::vector<language::Word<DisturbanceKind>> words;
    for (const DisturbanceKind kind : disturbance_kinds()) words.push_back({kind, kind->word, kind->about});
    return words;
  }();
  return all;
}

language::Field trial_field(std::string_view key) {
  const auto* const found = std::ranges::find(trial_fields, key, &language::Field::name);
  ASSERT(found != std::end(trial_fields));
  return *found;
}

language::TextRule disturbance_rule(std::string_view key) {
  if (key == "call") {
    return rule_of_disturbed<disturbed_call_pattern>(
        "get, list, create, update, patch, delete or deletecollection, a resource and a name, such as \"update statefulsets.apps "
        "default/db\"");
  }
  if (key == "sets") return rule_of_disturbed<disturbed_field_pattern>("the path of a field, such as spec.replicas");
  if (key == "resource") {
    return rule_of_disturbed<disturbed_resource_pattern>("a resource in the plural with its group, such as pods or statefulsets.apps");
  }
  if (key == "ignore") {
    return rule_of_disturbed<ignored_field_pattern>(
        "a resource and the path of a field, such as \"databases.example.com status.lastBackup\"");
  }
  return own_name_rule();
}

std::string in_words(const Disturbance& disturbance) {
  const Disturbance& it = disturbance;
  const std::string step = "step " + std::to_string(it.step);
  const std::string which = (it.sets ? " that sets " + *it.sets : "") + (it.nth > 1U ? " (number " + std::to_string(*it.nth) + ")" : "");
  return it.how->in_words(it, it.call ? "`" + *it.call + "`" + which + " in " + step : step);
}

}  // namespace skidpad::scenario
