// Judges the objects of a trial: their state at each rest, and how often they were created and deleted.
#include "harness/operators/baseline/older_spec.hpp"
#include "harness/operators/suite/judges.hpp"

namespace skidpad::suites::trials {
namespace {

using history::Rested;

struct TrialStates {
  const Observed& run;
  const operators::Baseline* baseline;          ///< null if the run has none
  std::vector<const Rested*> rests;  ///< only the rests that can be judged
  Findings found{};
};

/// Why the state after a step cannot be judged; "" if it can.
std::string doubt_about_rest(const Rested& rest, const operators::Baseline* baseline) {
  const std::string step = "step " + std::to_string(rest.step);
  if (!rest.gaps.empty()) return "objects may be missing after " + step + ": " + rest.gaps.front();
  if (baseline != nullptr && baseline->learned().step(rest.step) == nullptr) return "the undisturbed runs have no state after " + step;
  if (!rest.reached && (baseline == nullptr || baseline->knows(rest.step))) {
    return "the cluster did not come to rest after " + step + ": " + rest.unrest;
  }
  return "";
}

/// @tparam judge_states  returns what held
template <std::string (*judge_states)(TrialStates&), bool needs_baseline>
Findings judge_trial(const Observed& run) {
  const auto* const began = run.last<operators::TrialBegan>();
  if (began == nullptr) return Findings().left_out();
  TrialStates trial{run, began->decoded(), {}};
  std::string doubt = began->disturbed && trial.baseline == nullptr ? "there are no undisturbed runs to compare with" : "";
  if (needs_baseline && trial.baseline == nullptr) {
    return doubt.empty() ? Findings().nothing_to_judge("this is an undisturbed run") : Findings().cannot_tell(doubt);
  }
  for (const Rested* const rest : run.all<Rested>()) {
    if (std::string why = doubt_about_rest(*rest, trial.baseline); why.empty()) trial.rests.push_back(rest);
    else doubt = std::move(why);
  }
  if (doubt.empty() && (trial.rests.empty() || !trial.rests.back()->last)) doubt = "the record has no end state";
  const auto& steps = run.header.expectations.faults;  // the trial may have fewer steps than the undisturbed runs
  if (doubt.empty() && trial.baseline != nullptr &&
      trial.rests.back()->step < (steps ? std::ssize(*steps) : trial.baseline->learned().steps.back().step)) {
    doubt = "the trial ended after step " + std::to_string(trial.rests.back()->step);
  }
  const std::string held = trial.rests.empty() ? "" : judge_states(trial);
  return doubt.empty() ? trial.found.held_if(run.has_ended, held) : trial.found.cannot_tell(doubt);
}

std::string after_step_of(const Rested& rest) { return "after step " + std::to_string(rest.step) + ", "; }

std::string pattern_of_state(const TrialStates& trial, const history::ObjectState& state, const Json& object) {
  static const operators::Learned nothing;
  return (trial.baseline != nullptr ? trial.baseline->learned() : nothing)
      .object_pattern(state.resource, state.namespace_name, state.name, runtime::text_at(object, {"metadata", "generateName"}));
}

/// All fields of one list item make one symptom. A condition's details are a separate symptom, so that accepting a stale message does not
/// hide a wrong status.
std::string symptom_of_difference(const operators::Difference& one, const std::vector<operators::Difference>& all) {
  if (one.field.empty()) return one.object + (one.is_extra ? " extra" : " missing");
  const std::string item = one.field.substr(0, std::min(one.field.rfind(']'), one.field.size()) + 1);
  const auto is_its_status = [&](const operators::Difference& other) {
    return other.object == one.object && other.field == item + ".status";
  };
  const bool is_detail = item.starts_with("status.conditions[") && std::ranges::none_of(all, is_its_status);
  return one.object + " " + item + (is_detail ? operators::details_suffix : "");
}

/// If a generated password is replaced, a client that has read the first one is locked out, although all objects agree on the second.
void judge_random_values(TrialStates& trial) {
  for (const auto* const replaced : trial.run.all<history::ValueReplaced>()) {
    if (replaced->time > trial.rests.back()->time || !trial.baseline->keeps_random_value(*replaced)) continue;
    const std::string object =
        trial.baseline->learned().object_pattern("secrets", replaced->namespace_name, replaced->name, replaced->generate_name);
    const std::string value = object + " data." + replaced->key;
    trial.found.at({"value_replaced", object, "", value + " replaced"}, replaced->time,
                   value + " got a new random value in step " + std::to_string(replaced->step) + "; undisturbed, it keeps its first");
  }
}

std::string judge_same_state(TrialStates& trial) {
  for (const Rested* const rest : trial.rests) {
    const std::vector<operators::Difference> all =
        operators::differences(*trial.baseline, rest->step, rest->objects,
                               operators::past_of(*rest, trial.run.all<Rested>(), trial.run.all<history::ObjectLife>(), *trial.baseline));
    for (const operators::Difference& one : all) {
      trial.found.at({one.is_history ? "history" : "differs", one.object, "", symptom_of_difference(one.follows ? all.front() : one, all)},
                     rest->time, after_step_of(*rest) + one.in_words());
    }
    for (const auto& [probe, observed] : trial.baseline->unusual(rest->step, rest->failing_probes)) {
      trial.found.at({"probe_fails", probe, "", probe + " fails"}, rest->time,
                     after_step_of(*rest) + probe + " " + observed + "; undisturbed, it succeeds");
    }
  }
  judge_random_values(trial);
  const std::vector<std::string> masked = trial.baseline->masked();
  trial.found.notes = trial.baseline->undecided();
  for (const std::string& field : masked) trial.found.notes.push_back("varies in undisturbed runs: " + field);
  return "as in " + counted(std::size_t(trial.baseline->learned().runs), "undisturbed run") + " at " + counted(trial.rests.size(), "rest") +
         ", with " + counted(masked.size(), "masked field");
}

/// Whether the last `count` of these objects were created in excess and then deleted, both in that step. The opposite order, deleting
/// first, destroys an object that is wanted.
bool are_taken_back(const operators::Learned& learned, const std::map<std::string, operators::Lifetimes>& turnover,
                    const std::string& object, std::int64_t step, std::int64_t count) {
  if (!turnover.contains("created " + object) || !turnover.contains("deleted " + object)) return false;
  const operators::Lifetimes &created = turnover.at("created " + object), &deleted = turnover.at("deleted " + object);
  const auto& usual = learned.step(step)->turnover;
  if (usual.contains("created " + object) && created.until(step) - count < usual.at("created " + object)) return false;
  for (auto made = std::size_t(created.until(step)), gone = std::size_t(deleted.until(step)); count > 0; --count) {
    if (made-- == 0 || gone-- == 0 || created.lives[made]->step != step || created.lives[made]->time >= deleted.lives[gone]->time) {
      return false;
    }
  }
  return true;
}

std::string judge_turnover(TrialStates& trial) {
  const operators::Learned& learned = trial.baseline->learned();
  std::size_t count = 0;
  const auto turnover = operators::turnover_of(trial.run, learned);
  for (const auto& entry : turnover) {
    const std::string& turn = entry.first;
    const operators::Lifetimes& turns = entry.second;
    const auto allowed = [&](const Rested* rest) {
      const auto& known = learned.step(rest->step)->turnover;
      const std::int64_t by_timer = learned.periods_ms.contains(turn) ? 1 + (rest->time - turns.lives.front()->time) / 1ms /
                                                                                std::max<std::int64_t>(learned.periods_ms.at(turn), 1)
                                                                      : 0;
      return (known.contains(turn) ? std::clamp<std::int64_t>(known.at(turn), 0, INT32_MAX) : 0) + std::max<std::int64_t>(by_timer, 0);
    };
    const auto excess = [&](const Rested* rest) { return turns.until(rest->step) - allowed(rest); };
    count += turns.lives.size();
    // Work may move from one step to another, so only the sum decides.
    if (excess(trial.rests.back()) <= 0) continue;
    const Rested* const first =
        *std::ranges::find_if(trial.rests, [&](const Rested* rest) { return excess(rest) >= excess(trial.rests.back()); });
    const std::string verb = turn.substr(0, turn.find(' ')), object = turn.substr(verb.size() + 1);
    const char* rule = are_taken_back(learned, turnover, object, first->step, excess(first)) ? "taken_back" : "object";
    if (turnover.contains("deleted " + object) &&
        operators::deletions_for_old_view(trial.run, learned, object, turnover.at("deleted " + object)) >= excess(first)) {
      rule = "older_spec";
    }
    trial.found.at({turns.are_replicas ? "replica" : rule, object, "", object + " " + verb + " extra"},
                   turns.lives.at(std::size_t(turns.until(first->step) - 1))->time,
                   object + " was " + verb + " " + counted(std::size_t(turns.until(first->step)), "time") + " up to step " +
                       std::to_string(first->step) + ", undisturbed " + counted(std::size_t(allowed(first)), "time"));
  }
  std::ranges::stable_sort(trial.found.violations, {},
                           [](const Violation& one) { return std::pair(one.charge.rule == "replica", one.time().end); });
  return std::to_string(count) + " creations and deletions, none more often than undisturbed";
}

bool is_marked_for_deletion(const Json& object) { return !runtime::find(object, {"metadata", "deletionTimestamp"}).is_null(); }

std::string judge_orphans(TrialStates& trial) {
  const Rested& rest = *trial.rests.back();
  std::set<std::string> extra;
  for (const operators::Difference& one : trial.baseline != nullptr ? operators::differences(*trial.baseline, rest.step, rest.objects)
                                                                    : std::vector<operators::Difference>()) {
    if (one.is_extra) extra.insert(one.object);
  }
  for (const history::ObjectState& state : rest.objects) {
    const Json object = state.object();
    const std::string pattern = pattern_of_state(trial, state, object);
    if (is_marked_for_deletion(object) || runtime::list_at(object, {"metadata", "ownerReferences"}).size() > state.owners_gone.size()) {
      continue;
    }
    if (!state.owners_gone.empty()) {
      trial.found.at({"owner_gone", pattern, "", state.resource + " outlives its owner"}, rest.time,
                     after_step_of(rest) + pattern + " is still there, although its owner is gone");
    } else if (extra.erase(pattern) > 0) {
      trial.found.at({"unowned", pattern, "", pattern + " extra"}, rest.time,
                     after_step_of(rest) + pattern + " is left without an owner; undisturbed runs do not leave it");
    }
  }
  return "no object was left without its owner";
}

std::string judge_finalizers(TrialStates& trial) {
  const Rested& rest = *trial.rests.back();
  for (const history::ObjectState& state : rest.objects) {
    const Json object = state.object();
    if (!rest.last || !is_marked_for_deletion(object)) continue;
    const std::string pattern = pattern_of_state(trial, state, object);
    // A trial that ends early may end where a later step would release the object.
    const bool has_steps_left = trial.baseline != nullptr && rest.step < trial.baseline->learned().steps.back().step;
    if (const operators::LearnedObjects* const known = has_steps_left ? trial.baseline->learned().objects(rest.step, pattern) : nullptr;
        known != nullptr && known->paths.contains("metadata.deletionTimestamp")) {
      continue;
    }
    for (const Json& item : runtime::list_at(object, {"metadata", "finalizers"})) {
      const std::string finalizer = runtime::text_at(item, {});
      if (finalizer.starts_with("kubernetes.io/pv") || finalizer == "foregroundDeletion") continue;
      trial.found.at({"stuck", pattern, "", state.resource + " keeps " + finalizer}, rest.time,
                     after_step_of(rest) + pattern + " is marked for deletion and keeps the finalizer " + finalizer +
                         "; nothing has changed for " + describe(rest.quiet));
    }
  }
  return "no deletion waits for a finalizer at the end";
}

}  // namespace

const GuaranteeType guarantee::same_end_state{
    .name = "same_end_state",
    .claim = "After each step, the objects were as in undisturbed runs",
    .when = "the run is a trial",
    .details =
        "Reads `rested`, `value_replaced` and `trial_began`. Names, keys and values that vary between undisturbed runs are masked, but "
        "must be present, and random values that were equal must stay equal. "
        "The rest of a line with a random part is compared, and so are the distance of a date from the run and which values belong to one "
        "object or item of a list. So is an order in which all undisturbed runs agree. "
        "A random value in a Secret that a step has created must not be replaced, unless undisturbed runs replace it too. A masked value "
        "must change, a pod must be replaced, and a passing object must be created in a step in which all undisturbed runs do so. A probe "
        "must succeed after each step after which it succeeds in undisturbed runs. "
        "The `index.html` of an exploration lists what is never compared, such as the order of lists in a status and counts of retries. "
        "`trial.ignore` adds to that.",
    .extent = Extent::outcome,
    .judge = judge_trial<judge_same_state, true>};

const GuaranteeType guarantee::no_extra_create_or_delete{
    .name = "no_extra_create_or_delete",
    .claim = "No object was created or deleted more often than in undisturbed runs",
    .when = "the run is a trial",
    .details =
        "Reads `object_life`, so only calls that took effect count. What undisturbed runs do on a timer may continue at that rate. "
        "An object that is created for an owner that is already gone does not count, because the garbage collector removes it. Nor do the "
        "pods that Kubernetes makes in kube-system.",
    .extent = Extent::outcome,
    .judge = judge_trial<judge_turnover, true>};

const GuaranteeType guarantee::no_orphan{.name = "no_orphan",
                                         .claim = "No object was left without its owner",
                                         .when = "the run is a trial",
                                         .details =
                                             "Reads the last `rested`. An orphan is an object whose owners are all gone, or one without an "
                                             "owner that undisturbed runs do not leave.",
                                         .extent = Extent::outcome,
                                         .judge = judge_trial<judge_orphans, false>};

const GuaranteeType guarantee::no_stuck_finalizer{.name = "no_stuck_finalizer",
                                                  .claim = "No finalizer blocked a deletion at the end",
                                                  .when = "the run is a trial",
                                                  .details =
                                                      "Reads the last `rested`. Kubernetes' own finalizers for claims, volumes and "
                                                      "foreground deletion do not count, because they wait for other objects.",
                                                  .extent = Extent::outcome,
                                                  .judge = judge_trial<judge_finalizers, false>};

}  // namespace skidpad::suites::trials
