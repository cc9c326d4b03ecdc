#include "harness/operators/running/activity.hpp"

#include <re2/re2.h>

namespace skidpad::operators {
namespace {

bool differ_only_in(const RE2& part, const Json& one, const Json& other) {
  std::string first = one.dump(), second = other.dump();
  return RE2::GlobalReplace(&first, part, "#") > 0 && RE2::GlobalReplace(&second, part, "#") > 0 && first == second;
}

bool is_new_time(const std::string& field, const Json& before, const Json& after) {
  static const RE2 time(R"(\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?| m=\+[\d.]+)");
  return !field.starts_with("/spec") && differ_only_in(time, before, after);
}

bool may_be_counter(const std::string& field, const Json& before, const Json& after) {
  static const RE2 number(R"([0-9a-f]*\d[0-9a-f.]*([mnµ]?s|[hm]\d[\dms.]*)?)");
  return !field.starts_with("/spec") && differ_only_in(number, before, after);
}

bool follows_other_fields(const std::string& key) {
  return key == "resourceVersion" || key == "managedFields" || key == "generation" || key == "observedGeneration";
}

void add_unequal_leaves(const Json::json_pointer& at, const Json& before, const Json& after,
                        std::map<std::string, std::pair<Json, Json>>& found) {
  if (before == after) return;
  if (before.is_object() && after.is_object()) {
    for (const auto& [key, value] : after.items()) {
      if (!follows_other_fields(key)) add_unequal_leaves(at / key, runtime::find(before, {key}), value, found);
    }
    for (const auto& [key, value] : before.items()) {
      if (!after.contains(key)) add_unequal_leaves(at / key, value, Json(), found);
    }
  } else if (before.is_array() && after.is_array() && before.size() == after.size()) {
    for (std::size_t index = 0; index < after.size(); ++index) add_unequal_leaves(at / index, before[index], after[index], found);
  } else {
    found.try_emplace(at.to_string(), before, after);
  }
}

}  // namespace

void Activity::begin_step(Duration now) {
  worked_at_ = progressed_at_ = now;
  repeats_.clear();
  values_.clear();
}

void Activity::count(Duration time, const std::string& object, const std::string& what) {
  constexpr int repeats_max = 3;
  worked_at_ = std::max(worked_at_, time);
  if (++repeats_[object + " " + what] <= repeats_max) progressed_at_ = worked_at_;
  last_object_ = object;
  last_change_ = what;
}

void Activity::note(Duration now, const std::string& object, const std::string& what) {
  values_.clear();
  count(now, object, what);
}

Activity::Fields Activity::changed_fields(const std::string& object, const Json& before, const Json& after) {
  Fields fields;
  add_unequal_leaves(Json::json_pointer(), before, after, fields);
  for (const char* const not_in_lists : {"/kind", "/apiVersion"}) fields.erase(not_in_lists);
  std::set<std::string> times;
  std::erase_if(fields, [&](const auto& field) {
    const auto& [from, to] = field.second;
    if (is_new_time(field.first, from, to)) times.insert(field.first);
    return times.contains(field.first) || (counters_[object].contains(field.first) && may_be_counter(field.first, from, to));
  });
  if (fields.empty()) times_[object].merge(times);
  return fields;
}

void Activity::weigh(Duration time, const std::string& object, const Fields& fields) {
  constexpr std::size_t values_of_counter = 4;
  if (fields.empty()) return;
  for (const auto& [field, values] : fields) {
    if (!may_be_counter(field, values.first, values.second) || !values_[object + field].insert(values.second.dump()).second) {
      return note(time, object, field);
    }
    if (values_[object + field].size() >= values_of_counter) counters_[object].insert(field);
  }
  count(time, object, fields.begin()->first);
}

void Activity::note_update(Duration now, const std::string& object, const client::ObjectPointer& before,
                           const client::ObjectPointer& after) {
  const Fields fields = changed_fields(object, *before, *after);
  if (fields.empty()) return;
  if (!std::ranges::all_of(fields, [](const auto& field) { return field.first.starts_with("/status"); })) return weigh(now, object, fields);
  Burst& burst = bursts_.try_emplace(object, Burst{.before = before, .first = now}).first->second;
  burst.after = after;
  burst.last = stirred_at_ = now;
}

void Activity::advance(Duration now) {
  std::multimap<Duration, std::string> over;
  for (const auto& [object, burst] : bursts_) {
    if (now - burst.last >= moment || now - burst.first >= 4 * moment) over.emplace(burst.last, object);
  }
  for (const auto& [time, object] : over) {
    const Burst burst = std::move(bursts_.extract(object).mapped());
    const Fields fields = changed_fields(object, *burst.before, *burst.after);
    if (fields.empty() && now - time < moment) note(time, object, "/status");  // it flaps without a pause
    weigh(time, object, fields);
  }
}

std::vector<std::string> Activity::ticking(const std::string& object) const {
  std::set<std::string> all;
  for (const auto* const fields : {&times_, &counters_}) {
    if (const auto found = fields->find(object); found != fields->end()) all.insert(found->second.begin(), found->second.end());
  }
  return {all.begin(), all.end()};
}

}  // namespace skidpad::operators
