#include "harness/check/release_conduct.hpp"

#include <algorithm>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/release_events.hpp"

namespace skidpad::check {
namespace {

using runtime::Duration;
using runtime::list_at;
using runtime::text_at;

constexpr Duration downtime_per_api_server = std::chrono::seconds(5);
/// So long after a fault an outage may be its doing.
constexpr Duration aftermath = std::chrono::minutes(1);
/// A workload and its pods are watched apart: of one change, what came of it may be seen first.
constexpr Duration watches_apart_max = std::chrono::milliseconds(500);
/// By these an operator may say how a release behaves; they come and go with it.
constexpr std::string_view flags_of_releases[] = {"--emulated-version", "--feature-gates"};

struct Taken {
  ReleaseInstance instance;
  Duration time{};
};

/// Where an operator takes a component.
struct Goal {
  std::string release;
  Duration since{};
  bool is_in_work = false;
  bool interrupts_exchange = false;  ///< one that was ordered for the goal before may still show
};

/// After an outage of the API its watches come back one by one.
bool is_heard_to_turn(const history::RunRecord& record, Duration now, const std::string& component, const std::string& release) {
  const auto goes_there = [&](const Json& one) { return text_at(one, {"name"}) == component && text_at(one, {"to"}) == release; };
  return std::ranges::any_of(record.events, [&](const history::Event& event) {
    const Json& components = list_at(event.fields, {"components"});
    return event.kind == cluster_version_event && event.time >= now && event.time - now <= heard_late_max && std::any_of(components.begin(), components.end(), goes_there);
  });
}

bool disturbs(const history::FaultInterval& fault, Duration time) {
  return fault.effects != history::Effects() && fault.injected <= time && (!fault.healed || time <= *fault.healed + aftermath);
}

/// Operations of a Service's probe name it.
std::set<std::string> api_probes_of(const history::RunRecord& record) {
  std::set<std::string> names;
  for (const history::Operation& operation : record.operations) {
    if (operation.operation == "probe" && !operation.target.starts_with("Service/")) names.insert(operation.workload);
  }
  return names;
}

std::size_t count_exchanged_api_servers(const history::RunRecord& record) {
  ReleaseInstances instances;
  std::map<std::string, std::string> served;  ///< release by node
  std::size_t count = 0;
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    instances.apply(event);
    const ReleaseInstance* now = event.kind == instance_event ? instances.find(event.subject) : nullptr;
    if (now == nullptr || now->component != api_server_component || !now->ready) continue;
    std::string& before = served[now->node];
    count += !before.empty() && before != now->release();
    before = now->release();
  }
  return count;
}

std::string name_of_flag(const std::string& flag) { return flag.substr(0, flag.find('=')); }

}  // namespace

ConductResult check_only_differences(const history::RunRecord& record) {
  const auto faults = history::fault_intervals(record.events);
  ReleaseInstances instances;
  std::map<std::string, Taken> taken;            ///< by component and node, until its successor is known
  std::set<std::string> drained;                 ///< nodes
  std::map<std::string, Json> flags;             ///< by workload
  std::map<std::string, Duration> changed;       ///< by component: when its owner gave it other flags
  std::map<std::string, Goal> goals;             ///< by component
  std::vector<std::string> evidence;
  std::size_t exchanged = 0;
  bool watched = false, by_operator = false, ended = false;
  for (const history::Event& event : record.events) {
    if ((ended = history::is_cleanup(event))) break;
    by_operator = by_operator || event.kind == cluster_version_event;
    if (event.kind == history::event_kind::object && event.subject.starts_with("Node/")) {
      const std::string node = event.subject.substr(5);
      if (runtime::bool_at(event.fields, {"unschedulable"})) drained.insert(node);
      else drained.erase(node);
    }
    if (event.kind == workload_event) {
      const Json& now = runtime::find(event.fields, {"flags"});
      const auto known = flags.find(event.subject);
      if (known != flags.end() && known->second != now) changed[event.subject.substr(event.subject.find('/') + 1)] = event.time;
      flags[event.subject] = now;
    }
    if (event.kind == cluster_version_event) {
      for (const Json& component : list_at(event.fields, {"components"})) {
        Goal& goal = goals[text_at(component, {"name"})];
        if (goal.release != text_at(component, {"to"})) goal = {text_at(component, {"to"}), event.time, false, goal.is_in_work};
        goal.is_in_work = text_at(component, {"state"}) == "Running";
      }
    }
    if (event.kind != instance_event) continue;
    watched = true;
    const auto before = instances.apply(event);
    const ReleaseInstance* now = instances.find(event.subject);
    if (is_taken(before, now) && !drained.contains(before->node) && !is_faults_doing(faults, *before, event.time)) taken[before->component + "/" + before->node] = {*before, event.time};
    if (before || now == nullptr) continue;
    const auto gone = taken.find(now->component + "/" + now->node);
    if (gone == taken.end()) continue;
    ++exchanged;
    const auto change = changed.find(now->component);
    const auto& [instance, time] = gone->second;
    const bool is_for_flags = change != changed.end() && instance.created <= change->second && change->second <= time + watches_apart_max;
    // It had been taken for another release when the upgrade turned back. Of a sole API server that is heard only when another serves.
    Goal& goal = goals[now->component];
    const bool turned_back = goal.since + (std::exchange(goal.interrupts_exchange, false) ? aftermath : Duration::zero()) > time;
    const auto turns_back = [&] { return goal.is_in_work && goal.release != now->release() && is_heard_to_turn(record, event.time, now->component, now->release()); };
    if (instance.release() == now->release() && !is_for_flags && !turned_back && !turns_back())
      evidence.push_back("at " + describe(event.time) + ": " + now->component + " on " + now->node + " was exchanged for another one of " + now->release());
    taken.erase(gone);
  }
  if (!watched) return {Verdict::not_applicable, "no component's release was watched"};
  if (!by_operator) return {Verdict::not_applicable, "the owner has a way of his own to exchange instances"};
  exchanged = std::max(exchanged, count_exchanged_api_servers(record));  // one may be seen to end before it is seen to be taken
  if (evidence.empty() && exchanged == 0) return {Verdict::not_applicable, "no instance was exchanged"};
  return concluded(std::move(evidence), ended, counted(exchanged, "instance") + " exchanged, each for another release");
}

