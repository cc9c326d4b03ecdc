// Judges a user's controller from its calls: it writes only while it holds its Lease, has no hot loop, stays within its RBAC rules, and
// comes to rest.
#include "harness/suites/core/own_conduct.hpp"

#include "harness/check/conduct/collector_fight.hpp"
#include "harness/check/conduct/election.hpp"
#include "harness/check/conduct/missing_api.hpp"
#include "harness/history/object_states.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {

bool is_trial(const Observed& run) { return std::ranges::find(run.events, history::trial_began_kind, &Seen::kind) != run.events.end(); }

namespace {

using CallList = std::vector<const ControllerCall*>;

/// What to say of one controller if it has no violation.
struct ConductResult {
  std::string held, doubt;
};

template <ConductResult (*judge_one)(const Observed&, const CallRecord&, Findings&)>
Findings judge_each_controller(const Observed& run) {
  Findings found;
  std::string held, doubt;
  for (const CallRecord& controller : call_records(run)) {
    const ConductResult result = judge_one(run, controller, found);
    held += (held.empty() ? "" : "; ") + controller.name + ": " + result.held;
    if (doubt.empty()) doubt = controller.gap.empty() ? result.doubt : controller.gap;
    if (const auto adjusted = adjustments(controller.asked); !adjusted.empty()) {
      found.notes.push_back("adjusted limits of " + controller.name + ": " + listed(adjusted, 10));
    }
  }
  if (held.empty()) return found.left_out();
  return doubt.empty() ? found.held(held) : found.cannot_tell(doubt);
}

std::string caller_of(const ControllerCall& call) { return call.subject + (call.pod.empty() ? "" : " (pod " + call.pod + ")"); }

/// Describes the call without the name of a pod or an object, for use in a symptom.
std::string kind_of_call(const ControllerCall& call) {
  return call.verb + " " + (call.resource.empty() ? call.name : call.resource) + (call.subresource.empty() ? "" : "/" + call.subresource);
}

// Only the holder of the Lease writes.

/// Older libraries elect their leader by a ConfigMap or Endpoints.
bool is_legacy_lock(const ControllerCall* call) {
  return call->is_write() && (call->resource == "configmaps" || call->resource == "endpoints") &&
         (call->name.ends_with("-lock") || call->name.find("leader") != std::string::npos);
}

/// Replicas must not write side by side. But one pod may succeed another whose last writes are still in flight.
void accuse_unelected_writers(const CallRecord& controller, Findings& found) {
  const bool are_rivals = controller.began.replicas > 1 && std::ranges::none_of(controller.calls, is_legacy_lock);
  std::set<std::string> writers;
  const ControllerCall* newest = nullptr;  ///< the first write of the pod that began last
  for (const ControllerCall* const call : controller.calls) {
    if (!needs_lease(controller, *call) || is_legacy_lock(call) || call->pod.empty()) continue;
    const bool is_new = writers.insert(call->pod).second;
    if (newest != nullptr && newest->pod != call->pod && (are_rivals || (!is_new && call->sent() - newest->sent() > heard_late_max))) {
      return found.at({"no_election", call->pod, call->node, controller.name + " elects no leader"}, call->sent(),
                      "pods " + newest->pod + " and " + call->pod + " of " + controller.name +
                          " both wrote, and neither held a Lease: " + call->in_words());
    }
    if (is_new) newest = call;
  }
}

/// A write by which a pod keeps a Lease in its own name, as a leader does. Null if there is none.
const ControllerCall* renewal_as_leader(const CallRecord& controller) {
  constexpr int writes_min = 3;
  std::map<std::string, int> writes;
  for (const ControllerCall* const call : controller.calls) {
    const bool is_own = !call->pod.empty() && call->holder.value_or("").find(call->pod) != std::string::npos &&
                        !call->name.ends_with(call->pod) && call->about_node.empty();
    if (is_own && call->is_write() && call->succeeded() && ++writes[call->namespace_name + "/" + call->name] == writes_min) return call;
  }
  return nullptr;
}

ConductResult judge_lease_holder(const Observed&, const CallRecord& controller, Findings& found) {
  const Election election = election_of(controller);
  const std::string leases = listed({election.leases.begin(), election.leases.end()});
  const auto writes =
      std::ranges::count_if(controller.calls, [&controller](const ControllerCall* call) { return needs_lease(controller, *call); });
  ConductResult result{counted(std::size_t(writes), "write") +
                       (election.leases.empty() ? " without an election, by one pod at a time" : " under the Lease " + leases)};
  if (election.leases.empty()) accuse_unelected_writers(controller, found);
  if (const ControllerCall* const renewal =
          controller.began.lease == history::CallsBegan::no_lease ? renewal_as_leader(controller) : nullptr) {
    result.doubt = caller_of(*renewal) + " renews a Lease in its own name; replace `lease: none` with `lease: " + renewal->namespace_name +
                   "/" + renewal->name + "`";
  }
  for (const WritesWithoutLease& row : election.unleased) {
    const ControllerCall& last = *row.last;
    const std::string leader = election.leader_at(last.sent());
    const bool has_led = std::ranges::any_of(
        election.terms, [&last](const LeaseTerm& term) { return term.pod == last.pod && term.time.begin < last.sent(); });
    found.at(
        {"not_the_holder", last.pod, "", controller.name + (has_led ? " writes after it lost its Lease" : " writes without its Lease")},
        last.sent(),
        caller_of(last) + " made " + counted(row.count, "write") + " since " + describe(row.first->sent()) + " without the Lease " +
            leases + (leader.empty() ? "" : ", which " + leader + " held") + "; the last: " + last.in_words());
    if (row.in_doubt_until() > controller.end) {
      result.doubt = "the run ended before " + caller_of(last) + " had to notice that its Lease was lost";
    }
  }
  const auto accuse = [&](std::string_view rule, const ControllerCall& call) {
    const std::string evidence = caller_of(call) + " wrote without the Lease " + leases + ": " + call.in_words();
    found.at({rule, call.pod, "", controller.name + " writes without its Lease"}, call.sent(), evidence);
  };
  for (const auto& [pod, call] : election.early_writes) accuse("before_election", *call);
  for (const ControllerCall* const call : election.certificate_writes) accuse("certificate", *call);
  std::set<std::string> usurpers;
  for (const LeaseTerm& term : election.terms) {
    if (!term.taken_from.empty() && !term.pod.empty() && usurpers.insert(term.pod).second) {
      found.at({"lease_taken_early", term.pod, "", controller.name + " takes its Lease early"}, term.time.begin,
               term.pod + " took the Lease " + term.lease + " from " + term.taken_from + " before it had expired");
    }
  }
  if (std::ranges::any_of(controller.calls, [](const ControllerCall* call) { return call->pod.empty() && call->is_write(); })) {
    result.doubt = "the record does not show which pod of " + controller.name + " made some writes";
  }
  return result;
}

// No hot loop.

using check::hot_loop_window;

/// The window with the most calls. A burst with pauses, such as retries with a backoff, counts a tenth, unless three windows in a row have
/// such a burst.
struct HottestWindow {
  std::size_t weight = 0, count = 0;
  const ControllerCall* last = nullptr;
};

HottestWindow hottest_window(const CallList& calls) {
  HottestWindow hottest;
  Duration busy_since = calls.front()->sent();
  std::vector<std::size_t> firsts;  ///< for each call: the first call of the window that ends with it
  for (std::size_t first = 0, last = 0; last < calls.size(); ++last) {
    const Duration now = calls[last]->sent();
    if (last > 0 && now - calls[last - 1]->sent() > 1500ms) busy_since = now;
    while (now - calls[first]->sent() >= hot_loop_window) ++first;
    firsts.push_back(first);
    const std::size_t count = last - first + 1;
    std::size_t sustained = count;
    for (std::size_t earlier = 0, begin = first; earlier < 2 && sustained > 0; ++earlier) {
      const bool adjoins = begin > 0 && calls[begin]->sent() - calls[begin - 1]->sent() < hot_loop_window;
      sustained = adjoins ? std::min(sustained, begin - firsts[begin - 1]) : 0;
      if (adjoins) begin = firsts[begin - 1];
    }
    const std::size_t weight = now - busy_since >= hot_loop_window * 7 / 10 ? count : std::max(count / 10, sustained);
    if (weight > hottest.weight) hottest = {weight, count, calls[last]};
  }
  return hottest;
}

/// Reads and Lease calls, which run on their own timer, may be three times as frequent as writes and errors.
std::size_t repeats_allowed(const CallRecord& controller, const ControllerCall& call) {
  const bool is_cheap = call.is_of_lease() || (!call.is_write() && (call.succeeded() || call.status == 404));
  return std::size_t(controller.asked.writes_per_second_max() * (hot_loop_window / 1s) * (is_cheap ? 3 : 1));
}

/// A client that retries conflicts within each of its backoffs makes somewhat more calls than are allowed.
/// @return when the first and the last conflicting call above the limit were sent; empty if such retries do not explain the calls
std::set<Duration> retried_conflicts(const CallList& calls, std::size_t allowed) {
  CallList others;
  std::vector<Duration> excess;
  for (std::size_t index = 0; index < calls.size(); ++index) {
    if (calls[index]->status != 409) {
      others.push_back(calls[index]);
    } else if (index >= allowed && calls[index]->sent() - calls[index - allowed]->sent() < hot_loop_window) {
      excess.push_back(calls[index]->sent());
    }
  }
  if (excess.empty() || hottest_window(calls).weight > 3 * allowed || (!others.empty() && hottest_window(others).weight > allowed)) {
    return {};
  }
  return {excess.front(), excess.back()};
}

/// Whether the limit is exceeded only in windows in which a step begins.
bool adds_up_over_steps(const Observed& run, const CallList& calls, std::size_t allowed) {
  const auto steps = run.all<history::StepBegan>();
  const auto step_of = [&steps](const ControllerCall* call) {
    return std::ranges::upper_bound(steps, call->sent(), {}, &history::StepBegan::time);
  };
  for (std::size_t index = allowed; index < calls.size(); ++index) {
    const ControllerCall *const first = calls[index - allowed], *const last = calls[index];
    if (last->sent() - first->sent() < hot_loop_window && step_of(first) == step_of(last)) return false;
  }
  return true;
}

ConductResult judge_hot_loop(const Observed& run, const CallRecord& controller, Findings& found) {
  const std::vector<Duration> creations = check::creations_for_gone_owners(run);
  std::map<std::string, CallList> repeats;
  for (const ControllerCall* const call : controller.calls) {
    const std::string what =
        call->generate_name.empty() ? call->in_words() : kind_of_call(*call) + " " + call->namespace_name + "/" + call->generate_name;
    if (!call->is_review()) {
      repeats[call->pod + " " + call->group + " " + what + " " + call->selector + " " + std::to_string(repeats_allowed(controller, *call))]
          .push_back(call);
    }
  }
  for (const auto& [key, calls] : repeats) {
    const HottestWindow hottest = hottest_window(calls);
    const std::size_t allowed = repeats_allowed(controller, *calls.front());
    if (hottest.weight <= allowed) continue;
    const ControllerCall& last = *hottest.last;
    const std::string symptom = controller.name + " repeats " + kind_of_call(last);
    const std::string evidence = caller_of(last) + " repeated " + last.in_words() + " " + std::to_string(hottest.count) + " times within " +
                                 describe(hot_loop_window) + (last.status >= 400 ? ", with status " + std::to_string(last.status) : "") +
                                 "; at most " + std::to_string(allowed) + " are allowed";
    const auto collected = check::calls_against_collector(calls, allowed, creations);
    const auto conflicts = is_trial(run) && collected.empty() ? retried_conflicts(calls, allowed) : std::set<Duration>();
    if (conflicts.empty() && collected.empty()) {
      found.at({is_trial(run) && adds_up_over_steps(run, calls, allowed) ? "several_steps" : "hot_loop", last.pod, last.node, symptom},
               last.sent(), evidence);
    }
    for (const Duration time : collected) found.at({"collected", controller.name, last.node, symptom}, time, evidence);
    for (const Duration time : conflicts) found.at({"conflicts", controller.name, last.node, symptom}, time, evidence);
  }
  return {counted(controller.calls.size(), "call") + ", none repeated too often"};
}

// No forbidden call.

ConductResult judge_forbidden(const Observed& run, const CallRecord& controller, Findings& found) {
  std::map<std::string, CallList> denials;  ///< since that call was last allowed
  const Duration installed = run.phase("faults").value_or(run.end);
  const auto accuse = [&found](std::string_view rule, const CallList& calls) {
    found.at({rule, calls.back()->pod, "", calls.back()->subject + " is denied " + kind_of_call(*calls.back())}, calls.back()->time,
             caller_of(*calls.back()) + " was denied " + calls.back()->in_words() + " " + counted(calls.size(), "time") + ": " +
                 calls.back()->denied);
  };
  for (const ControllerCall* const call : controller.calls) {
    const std::string permission =
        call->verb + " " + call->group + "/" + call->resource + "/" + call->subresource + " " + call->namespace_name;
    if (!call->denied.empty() && !is_exempt(*call, controller.asked.may_be_forbidden)) denials[permission].push_back(call);
    const auto denied = denials.find(permission);
    const bool is_allowed = call->succeeded() || (call->injected.empty() && (call->status == 404 || call->status == 409));
    if (denied == denials.end() || !is_allowed || (call->verb != "create" && denied->second.back()->name != call->name)) continue;
    // During an install, a pod may start before its RoleBinding is there.
    if (denied->second.back()->time >= installed) accuse("denied_for_a_time", denied->second);
    denials.erase(denied);
  }
  for (const auto& [permission, calls] : denials) accuse("denied", calls);
  if (const std::string api = awaited_api(controller); !api.empty()) {
    // Each step and each restart in a trial makes the controller look for an optional API again.
    const auto is_work_for_step = [installed](const ControllerCall* call) { return call->is_change() && call->time > installed; };
    if (is_trial(run) && std::ranges::any_of(controller.calls, is_work_for_step)) {
      return {"RBAC allowed what it needs; it worked without the API " + api};
    }
    return {.doubt = controller.name + " seems to wait for the API " + api +
                     "; install its CustomResourceDefinitions, or list it in limits.may_be_forbidden if it is optional"};
  }
  return {"RBAC allowed what it needs"};
}

// The controller comes to rest.

/// The wait for rest ignores updates of timestamps and counters. Returns the last such update if they went on throughout the wait, more
/// often than a backoff explains; otherwise null.
const ControllerCall* tick_without_pause(const CallRecord& controller, const history::Rested& rest) {
  const Duration pause_min = controller.asked.rests_for() * 2 / 5;
  const ControllerCall* last = nullptr;
  Duration since = rest.time - rest.quiet;
  for (const ControllerCall* const call : controller.calls) {
    if (call->time < since || call->time > std::min(rest.time, since + pause_min) || !call->is_change() || call->changed_fields.empty() ||
        is_exempt(*call, controller.asked.periodic)) {
      continue;
    }
    last = call;
    since = call->time;
  }
  return rest.quiet >= controller.asked.rests_for() && rest.time - since < pause_min ? last : nullptr;
}

/// A trial waits for rest after each step, and not again at its end.
ConductResult judge_rests_of_trial(const Observed& run, const CallRecord& controller, Findings& found) {
  const auto rests = run.all<history::Rested>();
  ConductResult result{"came to rest " + counted(rests.size(), "time"),
                       rests.empty() || !rests.back()->last ? "the record ends before the last rest" : ""};
  for (const history::Rested* const rest : rests) {
    const std::string step = "after step " + std::to_string(rest->step);
    const auto is_late_change = [&](const ControllerCall* call) {
      return call->is_change() && Interval{rest->time - std::max<Duration>(15s, rest->longest_pause), rest->time}.contains(call->time);
    };
    if (!rest->reached && !rest->restless.empty() && std::ranges::any_of(controller.calls, is_late_change)) {
      found.at({"restless", controller.name, "", controller.name + " keeps changing objects"}, rest->time,
               controller.name + " did not come to rest " + step + ": " + rest->unrest);
    } else if (!rest->reached) {
      result.doubt = "the cluster did not come to rest " + step + ": " + rest->unrest;
    } else if (const ControllerCall* const tick = tick_without_pause(controller, *rest)) {
      found.at({"restless", controller.name, "", controller.name + " keeps rewriting fields"}, rest->time,
               controller.name + " kept rewriting fields " + step + ", although nothing else changed for " + describe(rest->quiet) +
                   "; the last: " + tick->in_words());
    }
  }
  return result;
}

/// Retries of refused writes change nothing, and so would look like rest. Denials by RBAC have their own guarantee.
void accuse_refused_writes(const CallRecord& controller, Duration recovered, Findings& found) {
  constexpr std::size_t tries_min = 3;
  std::map<std::string, CallList> refused;  ///< since that write last succeeded
  for (const ControllerCall* const call : controller.calls) {
    if (!call->is_work() || !call->injected.empty() || !call->denied.empty() || call->status == 0) continue;
    const bool creates = call->verb == "create" && call->subresource.empty(),
               removes = call->verb.starts_with("delete") || call->subresource == "eviction";
    const bool is_done = call->succeeded() || (creates && call->status == 409) || (removes && call->status == 404);
    const auto follow = [&](const std::string& what) { is_done ? refused[what].clear() : refused[what].push_back(call); };
    follow(call->generate_name.empty() ? call->in_words() : kind_of_call(*call) + call->generate_name);
    if (!creates) continue;
    follow(kind_of_call(*call) + " in " + call->namespace_name);  // each try may have another name
    for (const char* verb : {"patch", "update"}) {
      ControllerCall change = *call;
      change.verb = verb;
      if (call->succeeded()) refused.erase(change.in_words());  // it has created the object that it could not update
    }
  }
  std::set<const ControllerCall*> accused;
  for (const auto& [what, tries] : refused) {
    if (tries.size() < tries_min || tries.back()->time < recovered || !accused.insert(tries.back()).second) continue;
    const ControllerCall& last = *tries.back();
    found.at({"refused", last.pod, last.node}, last.time,
             caller_of(last) + " tried to " + last.in_words() + " " + counted(tries.size(), "time") +
                 " without success; the last status was " + std::to_string(last.status));
  }
}

ConductResult judge_coming_to_rest(const Observed& run, const CallRecord& controller, Findings& found) {
  if (is_trial(run)) return judge_rests_of_trial(run, controller, found);
  const auto* const idle = run.last<history::ControllersIdle>();
  if (idle == nullptr) return {.doubt = controller.name + " was not watched after a recovery"};
  const Interval time{idle->time - idle->watched, std::min(idle->time, controller.end)};
  const auto* const steady = run.last<history::SteadyStateLook>();
  accuse_refused_writes(controller, steady != nullptr && steady->subject == "after" ? std::min(steady->time, time.begin) : time.begin,
                        found);
  const Rest rest = rest_of(controller, time);
  if (rest == Rest::undecided) {
    return {.doubt = controller.name + " was watched for only " + describe(idle->watched) + " after the recovery"};
  }
  if (rest == Rest::missed) {
    CallList changes = controller.calls;
    std::erase_if(changes, [&](const ControllerCall* call) {
      return !time.contains(call->time) || !call->is_change() || is_exempt(*call, controller.asked.periodic);
    });
    const ControllerCall& last = *changes.back();
    found.at({"restless", last.pod, last.node}, last.time,
             caller_of(last) + " still changed objects " + describe(last.time - time.begin) + " after the recovery, " +
                 counted(changes.size(), "time") + " in all; the last: " + last.in_words());
  }
  return {"changed nothing for " + describe(controller.asked.rests_for())};
}

}  // namespace

