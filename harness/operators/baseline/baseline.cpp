#include "harness/operators/baseline/baseline.hpp"

#include <re2/re2.h>

#include "harness/operators/baseline/plain_state.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/json_text.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::operators {

std::string without_numbers(std::string text) {
  static const RE2 number(R"((\d+(\.\d+)?([nµm]?s|[mh])?)+)");
  RE2::GlobalReplace(&text, number, "#");
  return text;
}

std::vector<std::string> with_items_sorted(std::vector<std::string> values) {
  static const RE2 item(R"(([^][,; "]+))");
  for (std::string& value : values) {
    if (value.find_first_of(",;[") == std::string::npos) continue;
    std::multiset<std::string> items;
    re2::StringPiece rest(value);
    for (std::string one; RE2::FindAndConsume(&rest, item, &one);) items.insert(one);
    value = runtime::joined(items);
  }
  std::ranges::sort(values);
  return values;
}

const LearnedStep* Learned::step(std::int64_t number) const {
  const auto found = std::ranges::find(steps, number, &LearnedStep::step);
  return found == steps.end() ? nullptr : &*found;
}

const LearnedStep* Learned::step_after(std::int64_t number) const {
  const auto found = std::ranges::find_if(steps, [number](const LearnedStep& one) { return one.step > number; });
  return found == steps.end() ? nullptr : &*found;
}

const LearnedObjects* Learned::objects(std::int64_t number, const std::string& object) const {
  const LearnedStep* const known = step(number);
  return known == nullptr || !known->objects.contains(object) ? nullptr : &states.at(std::size_t(known->objects.at(object)));
}

std::string Learned::object_pattern(const std::string& resource, const std::string& namespace_name, const std::string& name,
                                    std::string_view generate_name) const {
  return resource + " " +
         pattern_in(names, resource, without_chosen_parts(namespace_name + (namespace_name.empty() ? "" : "/") + name, generate_name));
}

std::string Baseline::pattern_of(std::string_view resource, std::string_view name) const {
  return pattern_in(learned_->names, std::string(resource), without_chosen_parts(std::string(name)));
}

bool Baseline::knows(std::int64_t step) const { return learned_->step(step) != nullptr && learned_->step(step)->reached; }

runtime::Duration Baseline::longest_pause(std::int64_t step) const {
  return knows(step) ? learned_->step(step)->longest_pause : runtime::Duration();
}

std::map<std::string, std::string> Baseline::unusual(std::int64_t step, std::map<std::string, std::string> failing_probes) const {
  if (!learned_->knows_values_and_probes || !knows(step)) return {};
  for (const std::string& probe : learned_->step(step)->failing_probes) failing_probes.erase(probe);
  return failing_probes;
}

bool Baseline::keeps_random_value(const history::ValueReplaced& replaced) const {
  const std::string object = learned_->object_pattern("secrets", replaced.namespace_name, replaced.name, replaced.generate_name);
  const std::string path = pattern_in(learned_->paths, "secrets", "data." + replaced.key);
  // A Secret that exists before the first step is the controller's own, such as its webhook certificate, which many controllers regenerate
  // at each start.
  if (!learned_->knows_values_and_probes || learned_->objects(0, object) != nullptr ||
      std::ranges::count(learned_->replaced, object + " " + replaced.key) > 0) {
    return false;
  }
  return std::ranges::any_of(learned_->steps, [&](const LearnedStep& step) {
    const LearnedObjects* const known = learned_->objects(step.step, object);
    return known != nullptr && known->least > 0 && known->paths.contains(path) && known->paths.at(path).most > 0 &&
           known->paths.at(path).choices.empty();
  });
}

std::vector<std::string> Baseline::masked() const {
  std::set<std::string> all;
  for (const LearnedStep& step : learned_->steps) {
    for (const auto& [object, index] : step.objects) {
      for (const auto& [path, field] : learned_->objects(step.step, object)->paths) {
        if (field.most > 0 && whole_of_part(object, path).empty() && !object.starts_with(newest_revisions_prefix)) {
          all.insert(object + ": " + path);
        }
      }
    }
    for (const LearnedDate& date : step.dates) {
      if (date.varies) all.insert(date.object + ": " + date.field);
    }
  }
  return {all.begin(), all.end()};
}

std::vector<std::string> Baseline::undecided() const { return learned_->undecided; }

TrialPast past_of(const history::Rested& rest, std::span<const history::Rested* const> all,
                  std::span<const history::ObjectLife* const> lives, const Baseline& baseline) {
  TrialPast past{.elapsed = rest.time};
  for (const LearnedStep& step : baseline.learned().steps) {
    if (step.step < rest.step) past.hidden.insert(step.step);
  }
  for (const history::Rested* const seen : all) {
    past.hidden.erase(seen->step);
    if (seen->step < rest.step) past.last_rest = seen;
  }
  for (const history::ObjectLife* const life : lives) {
    if (life->step == rest.step && life->change == history::ObjectLife::created) {
      past.created.insert(baseline.learned().object_pattern(life->resource, life->namespace_name, life->name, life->generate_name));
    }
  }
  return past;
}

std::string encode(const Baseline& baseline) { return runtime::json_text(history::EventFields::write(baseline.learned())); }

Baseline decode_baseline(std::string_view text, std::string_view where) try {
  const auto json = runtime::parse_json(text, 16);
  if (!json || !json.value().is_object()) throw history::BadEvent("it is not a JSON object");
  if (runtime::integer_at(json.value(), {"format"}) != Learned::current_format) {
    throw history::BadEvent("its format is not " + std::to_string(Learned::current_format));
  }
  Learned learned;
  history::EventFields::read(json.value(), learned);
  constexpr std::int64_t seconds_max = 100'000'000'000;  // beyond the year 3000
  std::set<std::int64_t> numbers;
  for (const LearnedStep& step : learned.steps) {
    const bool has_states = std::ranges::all_of(
        step.objects, [&learned](const auto& one) { return one.second >= 0 && one.second < std::ssize(learned.states); });
    const auto is_seconds = [](std::int64_t number) { return number > -seconds_max && number < seconds_max; };
    const bool has_dates = is_seconds(step.lasted_seconds) && std::ranges::all_of(step.dates, [&](const LearnedDate& one) {
      return is_seconds(one.at) && is_seconds(one.now);
    });
    if (!has_states || !has_dates || !numbers.insert(step.step).second) {
      throw history::BadEvent("step " + std::to_string(step.step) + " is damaged");
    }
  }
  return Baseline(std::make_shared<const Learned>(std::move(learned)));
} catch (const history::BadEvent& error) {
  throw UsageError(std::string(where) + ": " + error.what() + "; expected the undisturbed.json of an exploration");
}

const Baseline* TrialBegan::decoded() const {
  if (!cache && !baseline.empty()) cache = decode_baseline(baseline, kind);
  return cache ? &*cache : nullptr;
}

}  // namespace skidpad::operators
