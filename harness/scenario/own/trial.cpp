#include "harness/scenario/own/trial.hpp"

#include <re2/re2.h>

#include "harness/runtime/runtime.hpp"
#include "harness/scenario/own/own_deployment.hpp"

namespace skidpad::scenario {
namespace {

constexpr language::Word<DisturbanceKind> disturbance_words[] = {
    {DisturbanceKind::killed, "killed", "the write takes effect, and the controller is killed before it gets the response. Its Lease is released, so that the trial need not wait for it to expire"},
    {DisturbanceKind::fails, "fails", "the write, get or list has no effect, and gets status 500"},
    {DisturbanceKind::conflict, "conflict", "skidpad adds and removes a field manager of the object just before the write, which then gets status 409. Only for writes that name a resource version"},
    {DisturbanceKind::unanswered, "unanswered", "the write takes effect, but gets status 504"},
    {DisturbanceKind::frozen, "frozen", "the write takes effect, and the controller is frozen until its Lease has expired"},
    {DisturbanceKind::old_view, "old_view",
     "when step `until` is at rest, the controller restarts, and its caches show the cluster as it was just before the call, as behind a lagging API server. They catch up when it has acted. Reads without a resource version stay current"},
    {DisturbanceKind::unseen, "unseen", "watches of `resource` stall until step `until` is quiet, and then expire, so that the controller sees only the last state of each object. It ends sooner if a deletion or a step waits for the controller"},
    {DisturbanceKind::late_view, "late_view", "watches of `resource` stall for `duration` from their next event, and then deliver every event"},
    {DisturbanceKind::node_restarts, "node_restarts", "the write takes effect, and the controller's node loses power for `duration`"},
    {DisturbanceKind::etcd_restarts, "etcd_restarts", "the write takes effect, and all etcd members are killed before the controller gets the response"},
};

constexpr language::Field trial_fields[] = {
    {"disturb", language::Need::optional, "what is done to controllers; nothing when absent. If one of them never happens, the run is unknown"},
    {"patience", language::Need::optional, "how long a quiet cluster may differ from the undisturbed runs before the trial ends, and how long the same changes may repeat; 70s and 30s when absent. An undisturbed run is at rest after 0.4 times as long without a change, or 12s, so set it for a controller that pauses for longer. Time in which a process of a local cluster computes or waits for a core does not count"},
    {"how", language::Need::required, "what happens"},
    {"process", language::Need::required, "the name of the controller"},
    {"step", language::Need::required, "the entry of `faults` during which it happens, counted from 1. A step lasts until the next begins, and step 0 is the time before the first"},
    {"call", language::Need::optional,
     "the call at which it happens, as `VERB RESOURCE[.GROUP][/SUBRESOURCE] [NAMESPACE/]NAME`; `*` matches any text in the namespace and name. Calls that fail anyway do not count. Without it, `old_view`, `unseen` and `late_view` begin with the step; the others need it"},
    {"sets", language::Need::optional, "only writes that change this field, or a field inside it, count; such as `spec.replicas` or `status.conditions[Ready]`"},
    {"nth", language::Need::optional, "which of these calls in the step; the first when absent"},
    {"resource", language::Need::optional, "for `unseen` and `late_view`: the watched resource, as `RESOURCE[.GROUP]`. For `old_view`: the only one that is old; all when absent"},
    {"until", language::Need::optional, "for `old_view` and `unseen`: a later step; `step` when absent"},
    {"duration", language::Need::optional, "for `late_view`, `node_restarts` and `frozen`; when absent 3s, or for `frozen` the Lease's duration and 3s. For `fails`: how long the same call keeps failing; once when absent"},
};

constexpr char disturbed_call_pattern[] = "^(?:get|list|create|update|patch|delete|deletecollection) [a-z0-9][-.a-z0-9]*(?:/[-a-z0-9]+)?(?: [!-~][ -~]{0,499})?$";
constexpr char disturbed_field_pattern[] = "^[!-~][ -~]{0,999}$";
constexpr char disturbed_resource_pattern[] = "^[a-z0-9][-.a-z0-9]{0,316}$";

template <const char* Pattern>
language::TextRule rule_of_disturbed(std::string_view expected) {
  static const RE2 compiled(Pattern);
  return {Pattern, [](std::string_view text) { return RE2::FullMatch(std::string(text), compiled); }, expected};
}

}  // namespace

std::span<const language::Word<DisturbanceKind>> words(DisturbanceKind) { return disturbance_words; }

language::Field trial_field(std::string_view key) {
  const auto* const found = std::ranges::find(trial_fields, key, &language::Field::name);
  ASSERT(found != std::end(trial_fields));
  return *found;
}

language::TextRule disturbance_rule(std::string_view key) {
  if (key == "call") return rule_of_disturbed<disturbed_call_pattern>("get, list, create, update, patch, delete or deletecollection, a resource and a name, such as \"update statefulsets.apps default/db\"");
  if (key == "sets") return rule_of_disturbed<disturbed_field_pattern>("the path of a field, such as spec.replicas");
  if (key == "resource") return rule_of_disturbed<disturbed_resource_pattern>("a resource in the plural with its group, such as pods or statefulsets.apps");
  return own_name_rule();
}

std::string in_words(const Disturbance& disturbance) {
  const Disturbance& it = disturbance;
  const std::string step = "step " + std::to_string(it.step), until = "step " + std::to_string(it.until.value_or(it.step));
  const std::string which = (it.sets ? " that sets " + *it.sets : "") + (it.nth > 1U ? " (number " + std::to_string(*it.nth) + ")" : "");
  const std::string point = it.call ? "`" + *it.call + "`" + which + " in " + step : step;
  const std::string lasting = it.duration ? ", for " + to_text(*it.duration) : "";
  switch (it.how) {
    case DisturbanceKind::killed: return it.process + " is killed after " + point;
    case DisturbanceKind::fails: return it.process + " gets an error for " + point + lasting;
    case DisturbanceKind::conflict: return it.process + " gets a conflict for " + point;
    case DisturbanceKind::unanswered: return it.process + " gets a timeout for " + point + ", which took effect";
    case DisturbanceKind::frozen: return it.process + " is frozen after " + point + lasting;
    case DisturbanceKind::old_view: return it.process + " restarts after " + until + " with a view" + (it.resource ? " of " + *it.resource : "") + " from before " + point;
    case DisturbanceKind::unseen: return it.process + " misses the changes of " + it.resource.value_or("") + " from " + point + " to the end of " + until;
    case DisturbanceKind::late_view: return it.process + " sees " + it.resource.value_or("") + " late from " + point + lasting;
    case DisturbanceKind::node_restarts: return "the node of " + it.process + " restarts after " + point;
    case DisturbanceKind::etcd_restarts: return "etcd restarts after " + it.process + " calls " + point;
  }
  return point;
}

}  // namespace skidpad::scenario