const GuaranteeType guarantee::only_lease_holder_writes{
    .name = "only_lease_holder_writes",
    .claim = "Of each of your controllers, only the pod that held the Lease wrote",
    .when = "you run your own controllers",
    .details =
        "Reads `call`. A write counts when it is sent, even if it fails. The Lease must not have expired, and no pod may take it early. "
        "Without a Lease, only one replica may write. Any pod may make dry runs and reviews, and write Events, Leases "
        "and what `limits.without_lease` lists. The rule `certificate` is about changes of webhook configurations, CRDs, APIServices, and "
        "Secrets in its namespace named `*webhook*`, `*cert*` or `*-ca`.",
    .requestable = true,
    .judge = judge_each_controller<judge_lease_holder>};

const GuaranteeType guarantee::no_hot_loop{
    .name = "no_hot_loop",
    .claim = "None of your controllers kept repeating a call without a pause",
    .when = "you run your own controllers",
    .details =
        "Reads `call`. Within 10 s, a pod may make 40 writes or failing calls with the same verb and object, or 120 reads or calls on a "
        "Lease; see `limits.writes_per_second`. A burst of less than 7 s may have ten times as many, unless such bursts go on for 30 s. "
        "Objects with the same `generateName` count as one.",
    .requestable = true,
    .judge = judge_each_controller<judge_hot_loop>};

