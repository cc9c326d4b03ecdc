// What excuses the node healer and the pod spreader.
#include "harness/check/impairments.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

using enum history::Effect;

const ImpairmentKind healer_hindered{"healer_hindered",
                                     "The control plane is impaired, or a fault affects the node healer, until an instance leads again.",
                                     [](const JudgedRun& run) { return hindrances_of(run, "node_healer"); }};

const ImpairmentKind provider_fails{"provider_fails", "A fault makes calls to the machine provider fail.",
                                    [](const JudgedRun& run) { return during(run, Effects{provider_failing}); }};

const ImpairmentKind machine_destroyed{"machine_destroyed", "A fault has destroyed a node's machine. It stays destroyed.",
                                       [](const JudgedRun& run) { return from_then_on(run, {machine_gone}); }};

/// The garbage collector may delete the pods of a deleted Node until its kubelet has registered it again.
Impairments find_node_deleted(const JudgedRun& run) {
  Impairments deletions = from_then_on(run, {node_deleted});
  for (Impairment& deletion : deletions) {
    for (const Seen& event : run.events) {
      const bool is_back = event.node() != nullptr && event.node()->change == "added" && event.time > deletion.time.begin &&
                           std::ranges::count(deletion.nodes, event.node()->name()) > 0;
      if (is_back) deletion.time.end = std::min(deletion.time.end, event.time);
    }
  }
  return deletions;
}
const ImpairmentKind node_object_deleted{"node_deleted", "A fault has deleted a Node object, until its kubelet registers it again.",
                                         find_node_deleted};

/// Only a healer that saw a Node before its deletion knows its labels, and a replacement may be deleted before it has any.
Impairments find_labels_lost(const JudgedRun& run) {
  const auto only_fails_calls = [&run](const Impairment& one) { return is_caused_by(run, one, calls_failing); };
  const bool has_seen_all =
      std::ranges::all_of(run.impairments(healer_hindered), only_fails_calls) && run.handovers("node-healer").size() <= 1;
  const std::vector<Remediation> all = remediations(run);
  Impairments losses = from_then_on(run, {node_deleted});
  for (Impairment& loss : losses) {
    for (const std::string& node : std::vector(loss.nodes)) {
      if (!has_seen_all || (node != place_of(node) && was_being_replaced(all, node, loss.time.begin))) {
        loss.nodes.push_back(lineage_of(node));
      }
    }
  }
  return losses;
}
const ImpairmentKind labels_lost{"labels_lost",
                                 "A fault has deleted a Node object and its labels. Its replacements lose them too if the node healer was "
                                 "stopped, could not reach the API, or had not yet labelled the node.",
                                 find_labels_lost};

const ImpairmentKind being_replaced{"being_replaced", "The node healer reports that it replaces a worker.", [](const JudgedRun& run) {
  Impairments found;
  for (const Remediation& one : remediations(run)) {
    found.push_back({{one.started, one.ended.value_or(run.end)}, {one.node}, "the replacement of " + one.node});
  }
  return found;
}};

Impairments find_worker_awaited(const JudgedRun& run) {
  Impairments waits =
      during(run, [](const FaultInterval& fault) { return fault.effects.has(worker_added) || fault.kind == "abandon_worker"; });
  for (Impairment& wait : waits) {
    const auto joins = [&wait](const Seen& event) {
      return event.time > wait.time.begin && event.worker() != nullptr && event.worker()->change == "added";
    };
    const auto joined = std::ranges::find_if(run.events, joins);
    wait.time.end = std::max(wait.time.end, std::min(joined == run.events.end() ? run.end : joined->time,
                                                     wait.time.begin + 6 * run.timers.healer_never_joined_after));
  }
  return waits;
}
const ImpairmentKind worker_awaited{"worker_awaited",
                                    "A fault adds a machine for a worker, until a worker joins or the node healer has tried five machines.",
                                    find_worker_awaited};

Impairments find_workers_added(const JudgedRun& run) {
  Impairments orders = from_then_on(run, {worker_added});
  for (std::size_t index = 0; index < orders.size(); ++index) orders[index].nodes = {counted(index + 1, "more worker")};
  return orders;
}
const ImpairmentKind workers_added{"workers_added", "Faults have added workers. Applies to the machines of as many workers.",
                                   find_workers_added};

const ImpairmentKind control_plane_disk_lost{"control_plane_disk_lost", "A fault wipes the disk of a control plane node.",
                                             [](const JudgedRun& run) {
  return during(run, [&run](const FaultInterval& it) { return it.effects.has(disk_lost) && run.hits_control_plane(it); });
}};

