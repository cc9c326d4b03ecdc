#include "harness/operators/baseline/renewals.hpp"

namespace skidpad::operators {
namespace {

/// Stands for the UIDs of several objects with generated names, all of which must be replaced.
constexpr std::string_view each_uid_path = "metadata.uid(each)";

/// None unless both states have the values.
std::optional<bool> is_renewed(const PlainState& before, const PlainState& after, const std::string& object, const std::string& field) {
  const std::string path = field == each_uid_path ? std::string(uid_path) : field;
  const auto &former = values_in(before, object, path, &PlainObjects::exact),
             &current = values_in(after, object, path, &PlainObjects::exact);
  if (former.empty() || current.empty()) return std::nullopt;
  if (field != each_uid_path) return former != current;
  return std::ranges::none_of(former, [&current](const std::string& uid) { return current.contains(uid); });
}

/// Splits an entry of renewed_values(). Both parts can contain spaces. The object is "" if the state lacks it.
std::pair<std::string, std::string> object_and_field(const std::string& entry, const PlainState& state) {
  for (std::size_t space = entry.rfind(' '); space != std::string::npos && space > 0; space = entry.rfind(' ', space - 1)) {
    if (state.contains(entry.substr(0, space))) return {entry.substr(0, space), entry.substr(space + 1)};
  }
  return {};
}

/// Whether all runs change the field to the same plain values.
bool shows_anyway(const PlainState& before, const std::vector<PlainState>& after, const std::string& object, const std::string& path) {
  const std::vector<std::string>& values = values_in(after.front(), object, path);
  const auto has_them = [&](const PlainState& state) { return values_in(state, object, path) == values; };
  return !values.empty() && !has_them(before) && std::ranges::all_of(after, has_them);
}

}  // namespace

std::vector<std::string> renewed_values(const std::vector<PlainState>& before, const std::vector<PlainState>& after) {
  std::vector<std::string> renewed;
  const auto add = [&](const std::string& object, const std::string& field) {
    for (std::size_t run = 0; run < after.size(); ++run) {
      if (!is_renewed(before[run], after[run], object, field).value_or(false)) return false;
    }
    renewed.push_back(object + " " + field);
    return true;
  };
  for (const auto& [object, like] : after.front()) {
    if (!before.front().contains(object)) continue;
    const auto& former = before.front().at(object).exact;
    for (const auto& [path, values] : like.exact) {
      if (!former.contains(path) || former.at(path).size() != values.size() || shows_anyway(before.front(), after, object, path)) continue;
      if (path != uid_path || values.size() == 1 || !add(object, std::string(each_uid_path))) add(object, path);
    }
  }
  return renewed;
}

void add_lost_renewals(std::vector<Difference>& found, const Learned& learned, std::int64_t step, const PlainState& state,
                       const TrialPast& past) {
  const LearnedStep* const known = learned.step(step);
  // After a hidden step, the controller may have seen no change at all.
  if (past.last_rest == nullptr || learned.step_after(past.last_rest->step) != known) return;
  for (const std::string& object : known->passing) {
    if (!past.created.contains(object) && !learned.periods_ms.contains("created " + object)) {
      found.push_back({.object = object, .expected = "created and removed again", .is = "never created"});
    }
  }
  if (known->renewed.empty()) return;
  const PlainState before = plain_state(past.last_rest->objects, learned);
  std::set<std::pair<std::string, std::string>> told;
  for (const Difference& one : found) told.emplace(one.object, one.field);
  for (const std::string& entry : known->renewed) {
    const auto [object, field] = object_and_field(entry, state);
    if (is_renewed(before, state, object, field).value_or(true) || told.contains({object, field}) || told.contains({object, ""})) continue;
    const bool is_uid = field.starts_with(uid_path);
    found.push_back({.object = object,
                     .field = field,
                     .expected = is_uid ? "that of a replacement" : "renewed",
                     .is = "as before the step",
                     .follows = state.at(object).follows});
  }
}

}  // namespace skidpad::operators
