// What excuses a violation in any cluster.
#include <boost/algorithm/string/split.hpp>

#include "harness/check/impairments.hpp"
#include "harness/history/plane_events.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/core/own_conduct.hpp"

namespace skidpad::suites::core {
namespace {

using enum history::Effect;

/// The first moment from `since` on at which the layer has all its members.
Duration whole_again(const JudgedRun& run, std::string_view layer, Duration since) {
  Periods lacking;
  for (const Seen& event : run.events) {
    if (const Level* const level = event.level(layer)) lacking.set(event.time, level->healthy < level->wanted);
  }
  for (const Interval time : lacking.until(run.end)) {
    if (time.contains(since)) return time.end;
  }
  return since;
}

/// The time by which the layer's level must show the fault. Members are polled in turn, so each destroyed member adds a timeout.
Duration noticed_by(const JudgedRun& run, std::string_view layer, const FaultInterval& fault) {
  const Duration usual = std::max(fault.over(), fault.injected + heard_late_max);
  if (!fault.effects.has(machine_gone)) return usual;
  for (const Seen& event : run.events) {
    if (event.time > usual + heard_late_max * std::ssize(fault.targets)) break;
    const Level* const level = event.time < fault.injected ? nullptr : event.level(layer);
    if (level != nullptr &&
        std::ranges::any_of(fault.targets, [level](const std::string& node) { return level->unhealthy.contains(node); })) {
      return std::max(usual, event.time);
    }
  }
  return usual;
}

/// Faults that hit members of a layer. Each lasts until the layer has as many healthy members as before. A process or a machine that is
/// back gets at most the time of a restart for that; a member that has lost its disk gets as long as its repair takes.
Impairments member_hits(const JudgedRun& run, std::string_view layer, const FaultFilter& counts) {
  std::set<std::string> hosts;
  for (const ObjectSeen* const object : run.all<ObjectSeen>()) {
    if (object->layer == "etcd" && layer == "etcd") hosts.insert(object->node);
  }
  Impairments hits;
  for (const FaultInterval& fault : run.faults) {
    if (!counts(fault) || !hits_api(run, fault)) continue;
    Impairment hit{{fault.injected, fault.effects.has(disk_lost) ? run.end : fault.over() + run.timers.kubelet_backoff_max + run.look},
                   fault.targets,
                   fault.id};
    std::erase_if(hit.nodes, [&](const std::string& node) {
      return !run.is_control_plane(node) || (!hosts.empty() && !hosts.contains(node) && fault.process != "etcd");
    });
    hit.time.end = std::min(hit.time.end, whole_again(run, layer, noticed_by(run, layer, fault)));
    if (!hit.nodes.empty()) hits.push_back(std::move(hit));
  }
  return hits;
}

/// The periods in which enough members of the layer are hit at once, given its initial size, or its size after a move of the planes.
Impairments enough_at_once(const JudgedRun& run, std::string_view layer, const Impairments& hits,
                           std::int64_t (*enough)(std::int64_t size)) {
  std::vector<std::pair<Duration, std::int64_t>> sizes;
  const bool can_move = run.last<history::DesiredTopology>() != nullptr;
  for (const Seen& event : run.events) {
    const Level* const level = event.level(layer);
    if (level != nullptr && (sizes.empty() || (can_move && sizes.back().second != level->wanted))) {
      sizes.emplace_back(sizes.empty() ? Duration::zero() : event.time, level->wanted);
    }
  }
  if (sizes.empty()) sizes.emplace_back(Duration::zero(), run.topology(layer == "api" ? "control_plane" : "etcd").value_or(3));
  Impairments found;
  for (std::size_t index = 0; index < sizes.size(); ++index) {
    for (Impairment one : at_once(hits, enough(sizes[index].second))) {
      one.time = {std::max(one.time.begin, sizes[index].first),
                  index + 1 < sizes.size() ? std::min(one.time.end, sizes[index + 1].first) : one.time.end};
      if (one.time.begin <= one.time.end) found.push_back(std::move(one));
    }
  }
  return found;
}

bool hits_member(const FaultInterval& fault) {
  return fault.effects.has(member_hit) || (fault.process.empty() && fault.effects.has_any({member_slowed, pods_deleted}));
}
bool stops_member(const FaultInterval& fault) { return hits_member(fault) && !is_mild(fault); }
/// How many members must be lost to lose the quorum.
std::int64_t blocking_members(std::int64_t size) { return (size + 1) / 2; }

const ImpairmentKind etcd_majority_down{
    "etcd_majority_down",
    "Faults have stopped or partitioned so many members of the cluster's etcd that it has no quorum. Lasts until those members can be "
    "back.",
    [](const JudgedRun& run) { return enough_at_once(run, "etcd", member_hits(run, "etcd", stops_member), blocking_members); }};

const ImpairmentKind etcd_majority_slowed{
    "etcd_majority_slowed", "Faults have slowed a member of the cluster's etcd, and the unaffected members do not form a quorum.",
    [](const JudgedRun& run) {
  const Impairments slowed = member_hits(run, "etcd", [](const FaultInterval& fault) { return hits_member(fault) && is_mild(fault); });
  Impairments found = enough_at_once(run, "etcd", member_hits(run, "etcd", hits_member), blocking_members);
  std::erase_if(found, [&slowed](const Impairment& one) { return !touches_any(slowed, one.time); });
  return found;
}};

const ImpairmentKind etcd_member_hit{"etcd_member_hit",
                                     "A fault stops, cuts off or slows a member of the cluster's etcd, until it can be back.",
                                     [](const JudgedRun& run) { return member_hits(run, "etcd", hits_member); }};

Impairments api_taken_by_faults(const JudgedRun& run) {
  const auto stops_server = [](const FaultInterval& fault) { return fault.process != "etcd" && !is_mild(fault); };
  return enough_at_once(run, "api", member_hits(run, "api", stops_server), [](std::int64_t all) { return all; }) +
         run.impairments(etcd_majority_down);
}

const ImpairmentKind api_servers_down{"api_servers_down",
                                      "Faults have stopped or cut off every API server, until one can be back; or etcd has no quorum. "
                                      "Servers then back off for about as long again.",
                                      [](const JudgedRun& run) {
  Impairments found = api_taken_by_faults(run) + seen_as("an outage of etcd", run.outages("etcd"));
  for (Impairment& one : found) one.time.end += std::min(one.time.length(), run.timers.kubelet_backoff_max);
  return found;
}};

Impairments find_real_api_server_starting(const JudgedRun& run) {
  std::vector<Interval> without_etcd = run.outages("etcd");
  std::erase_if(without_etcd, [](Interval time) { return time.length() <= outage_noticed_after; });  // an election restarts no server
  return starts_of_real_api_servers(run, api_taken_by_faults(run) + seen_as("an outage of etcd", without_etcd),
                                    run.timers.node_monitor_grace_period + 40s);
}
const ImpairmentKind real_api_server_starting{
    "real_api_server_starting",
    "The last 30 s of an outage of real API servers, if faults have stopped all of them or etcd's quorum, or etcd was down for more than "
    "5 s. The outage may begin up to `1x node_monitor_grace_period + 40s` after that.",
    find_real_api_server_starting};

bool has_real_kubelets(const JudgedRun& run) {
  const auto kubelet = run.header.binaries.find("kubelet");
  return kubelet != run.header.binaries.end() && kubelet->second.owner == "cluster";
}

const ImpairmentKind existing_api_away{
    "existing_api_away",
    "No API server of an existing cluster is ready. It lasts until all are, but at most 30 s longer, because a kubelet may know only one.",
    [](const JudgedRun& run) {
  if (!has_real_kubelets(run)) return Impairments();
  Impairments outages = run.impairments(impairment::api_outage);
  for (Impairment& outage : outages) outage.time.end = std::min<Duration>(whole_again(run, "api", outage.time.end), outage.time.end + 30s);
  return outages;
}};

const ImpairmentKind local_api_server_killed{"local_api_server_killed",
                                             "A fault keeps the API server on a node of an existing cluster down for 30 s or more. Lasts "
                                             "until all API servers are back, at most for the kubelet's longest backoff.",
                                             [](const JudgedRun& run) {
  if (!has_real_kubelets(run)) return Impairments();
  return member_hits(run, "api", [](const FaultInterval& fault) {
    return fault.process == "kube_apiserver" && fault.effects.has(process_ended) && fault.over() - fault.injected >= 30s;
  });
}};

const ImpairmentKind node_away{"node_away",
                               "A fault makes a node unreachable, wipes its disk, deletes its Node object or requests its replacement. "
                               "Lasts until the fault is reverted.",
                               [](const JudgedRun& run) {
  Impairments found;
  for (const FaultInterval& fault : run.faults) {
    const bool stays =
        fault.effects.has(machine_gone) || (!fault.healed && fault.effects.has_any({power_lost, disk_lost, node_deleted, node_marked}));
    if (stays || fault.effects.has_any({disk_lost, node_silent, node_deleted})) {
      found.push_back({{fault.injected, stays ? run.end : fault.over()}, fault.targets, fault.id});
    }
  }
  return found;
}};

Impairments find_pods_lost(const JudgedRun& run) {
  Impairments found;
  for (const Impairment& loss : run.impairments(impairment::node_lost)) {
    for (const std::string& node : loss.nodes) {
      Interval time{loss.time.begin, loss.time.end + 2 * run.timers.node_monitor_grace_period};
      for (const BudgetSeen* const budget : run.all<BudgetSeen>()) {
        if (budget->time > time.begin && std::ranges::count(budget->came, node, &BudgetSeen::Pod::node) > 0) {
          time.end = std::min(time.end, budget->time);
        }
      }
      found.push_back({time, {node}, loss.cause});
    }
  }
  return found;
}
const ImpairmentKind pods_lost{"pods_lost",
                               "A node is lost, until a pod on it is healthy again, and at most until two grace periods after the fault.",
                               find_pods_lost};

const ImpairmentKind node_held{"node_held", "A fault has drained, marked, disconnected or deleted a node, and has not been reverted.",
                               [](const JudgedRun& run) {
  Impairments held;
  for (const FaultInterval& fault : run.faults) {
    if (fault.effects.has_any({node_drained, node_marked, node_silent, node_deleted})) {
      held.push_back({{fault.injected, fault.healed.value_or(run.end)}, fault.targets, fault.id});
    }
  }
  return held;
}};

const ImpairmentKind disk_wiped{"disk_wiped", "A fault has wiped a node's disk. What was on it stays lost.", [](const JudgedRun& run) {
  Impairments wipes = during(run, Effects{disk_lost});
  std::erase_if(wipes, [&run](const Impairment& wipe) {
    const auto left_files_before = [&](const FaultInterval& fault) {
      return fault.injected <= wipe.time.end && std::ranges::count(run.all<Bystanders>(), fault.id, &Bystanders::subject) > 0;
    };
    return std::ranges::none_of(run.faults, left_files_before);
  });
  for (Impairment& wipe : wipes) wipe.time.end = run.end;
  return wipes;
}};

const ImpairmentKind control_plane_untainted{"control_plane_untainted",
                                             "A node of an existing cluster's control plane or etcd has no taint before the run. Lasts "
                                             "until the cluster is asked for another topology.",
                                             [](const JudgedRun& run) {
  const auto names = run.header.topology.find("untainted");
  if (names == run.header.topology.end()) return Impairments();
  Impairment found{{Duration::zero(), run.end}, {}, "a control plane without a taint"};
  boost::split(found.nodes, names->second, [](char letter) { return letter == ' '; });
  if (const auto desired_states = run.all<history::DesiredTopology>(); !desired_states.empty()) {
    found.time.end = desired_states.front()->time;
  }
  return Impairments{found};
}};

}  // namespace

std::vector<Waiver> waivers() {
  using namespace guarantee;
  using namespace impairment;
  std::vector<Waiver> table{
      {.name = "clocks_leapt", .because = "No program runs during skipped time.", .covers = {}, .impairment = &impairment::time_skipped},
      {.name = "real_api_server_starts",
       .because = "A real API server needs up to 30 s to start, and its clients as long to reconnect. No timer covers this.",
       .covers = {{&recovery_within_limit, "limit"}, {&subjects_recovered, "late"}},
       .impairment = &real_api_server_starting,
       .after = {.fixed = 30s}},
      {.name = "real_api_server_awaited",
       .because = "Clients of the API wait while a real API server starts.",
       .covers = {{&downtime_within_limit, "sum"}, {&downtime_within_limit, "gap"}},
       .impairment = &real_api_server_starting,
       .scope = Scope::subject},
      {.name = "quorum_taken",
       .because = "The faults themselves removed the quorum.",
       .covers = {{&never_below_quorum, ""}, {&no_outage_without_cause, "etcd"}},
       .impairment = &etcd_majority_down,
       .after = {.fixed = 3s, .elections = 2}},
      {.name = "etcd_election",
       .because = "When a member stops, returns or is slow, the others may have to elect a leader.",
       .covers = {{&never_below_quorum, ""},
                  {&no_outage_without_cause, "etcd"},
                  {&no_outage_without_cause, "etcd_client"},
                  {&no_outage_without_cause, "api"}},
       .impairment = &etcd_member_hit,
       .after = {.fixed = 3s, .elections = 2},
       .longest = Span{.fixed = 10s, .elections = 10}},
      {.name = "quorum_slowed",
       .because = "A very slow quorum serves no requests, and the record does not show how slow it was.",
       .covers = {{&never_below_quorum, ""}, {&no_outage_without_cause, "etcd"}, {&no_outage_without_cause, "etcd_client"}},
       .impairment = &etcd_majority_slowed,
       .after = {.fixed = 3s, .elections = 2},
       .leaves_doubt = true},
      {.name = "api_taken",
       .because = "The faults themselves stopped the API or etcd. An API server waits 20 s for etcd before it exits, and clients need time "
                  "to reconnect.",
       .covers = {{&no_outage_without_cause, "api"}, {&no_outage_without_cause, "api_client"}, {&no_outage_without_cause, "etcd_client"}},
       .impairment = &api_servers_down,
       .before = {.fixed = 3s},
       .after = {.fixed = 40s, .graces = 1}},
      {.name = "api_failover",
       .because = "Clients of an affected API server wait until they fail over to another one.",
       .covers = {{&no_outage_without_cause, "api_client"}},
       .impairment = &api_hit,
       .before = {.fixed = 3s},
       .after = {.fixed = 10s},
       .longest = Span{.fixed = 60s}},
      {.name = "kubelets_unheard",
       .because = "Heartbeats of kubelets whose API server is down are lost until they fail over to another one.",
       .covers = {{&blast_radius_kept, "not_ready"}, {&no_outage_without_cause, "node"}},
       .impairment = &api_stopped,
       .after = {.fixed = 10s, .leases = 1, .graces = 1}},
      {.name = "real_kubelets_back_off",
       .because = "A real kubelet learns from a watch that its Node is not Ready, and retries that watch after up to 60 s.",
       .covers = {{&no_outage_without_cause, "node"}},
       .impairment = &existing_api_away,
       .after = {.fixed = 60s, .graces = 1}},
      {.name = "local_kubelet_lists_again",
       .because = "A kubelet that uses its own node's API server waits up to 60 s twice: before it retries the watch of its Node, and "
                  "before it lists, when the new server rejects that watch as too old.",
       .covers = {{&no_outage_without_cause, "node"}},
       .impairment = &local_api_server_killed,
       .scope = Scope::subject,
       .after = {.fixed = 120s}},
      {.name = "kubelets_heard_late",
       .because = "Heartbeats that go through a slow API server may be late.",
       .covers = {{&blast_radius_kept, "not_ready"}, {&no_outage_without_cause, "node"}},
       .impairment = &api_hit,
       .after = {.graces = 1},
       .longest = Span{.fixed = 30s, .graces = 1}},
      {.name = "node_taken",
       .because = "The fault itself made the node unavailable.",
       .covers = {{&no_outage_without_cause, "node"}, {&no_outage_without_cause, "node_gone"}},
       .impairment = &node_away,
       .scope = Scope::subject,
       .after = {.fixed = 10s, .leases = 1, .graces = 2}},
      {.name = "node_replaced",
       .because = "An existing cluster's own controllers may replace a node that they cannot reach.",
       .covers = {{&nothing_left_behind, "replaced_node"}},
       .impairment = &node_unreachable,
       .scope = Scope::subject},
      {.name = "planes_shared_by_owner",
       .because = "The cluster's owner lets ordinary pods run on these nodes.",
       .covers = {{&planes_respected, "planes_mixed"}},
       .impairment = &control_plane_untainted,
       .scope = Scope::subject},
      {.name = "pods_taken",
       .because = "The fault itself stopped the pods.",
       .covers = {{&disruption_budget_kept, ""}},
       .impairment = &pods_lost,
       .scope = Scope::subject},
      {.name = "cordon_held",
       .because = "A node stays cordoned while its administrator wants that, or while a controller cannot finish its work on it.",
       .covers = {{&no_traces_left, "cordon"}},
       .impairment = &node_held,
       .scope = Scope::subject},
      {.name = "wiped_with_disk",
       .because = "What was on a disk that a fault wiped is gone.",
       .covers = {{&bystanders_unharmed, ""}},
       .impairment = &disk_wiped,
       .scope = Scope::subject},
      {.name = "metrics_out_of_reach",
       .because = "Without the API server's proxy, a controller's metrics may be out of reach.",
       .covers = {{&controllers_up, ""}},
       .impairment = &existing_api_away,
       .leaves_doubt = true},
      {.name = "roles_not_loaded",
       .because =
           "An API server that has just started denies calls until it has loaded the RBAC rules. The same call must be allowed later.",
       .covers = {{&no_forbidden_call, "denied_for_a_time"}},
       .impairment = &api_stopped,
       .after = {.fixed = 60s}},
  };
  std::ranges::move(subject_waivers(), std::back_inserter(table));
  std::ranges::move(controller_waivers(), std::back_inserter(table));
  return table;
}

}  // namespace skidpad::suites::core
