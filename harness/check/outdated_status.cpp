#include "harness/check/outdated_status.hpp"

#include <algorithm>
#include <set>

#include "harness/check/describe.hpp"
#include "harness/check/release_events.hpp"

namespace skidpad::check {
namespace {

using runtime::bool_at;
using runtime::text_at;

bool has_left_failure_behind(const Json& before, const Json& now) {
  const std::string desired = text_at(now, {"desired"});
  if (now.contains("going_to")) return text_at(now, {"going_to"}) == desired && !bool_at(now, {"back"}) && !bool_at(now, {"halted"});
  // A sick cluster refuses each wish in the same words.
  const bool is_free = text_at(now, {"conditions", "Upgradeable"}) == "True" && !bool_at(now, {"paused"}) && !bool_at(now, {"cancelled"});
  return is_free && !before.contains("going_to") && text_at(before, {"desired"}) != desired && text_at(before, {"failure"}) == text_at(now, {"failure"});
}

/// Kubelets get their turn in the second step alone.
bool has_left_trial_behind(const Json& now) {
  const Json& components = runtime::list_at(now, {"components"});
  const auto is_second_step = [](const Json& component) { return text_at(component, {"name"}) == "kubelet" && text_at(component, {"state"}) == "Running"; };
  return bool_at(now, {"back"}) || std::any_of(components.begin(), components.end(), is_second_step);
}

}  // namespace

std::vector<std::string> outdated_statements(const history::RunRecord& record) {
  std::vector<std::string> evidence;
  std::set<std::string> told;
  const Json* before = nullptr;
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind != cluster_version_event || !bool_at(event.fields, {"seen"})) continue;
    const auto blame = [&](const std::string& what) {
      if (told.insert(what).second) evidence.push_back("at " + describe(event.time) + ": the status still " + what);
    };
    const std::string failure = text_at(event.fields, {"failure"});
    if (before != nullptr && !failure.empty() && has_left_failure_behind(*before, event.fields)) blame("named a failure that was over: " + failure);
    if (!event.fields.contains("going_to") && failure.starts_with("A person has to decide")) blame("asked for a person, with no upgrade under way: " + failure);
    if (event.fields.contains("on_trial_ms") && has_left_trial_behind(event.fields)) blame("had " + text_at(event.fields, {"going_to"}) + " on trial");
    before = &event.fields;
  }
  return evidence;
}

}  // namespace skidpad::check
