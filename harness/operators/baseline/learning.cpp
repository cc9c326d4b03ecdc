// Learns a baseline: first the patterns of names, then those of paths, then the values of each step.
#include <list>

#include "harness/check/describe.hpp"
#include "harness/history/controller_calls.hpp"
#include "harness/operators/baseline/baseline.hpp"
#include "harness/operators/baseline/combinations.hpp"
#include "harness/operators/baseline/dates.hpp"
#include "harness/operators/baseline/orders.hpp"
#include "harness/operators/baseline/phrases.hpp"
#include "harness/operators/baseline/plain_state.hpp"
#include "harness/operators/baseline/renewals.hpp"
#include "harness/operators/baseline/symptoms.hpp"
#include "harness/operators/baseline/turnover.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::operators {
namespace {

using history::Rested;
using FieldValues = std::vector<std::string>;

struct UndisturbedRun {
  explicit UndisturbedRun(const history::RunRecord& record) : seen(record, history::fault_intervals(record.events)) {
    for (const Rested* const rest : seen.all<Rested>()) {
      if (rest->gaps.empty()) rests[rest->step] = rest;
    }
  }
  check::Observed seen;
  std::map<std::int64_t, const Rested*> rests;
  std::map<std::string, Lifetimes> turnover;
};

/// @param names_of  gives the "RESOURCE NAME"s of a run
PatternsByResource learn_by_resource(const std::list<UndisturbedRun>& runs, const Learned& learned,
                                     std::set<std::string> (*names_of)(const UndisturbedRun&, const Learned&)) {
  std::map<std::string, std::vector<std::set<std::string>>> names;
  std::size_t index = 0;
  for (const UndisturbedRun& run : runs) {
    for (const std::string& name : names_of(run, learned)) {
      names.try_emplace(name.substr(0, name.find(' ')), runs.size()).first->second[index].insert(name.substr(name.find(' ') + 1));
    }
    ++index;
  }
  PatternsByResource all;
  for (const auto& [resource, of_runs] : names) {
    if (NamePatterns found = learn_patterns(of_runs); !found.patterns.empty()) all[resource] = std::move(found);
  }
  return all;
}

std::set<std::string> object_names_of(const UndisturbedRun& run, const Learned& learned) {
  std::set<std::string> names;
  for (const auto* const life : run.seen.all<history::ObjectLife>()) {
    names.insert(learned.object_pattern(life->resource, life->namespace_name, life->name, life->generate_name));
  }
  for (const auto& [step, rest] : run.rests) {
    for (const history::ObjectState& state : rest->objects) {
      names.insert(learned.object_pattern(state.resource, state.namespace_name, state.name,
                                          runtime::text_at(state.object(), {"metadata", "generateName"})));
    }
  }
  return names;
}

std::set<std::string> field_paths_of(const UndisturbedRun& run, const Learned& learned) {
  std::set<std::string> paths;
  for (const auto& [step, rest] : run.rests) {
    for (const auto& [object, like] : plain_state(rest->objects, learned)) {
      for (const auto& [path, values] : like.paths) paths.insert(object.substr(0, object.find(' ') + 1) + path);
    }
  }
  return paths;
}

/// Learns the prefix and suffix that all values share, in whole words.
void learn_outline(const FieldValues& values, LearnedField& field) {
  std::string begins = without_numbers(values.front()), ends = begins;
  for (const std::string& value : values) {
    const std::string text = without_numbers(value);
    begins.erase(std::ranges::mismatch(begins, text).in1, begins.end());
    ends.erase(ends.begin(), std::mismatch(ends.rbegin(), ends.rend(), text.rbegin(), text.rend()).first.base());
  }
  field.begins = begins.substr(0, begins.find_last_of(" =") + 1);
  field.ends = ends.substr(std::min(ends.find(' '), ends.size()));
}

/// If the field keeps changing (`ticks`), phrases with numbers are dropped: they may agree by chance.
void learn_phrases(const std::vector<FieldValues>& runs, bool ticks, LearnedField& field) {
  const auto phrases_in = [&field](const FieldValues& values) {
    FieldValues varying;
    std::ranges::set_difference(values, field.values, std::back_inserter(varying));
    return phrases_of(varying);
  };
  field.phrases = phrases_in(runs.front());
  for (const FieldValues& values : runs) {
    std::ranges::set_intersection(std::exchange(field.phrases, {}), phrases_in(values), std::back_inserter(field.phrases));
  }
  if (ticks) std::erase_if(field.phrases, [](const std::string& phrase) { return phrase != without_numbers(phrase); });
}

LearnedField learn_field(const std::vector<FieldValues>& runs, bool ticks) {
  const auto is_like_first = [&runs](const FieldValues& values) {
    return values == runs.front() || with_items_sorted(values) == with_items_sorted(runs.front());
  };
  if (!ticks && std::ranges::all_of(runs, is_like_first)) return {.values = runs.front()};
  LearnedField field{.values = ticks ? FieldValues() : runs.front(), .least = INT64_MAX};
  for (const FieldValues& values : runs) {
    std::ranges::set_intersection(std::exchange(field.values, {}), values, std::back_inserter(field.values));
  }
  FieldValues varying;
  std::map<std::string, int> runs_with;
  for (const FieldValues& values : runs) {
    const std::int64_t count = std::ssize(values) - std::ssize(field.values);
    field.least = std::min(field.least, count), field.most = std::max(field.most, count);
    std::ranges::set_difference(values, field.values, std::back_inserter(varying));
    for (const std::string& value : std::set(varying.end() - count, varying.end())) ++runs_with[value];
  }
  if (varying.empty()) return field;
  // Words that recur across runs are outcomes of a race, not random values. So "Failed" is not accepted where runs had "Ready" and
  // "Starting".
  const bool are_words = std::ranges::all_of(varying, [](const std::string& value) { return without_numbers(value) == value; });
  if (!ticks && are_words && std::ranges::any_of(runs_with, [](const auto& one) { return one.second > 1; })) {
    for (const auto& [value, count] : runs_with) field.choices.push_back(value);
  } else if (runs_with.contains("")) {
    field.least = 0;
  } else if (!ticks && runs_with.size() > 1) {
    learn_outline(varying, field);
  }
  if (field.choices.empty() && runs.size() > 1) learn_phrases(runs, ticks, field);
  return field;
}

/// Maps random values, one from each run, to the first field that had them: its object and path.
using RandomValues = std::map<std::vector<FieldValues>, std::pair<std::string, std::string>>;

LearnedObjects learn_objects(const std::string& object, std::vector<PlainState>& states, std::span<const std::string> ignored,
                             RandomValues& random) {
  LearnedObjects learned{.least = INT64_MAX};
  std::vector<PlainObjects*> present;
  for (PlainState& state : states) {
    PlainObjects& like = state[object];
    // A controller that skips a size never creates the claims for it. If a controller deletes them, the turnover shows that.
    learned.least = std::min(learned.least, like.is_spare ? 0 : like.count), learned.most = std::max(learned.most, like.count);
    learned.follows = learned.follows || like.follows;
    if (like.count > 0) present.push_back(&like);
    for (const auto& [path, values] : like.paths) learned.paths[path];
  }
  for (auto& [path, field] : learned.paths) {
    std::vector<FieldValues> values;
    bool ticks = present.size() < 2;  // one run does not show what varies
    for (PlainObjects* const like : present) values.push_back(like->paths[path]), ticks = ticks || like->ticking.contains(path);
    field = learn_field(values, ticks);
    const bool is_random = !ticks && field.most > 0 && std::set(values.begin(), values.end()).size() == states.size() &&
                           std::ranges::all_of(values, [](const FieldValues& one) { return one.size() == 1 && one.front().size() >= 8; });
    if (!is_random) continue;
    if (const auto [first, is_new] = random.try_emplace(values, object, path); !is_new) {
      std::tie(field.same_object, field.same_field) = first->second;
    }
  }
  learn_combinations(present, learned);
  learn_orders(object, present, ignored, learned);
  return learned;
}

void learn_states(std::vector<PlainState> states, LearnedStep& step, Learned& learned) {
  for (const PlainState& state : states) {
    for (const auto& [object, like] : state) step.objects[object];
  }
  RandomValues random;
  std::vector<std::string> uncertain;
  for (auto& [object, index] : step.objects) {
    LearnedObjects objects = learn_objects(object, states, learned.ignored, random);
    if (objects.least != objects.most && !states.front()[object].is_spare) uncertain.push_back(object);
    const LearnedObjects* const before = learned.steps.empty() ? nullptr : learned.objects(learned.steps.back().step, object);
    index = before != nullptr && *before == objects ? before - learned.states.data() : std::ssize(learned.states);
    if (index == std::ssize(learned.states)) learned.states.push_back(std::move(objects));
  }
  if (!uncertain.empty()) {
    learned.undecided.push_back("after step " + std::to_string(step.step) + ", undisturbed runs differ in the number of " +
                                check::listed(uncertain));
  }
}

/// Keeps `ticking` only for objects that were still changing at rest. A number that rose only for a while, such as the count of ready pods,
/// is compared.
history::Snapshot with_lasting_ticks(const Rested& rest, const check::Observed& run) {
  std::set<std::string> changing;
  for (const auto* const call : run.all<history::ControllerCall>()) {
    if (call->is_change() && check::Interval{rest.time - rest.quiet * 3 / 4, rest.time}.contains(call->time)) {
      changing.insert(call->resource + " " + call->name);
    }
  }
  history::Snapshot objects = rest.objects;
  for (history::ObjectState& state : objects) {
    if (!changing.contains(state.resource.substr(0, state.resource.find('.')) + " " + state.name)) state.ticking.clear();
  }
  return objects;
}

void learn_renewals(const std::vector<const UndisturbedRun*>& runs, const std::vector<PlainState>& states, LearnedStep& step,
                    const Learned& learned) {
  if (learned.steps.empty() || !step.reached) return;
  const LearnedStep& last = learned.steps.back();
  std::vector<PlainState> before;
  for (const UndisturbedRun* const run : runs) {
    if (!run->rests.contains(last.step)) return;
    before.push_back(plain_state(run->rests.at(last.step)->objects, learned));
  }
  step.renewed = renewed_values(before, states);
  for (const auto& entry : runs.front()->turnover) {
    const std::string &turn = entry.first, object = turn.substr(turn.find(' ') + 1);
    const auto creates_it = [&](const UndisturbedRun* run) {
      return run->turnover.contains(turn) && run->turnover.at(turn).until(step.step) > run->turnover.at(turn).until(last.step);
    };
    const auto keeps_it = [&object](const PlainState& state) { return state.contains(object); };
    if (!turn.starts_with("created ") || entry.second.are_replicas || last.objects.contains(object)) continue;
    if (std::ranges::all_of(runs, creates_it) && std::ranges::none_of(states, keeps_it)) step.passing.push_back(object);
  }
}

void learn_step(std::int64_t number, const std::list<UndisturbedRun>& runs, Learned& learned) {
  std::vector<const UndisturbedRun*> there;
  for (const UndisturbedRun& run : runs) {
    if (run.rests.contains(number)) there.push_back(&run);
  }
  const auto is_restless = [number](const UndisturbedRun* run) { return !run->rests.at(number)->reached; };
  LearnedStep step{.step = number, .reached = std::ssize(there) - std::ranges::count_if(there, is_restless) >= 2};
  if (step.reached) std::erase_if(there, is_restless);
  else learned.undecided.push_back("fewer than two undisturbed runs came to rest after step " + std::to_string(number));
  if (there.size() < 2) return;
  std::vector<PlainState> states;
  std::set<std::string> failing_probes;
  for (const UndisturbedRun* const run : there) {
    states.push_back(plain_state(with_lasting_ticks(*run->rests.at(number), run->seen), learned));
    step.lasted_seconds = std::max(step.lasted_seconds, leeway_of_dates(run->rests.at(number)->time));
    step.longest_pause = std::max(step.longest_pause, run->rests.at(number)->longest_pause);
    for (const auto& [probe, observed] : run->rests.at(number)->failing_probes) failing_probes.insert(probe);
    for (const auto& [turn, turns] : run->turnover) step.turnover[turn] = std::max(step.turnover[turn], turns.until(number));
  }
  step.failing_probes.assign(failing_probes.begin(), failing_probes.end());
  learn_renewals(there, states, step, learned);
  learn_dates(states, step);
  learn_states(std::move(states), step, learned);
  learned.steps.push_back(std::move(step));
}

/// A period must show in two runs: one slow run does not prove a timer.
void learn_periods(const std::list<UndisturbedRun>& runs, Learned& learned) {
  std::map<std::string, std::vector<Duration>> periods;
  for (const UndisturbedRun& run : runs) {
    for (const auto& [turn, turns] : run.turnover) {
      if (const auto period = period_of(turns, run.seen)) periods[turn].push_back(*period);
    }
  }
  for (const auto& [turn, seen] : periods) {
    if (seen.size() < 2) continue;
    learned.periods_ms[turn] = std::ranges::min(seen) / std::chrono::milliseconds(1);
    learned.undecided.push_back("undisturbed runs " + turn + " about every " + check::describe(std::ranges::min(seen)) +
                                ", so only a higher rate counts");
  }
}

void learn_replaced_values(const std::list<UndisturbedRun>& runs, Learned& learned) {
  std::set<std::string> all;
  for (const UndisturbedRun& run : runs) {
    for (const auto* const one : run.seen.all<history::ValueReplaced>()) {
      all.insert(learned.object_pattern("secrets", one->namespace_name, one->name, one->generate_name) + " " + one->key);
    }
  }
  learned.replaced.assign(all.begin(), all.end());
}

void note_crashing_pods(const UndisturbedRun& run, Learned& learned) {
  const auto keeps_crashing = [](const Json& container) {
    return runtime::integer_at(container, {"restartCount"}) >= 3 && !runtime::bool_at(container, {"ready"});
  };
  std::set<std::string> pods;
  for (const auto& [step, rest] : run.rests) {
    for (const history::ObjectState& state : rest->objects) {
      const Json pod = state.resource == "pods" ? state.object() : Json();
      for (const char* const key : {"initContainerStatuses", "containerStatuses"}) {
        if (std::ranges::any_of(runtime::list_at(pod, {"status", key}), keeps_crashing)) {
          pods.insert(state.namespace_name + "/" + state.name);
        }
      }
    }
  }
  if (!pods.empty()) {
    learned.undecided.push_back("pods keep crashing even undisturbed, so what waits for them is not tested: " +
                                check::listed({pods.begin(), pods.end()}));
  }
}

}  // namespace