const ImpairmentKind healer_replacing{"healer_replacing", "The node healer reports that it replaces a worker. Applies to the node healer.",
                                      [](const JudgedRun& run) { return applied_to(run.impairments(being_replaced), {"node-healer"}); }};

}  // namespace

std::vector<Waiver> waivers() {
  using namespace guarantee;
  using namespace core::guarantee;
  return {
      {.name = "healer_held_up",
       .because = "The node healer cannot act, and then backs off.",
       .covers = {{&healer_prompt, ""},
                  {&healer_persistent, ""},
                  {&replaced_nodes_cleared, "pod_stays"},
                  {&fuse_told, ""},
                  {&healer_metrics_exact, ""}},
       .impairment = &healer_hindered,
       .after = {.leases = 1, .backoff = true}},
      {.name = "provider_away",
       .because = "The node healer cannot list, delete or create machines, and then backs off.",
       .covers = {{&healer_prompt, ""},
                  {&healer_persistent, "no_order"},
                  {&healer_persistent, "no_end"},
                  {&healer_persistent, "no_retry"},
                  {&replaced_nodes_cleared, "pod_stays"},
                  {&fuse_told, ""},
                  {&healer_metrics_exact, "gauge"}},
       .impairment = &provider_fails,
       .after = {.backoff = true}},
      {.name = "healer_lost_track",
       .because = "A node healer that restarts or takes over knows only what was persisted, and its Events may arrive late.",
       .covers = {{&healer_patient, "given_up_early"},
                  {&nodes_replaced_exactly, "counter"},
                  {&dark_zone_left_alone, ""},
                  {&machines_match_nodes, "other_pool"}},
       .impairment = &healer_hindered,
       .after = {.leases = 1}},
      {.name = "machine_known_gone",
       .because = "A worker whose machine no longer exists cannot come back.",
       .covers = {{&healer_patient, "too_soon"}},
       .impairment = &machine_destroyed,
       .scope = Scope::subject},
      {.name = "deleted_by_fault",
       .because = "The fault deleted the Node, and the garbage collector deleted its pods. The node healer did neither.",
       .covers = {{&replaced_nodes_cleared, "not_cordoned"}, {&machine_gone_first, ""}},
       .impairment = &node_object_deleted,
       .scope = Scope::subject},
      {.name = "silenced_while_drained",
       .because = "A fault made the worker unreachable before it could be drained.",
       .covers = {{&drained_before_replaced, "not_drained"}},
       .impairment = &impairment::node_lost,
       .scope = Scope::subject,
       .after = {.fixed = 10s, .graces = 1}},
      {.name = "labels_went_with_node",
       .because = "The labels of a deleted Node cannot be recovered.",
       .covers = {{&machines_match_nodes, "unlabelled"},
                  {&machines_match_nodes, "label_lost"},
                  {&machines_match_nodes, "pool_overwritten"},
                  {&machines_match_nodes, "other_pool"}},
       .impairment = &labels_lost,
       .scope = Scope::subject},
      {.name = "worker_replaced",
       .because = "A worker that is replaced stops being Ready.",
       .covers = {{&no_outage_without_cause, "node"}, {&no_outage_without_cause, "node_gone"}},
       .impairment = &being_replaced,
       .scope = Scope::subject,
       .before = {.fixed = 3s}},
      {.name = "healer_has_work",
       .because = "The node healer reconciles more often while it replaces a worker.",
       .covers = {{&controllers_rest, "restless"}},
       .impairment = &healer_replacing,
       .scope = Scope::subject},
      {.name = "machine_not_joined",
       .because = "The node healer counts a machine that has not joined as unhealthy, and the API has no Node for it.",
       .covers = {{&healer_metrics_exact, "gauge"}},
       .impairment = &worker_awaited,
       .after = {.polls = 4}},
      {.name = "worker_ordered",
       .because = "A worker that an administrator adds needs a machine, and may need several tries.",
       .covers = {{&machine_requests_bounded, "too_many"}},
       .impairment = &workers_added,
       .scope = Scope::subject},
      {.name = "pods_restored",
       .because = "A restored snapshot may replace each pod once.",
       .covers = {{&moves_bounded, "once_more"}},
       .impairment = &control_plane_disk_lost,
       .after = {.fixed = 10min}},
  };
}

}  // namespace skidpad::suites::node_healing