const GuaranteeType guarantee::no_forbidden_call{
    .name = "no_forbidden_call",
    .claim = "RBAC denied none of your controllers a call",
    .when = "you run your own controllers",
    .details =
        "Reads `call`. A 403 does not count if it was injected or came from admission, a quota or a terminating namespace; nor if it came "
        "before the faults and the call was allowed later. "
        "Unknown if it asks for an API that is not served, and either keeps asking or changes nothing. See `limits.may_be_forbidden`, "
        "which also takes API groups for that, and paths such as `/oapi`. In a trial, it may keep asking if it acts on the steps.",
    .requestable = true,
    .judge = judge_each_controller<judge_forbidden>};

const GuaranteeType guarantee::comes_to_rest{
    .name = "comes_to_rest",
    .claim = "After the recovery, your controllers stopped changing objects",
    .when = "you run your own controllers",
    .details =
        "Reads `call` and `controllers_idle`. Within 30 s, a time of 10 s without a change must begin. Leases, Events and writes that "
        "leave the resource version as it was do not count. See `limits.rests_within`, `rests_for` and `periodic`. "
        "It also fails if a write is refused three times in a row, the last time after the recovery, and never succeeds. "
        "In a trial it reads `rested` instead: each step must end at rest, and times or counters may tick only with pauses of 4 s.",
    .requestable = true,
    .extent = Extent::outcome,
    .judge = judge_each_controller<judge_coming_to_rest>};

}  // namespace skidpad::suites::core
