#include "harness/operators/baseline/renewals.hpp"

namespace skidpad::operators {
namespace {

/// Stands for the UIDs of several objects with generated names, of which none may stay.
constexpr std::string_view each_uid_path = "metadata.uid(each)";

/// None unless both states have the values.
std::optional<bool> is_renewed(const PlainState& before, const PlainState& after, const std::string& object, const std::string& field) {
  const std::string path = field == each_uid_path ? std::string(uid_path) : field;
  const auto has_it = [&](const PlainState& state) { return state.contains(object) && state.at(object).exact.contains(path); };
  if (!has_it(before) || !has_it(after)) return std::nullopt;
  const auto &former = before.at(object).exact.at(path), &current = after.at(object).exact.at(path);
  if (field != each_uid_path) return former != current;
  return std::ranges::none_of(former, [&current](const std::string& uid) { return current.contains(uid); });
}

const std::vector<std::string>* plain_values(const PlainState& state, const std::string& object, const std::string& path) {
  return state.contains(object) && state.at(object).paths.contains(path) ? &state.at(object).paths.at(path) : nullptr;
}

/// Whether all runs change it to the same plain values.
bool shows_anyway(const PlainState& before, const std::vector<PlainState>& after, const std::string& object, const std::string& path) {
  const auto* const values = plain_values(after.front(), object, path);
  const auto has_them = [&](const PlainState& state) { return plain_values(state, object, path) != nullptr && *plain_values(state, object, path) == *values; };
  return values != nullptr && !has_them(before) && std::ranges::all_of(after, has_them);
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
      if (!former.contains(path) || former.at(path).size() != values.size() || path.find(' ') != std::string::npos || shows_anyway(before.front(), after, object, path)) continue;
      if (path != uid_path || values.size() == 1 || !add(object, std::string(each_uid_path))) add(object, path);
    }
  }
  return renewed;
}

void add_lost_renewals(std::vector<Difference>& found, const Learned& learned, std::int64_t step, const PlainState& state, const TrialPast& past) {
  const LearnedStep* const known = learned.step(step);
  // After a hidden step, the controller may have seen no change at all.
  if (past.last_rest == nullptr || learned.step_after(past.last_rest->step) != known) return;
  for (const std::string& object : known->passing) {
    if (!past.created.contains(object) && !learned.periods_ms.contains("created " + object)) found.push_back({.object = object, .expected = "created and removed again", .is = "never created"});
  }
  if (known->renewed.empty()) return;
  const PlainState before = plain_state(past.last_rest->objects, learned);
  std::set<std::pair<std::string, std::string>> told;
  for (const Difference& one : found) told.emplace(one.object, one.field);
  for (const std::string& entry : known->renewed) {
    const std::string object = entry.substr(0, entry.rfind(' ')), field = entry.substr(entry.rfind(' ') + 1);
    if (is_renewed(before, state, object, field).value_or(true) || told.contains({object, field}) || told.contains({object, ""})) continue;
    const bool is_uid = field.starts_with(uid_path);
    found.push_back({.object = object, .field = field, .expected = is_uid ? "that of a replacement" : "renewed", .is = "as before the step", .follows = state.at(object).follows});
  }
}

}  // namespace skidpad::operators