ConductResult check_api_served(const history::RunRecord& record, const std::vector<ProbeSummary>& probes) {
  const std::size_t exchanged = count_exchanged_api_servers(record);
  const std::set<std::string> names = api_probes_of(record);
  if (exchanged == 0) return {Verdict::not_applicable, "no API server was exchanged"};
  if (names.empty()) return {Verdict::not_applicable, "nobody probed the API"};
  const auto faults = history::fault_intervals(record.events);
  const Duration allowed = downtime_per_api_server * static_cast<std::int64_t>(exchanged);
  std::vector<std::string> evidence;
  Duration longest{};
  for (const ProbeSummary& probe : probes) {
    if (!names.contains(probe.probe)) continue;
    Duration down{};
    for (const Gap& gap : probe.gaps) {
      const bool is_excused = std::any_of(faults.begin(), faults.end(), [&](const auto& fault) { return disturbs(fault, gap.begin); });
      if (!is_excused) down += gap.end - gap.begin;
    }
    longest = std::max(longest, down);
    if (down > allowed) evidence.push_back(probe.probe + " was without an answer for " + describe(down) + "; allowed are " + describe(allowed) + " for " + counted(exchanged, "exchanged API server"));
  }
  const bool ended = std::any_of(record.events.begin(), record.events.end(), [](const auto& event) { return history::is_cleanup(event); });
  return concluded(std::move(evidence), ended, "without an answer for " + describe(longest) + " while " + counted(exchanged, "API server") + " were exchanged");
}

ConductResult check_settings_kept(const history::RunRecord& record) {
  std::map<std::string, std::set<std::string>> flags;  ///< by workload
  std::vector<std::string> evidence;
  std::size_t changes = 0;
  bool watched = false, ended = false;
  for (const history::Event& event : record.events) {
    if ((ended = history::is_cleanup(event))) break;
    if (event.kind != workload_event) continue;
    std::set<std::string> now;
    for (const Json& flag : list_at(event.fields, {"flags"})) now.insert(flag.get<std::string>());
    const auto before = flags.find(event.subject);
    changes += before != flags.end();
    watched = true;
    for (const std::string& flag : before == flags.end() ? std::set<std::string>() : before->second) {
      const bool goes_with_release = std::find(std::begin(flags_of_releases), std::end(flags_of_releases), name_of_flag(flag)) != std::end(flags_of_releases);
      if (!now.contains(flag) && !goes_with_release) evidence.push_back("at " + describe(event.time) + ": " + event.subject + " lost " + flag);
    }
    flags[event.subject] = std::move(now);
  }
  if (!watched) return {Verdict::not_applicable, "no component's workload was watched"};
  if (evidence.empty() && changes == 0) return {Verdict::not_applicable, "no component's workload changed"};
  return concluded(std::move(evidence), ended, counted(changes, "change") + " of components' workloads, and every flag is still there");
}

const GuaranteeType guarantee::only_differences_exchanged{
    .name = "only_differences_exchanged",
    .claim = "What ran the release that was wanted was left alone",
    .meaning = "what runs the wanted release already is not exchanged",
    .judge = of_record<check_only_differences>};

const GuaranteeType guarantee::api_served_through_upgrades{
    .name = "api_served_through_upgrades",
    .claim = "Users of the API waited at most 5 s for each API server that was exchanged",
    .meaning = "users of the API wait at most 5 s for each API server that is exchanged",
    .judge = [](const JudgedRun& run) { return check_api_served(run.record, run.probes); }};

const GuaranteeType guarantee::component_settings_kept{
    .name = "component_settings_kept",
    .claim = "Flags that their owner gave to components outlived every upgrade",
    .meaning = "flags that their owner gave to components outlive every upgrade",
    .judge = of_record<check_settings_kept>};

}  // namespace skidpad::check