Baseline learn_baseline(std::span<const history::RunRecord> undisturbed) try {
  std::list<UndisturbedRun> runs(undisturbed.begin(), undisturbed.end());
  runs.remove_if([](const UndisturbedRun& run) { return run.rests.empty(); });
  if (runs.size() < 2) {
    throw UsageError("only " + check::counted(runs.size(), "undisturbed run") + " recorded the state of the cluster; expected at least 2");
  }
  // If a run ended early, the names from later steps would seem to vary.
  const auto last_step = [](const UndisturbedRun& run) { return run.rests.rbegin()->first; };
  runs.sort([&](const UndisturbedRun& one, const UndisturbedRun& other) { return last_step(one) > last_step(other); });
  while (last_step(runs.back()) < last_step(*std::next(runs.begin()))) runs.pop_back();

  Learned learned{.runs = std::ssize(runs), .knows_values_and_probes = true};
  if (const auto* const began = runs.front().seen.last<TrialBegan>()) learned.ignored = began->ignored;
  for (const std::string& entry : learned.ignored) learned.undecided.push_back("not compared, as `trial.ignore` asks: " + entry);
  learned.names = learn_by_resource(runs, learned, object_names_of);
  learned.paths = learn_by_resource(runs, learned, field_paths_of);
  std::set<std::int64_t> steps;
  for (UndisturbedRun& run : runs) {
    run.turnover = turnover_of(run.seen, learned);
    for (const auto& [step, rest] : run.rests) steps.insert(step);
  }
  for (const std::int64_t step : steps) learn_step(step, runs, learned);
  learn_periods(runs, learned);
  learn_replaced_values(runs, learned);
  note_crashing_pods(runs.front(), learned);
  // A trial is excused only for symptoms that are reported anyway, which requires two undisturbed runs with the symptom.
  std::map<std::string, int> runs_with;
  for (const history::RunRecord& record : undisturbed) {
    for (const Symptom& one : symptoms_of(record)) {
      if (++runs_with[one.text()] == 2) learned.symptoms.push_back(one.symptom);
    }
  }
  return Baseline(std::make_shared<const Learned>(std::move(learned)));
} catch (const history::BadEvent& error) {
  throw UsageError(std::string("an undisturbed run cannot be read: ") + error.what());
}

}  // namespace skidpad::operators
