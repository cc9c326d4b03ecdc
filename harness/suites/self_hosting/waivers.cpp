// What excuses the bootstrapper and the checkpointer.
#include "harness/check/impairments.hpp"
#include "harness/check/tolerances.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

using enum history::Effect;

bool is_misleading(const FaultInterval& fault) { return fault.effects.has(calls_failing) && fault.process.empty(); }
const ImpairmentKind checkpointer_misled{"checkpointer_misled", "A fault gives a node's checkpointer wrong answers in place of the API's.",
                                         [](const JudgedRun& run) { return during(run, is_misleading); }};

Impairments find_checkpointer_hit(const JudgedRun& run) {
  std::set<std::string> nodes;
  for (const Checkpoint* const look : run.all<Checkpoint>()) nodes.insert(look->node);
  Impairments hits;
  for (const FaultInterval& fault : run.faults) {
    if (fault.process != "checkpointer" && !fault.effects.has_any({power_lost, files_unwritable})) continue;
    Impairment hit{{fault.injected, fault.over()}, fault.targets, fault.id};
    // A mishap that makes calls fail hits every node, but names only the node of its first call.
    if (fault.is_mishap() && fault.effects.has(calls_failing)) hit.nodes.insert(hit.nodes.end(), nodes.begin(), nodes.end());
    // A frozen kubelet restarts no checkpointer.
    for (const FaultInterval& other : run.faults) {
      if (fault.effects.has(process_ended) && other.process == "kubelet" && other.targets == fault.targets &&
          other.injected <= hit.time.end) {
        hit.time.end = std::max(hit.time.end, other.over());
      }
    }
    hits.push_back(std::move(hit));
  }
  return hits;
}
const ImpairmentKind checkpointer_hit{
    "checkpointer_hit", "A fault stops a node's checkpointer or fails its calls, powers the node off, or prevents writes to its disk.",
    find_checkpointer_hit};

/// Until the node's own checkpointer is back, nothing recreates the copies that were lost with the disk.
Impairments find_reinstalling(const JudgedRun& run) {
  Impairments wipes = from_then_on(run, {disk_lost});
  for (Impairment& wipe : wipes) {
    wipe.time.end = std::min(wipe.time.end, wipe.time.begin + run.timers.machine_provision_delay + run.timers.healer_never_joined_after);
    std::set<std::string> emptied, back;
    for (const Checkpoint* const look : run.all<Checkpoint>()) {
      if (look->time <= wipe.time.begin || !is_checkpointer(look->subject) || std::ranges::count(wipe.nodes, look->node) == 0) continue;
      if (look->copy == "none") emptied.insert(look->node);
      if (look->copy == "active" && emptied.contains(look->node) && back.insert(look->node).second && back.size() == wipe.nodes.size()) {
        wipe.time.end = std::min(wipe.time.end, look->time);
      }
    }
  }
  return wipes;
}
const ImpairmentKind reinstalling{"reinstalling", "A fault has wiped a node's disk, until its checkpointer has made its own copy again.",
                                  find_reinstalling};

const ImpairmentKind control_plane_wiped{
    "control_plane_wiped", "A fault wipes the disk of a control plane node, and half of them or more have been wiped by then.",
    [](const JudgedRun& run) {
  std::set<std::string> wiped;
  return during(run, [&](const FaultInterval& fault) {
    if (!fault.effects.has(disk_lost) || !run.hits_control_plane(fault)) return false;
    std::ranges::copy_if(fault.targets, std::inserter(wiped, wiped.end()),
                         [&run](const std::string& node) { return run.is_control_plane(node); });
    return 2 * std::ssize(wiped) >= run.topology("control_plane").value_or(1);
  });
}};

const ImpairmentKind disk_wiped{"disk_being_wiped", "A fault wipes a node's disk.",
                                [](const JudgedRun& run) { return during(run, Effects{disk_lost}); }};

Impairments find_program_frozen(const JudgedRun& run) {
  Impairments found;
  for (const FaultInterval& fault : run.faults) {
    if (!fault.effects.has(process_frozen)) continue;
    const std::string program = program_of(fault.process);
    std::set<std::string> pods;
    for (const Checkpoint* const look : run.all<Checkpoint>()) {
      if (fault.is_on(look->node) && (program == "workload" || look->subject.find("/" + program) != std::string::npos)) {
        pods.insert(look->subject);
      }
    }
    found.push_back({{fault.injected, fault.over()}, {pods.begin(), pods.end()}, fault.id});
  }
  return found;
}
const ImpairmentKind program_frozen{"program_frozen", "A fault freezes the process of a pod that has a checkpoint.", find_program_frozen};

const ImpairmentKind no_api_server{"no_api_server", "No API server is ready.",
                                   [](const JudgedRun& run) { return seen_as("an outage of the API", run.outages("api")); }};

const ImpairmentKind bootstrap_hit{"bootstrap_hit", "A fault affects the API or skidpad-bootstrap.", [](const JudgedRun& run) {
  return run.impairments(impairment::api_hit) +
         during(run, [](const FaultInterval& fault) { return fault.process == "skidpad_bootstrap"; });
}};

bool has_left_at(const JudgedRun& run, const Pivot& look) {
  const Pivot* before = nullptr;
  for (const Pivot* const earlier : run.all<Pivot>()) {
    before = earlier->subject == look.subject && earlier->time < look.time ? earlier : before;
  }
  return before != nullptr && before->temporary > 0;
}

Impairments find_temporary_hit(const JudgedRun& run) {
  const auto ends_just_before_pivot = [&run](const FaultInterval& fault) {
    const auto leaves = [&fault](const Pivot* look) {
      return look->temporary == 0 && Interval{fault.injected, fault.over() + 20s}.contains(look->time);
    };
    return fault.process == "skidpad_bootstrap" && std::ranges::any_of(run.all<Pivot>(), leaves);
  };
  Impairments hits = run.impairments(impairment::api_hit) + during(run, ends_just_before_pivot);
  // A component that has taken a Lease over, and is hit before we observe that, cannot release the Lease either.
  for (const Pivot* const look : run.all<Pivot>()) {
    for (const Impairment& hit : look->temporary == 0 ? run.impairments(impairment::control_plane_impaired) : Impairments()) {
      if (hit.time.begin >= look->time && has_left_at(run, *look)) hits.push_back({hit.time, {look->subject}, hit.cause});
    }
  }
  return hits;
}
const ImpairmentKind temporary_hit{"temporary_control_plane_hit",
                                   "A fault affects the node of the temporary control plane, or skidpad-bootstrap in the last 20 s before "
                                   "the pivot, or any part of the control plane after it.",
                                   find_temporary_hit};

/// A scheduler or controller-manager that hangs is just what a rescue is for.
Impairments find_rescue_hindered(const JudgedRun& run) {
  Impairments hits = run.impairments(checkpointer_hit);
  std::erase_if(hits, [&run](const Impairment& hit) {
    return std::ranges::none_of(hit.nodes, [&run](const std::string& node) { return run.is_control_plane(node); });
  });
  return hits + during(run, [&run](const FaultInterval& fault) {
    const bool is_frozen = fault.effects.has(process_frozen);
    if (fault.process == "kubelet") return !is_frozen || fault.targets.size() > 1 || run.topology("control_plane") < 3;
    return hits_api(run, fault) || fault.effects.has_any({scheduler_unwanted, node_drained}) ||
           (fault.layer == "controllers" && !is_frozen);
  });
}
const ImpairmentKind rescue_hindered{
    "rescue_hindered",
    "A fault affects the API or a checkpointer, or kills a scheduler or controller-manager, or an administrator scales it to zero.",
    find_rescue_hindered};

Impairments find_server_hit(const JudgedRun& run) {
  Impairments hits = during(run, [&run](const FaultInterval& fault) { return hits_api(run, fault); });
  for (Impairment outage : seen_as("an outage of etcd", run.outages("etcd"))) {
    for (const CertificateShown* const shown : run.all<CertificateShown>()) outage.nodes.push_back(shown->subject);
    hits.push_back(std::move(outage));
  }
  for (const CertificateShown* const shown : run.all<CertificateShown>()) {
    for (Impairment& hit : hits) {
      // Earlier releases did not record where a server is.
      if (shown->node.empty() && !shown->error.empty()) hit.nodes.push_back(shown->subject);
    }
  }
  return hits;
}
const ImpairmentKind server_hit{
    "server_hit",
    "A fault affects a control plane node, or the API server or etcd member on it; or etcd has no quorum, without which API servers exit.",
    find_server_hit};

Impairments find_bootstrap_retries(const JudgedRun& run) {
  const Impairments losses = during(run, Effects{power_lost, disk_lost});
  std::set<std::string> temporary;
  std::optional<Duration> left;
  Impairments found;
  for (const Pivot* const look : run.all<Pivot>()) {
    if (look->temporary == 0 && temporary.erase(look->subject) > 0) left = look->time;
    if (look->temporary == 0 || !temporary.insert(look->subject).second || !left) continue;
    const Interval pause{*std::exchange(left, std::nullopt), look->time};
    const auto is_in_pause = [pause](const Impairment& loss) { return pause.contains(loss.time.begin); };
    if (std::ranges::any_of(losses, is_in_pause)) continue;
    found.push_back({pause, {}, "a failed bootstrap"});
  }
  return found;
}
const ImpairmentKind bootstrap_failed{
    "bootstrap_failed",
    "The temporary control plane is gone until it comes back by itself, without a loss of power or of a disk in between.",
    find_bootstrap_retries};

Impairments find_successors_unseen(const JudgedRun& run) {
  Impairments found;
  for (const Checkpoint* const look : run.all<Checkpoint>()) {
    const Interval lately{look->time - checkpoint_seen_late(run), look->time};
    if (is_checkpointer(look->subject) && look->is_parent_there()) found.push_back({lately, {look->node}, "a new checkpointer"});
  }
  return found;
}
const ImpairmentKind successor_unseen{
    "successor_unseen", "The tolerance `checkpoint_seen_late` before skidpad sees a node's checkpointer pod.", find_successors_unseen};

Impairments find_server_pods_ready(const JudgedRun& run) {
  std::vector<Interval> moments;
  for (const Checkpoint* const look : run.all<Checkpoint>()) {
    if (is_api_server(look->subject) && (look->parent == "ready" || look->ready)) moments.push_back({look->time, look->time});
  }
  return seen_as("a new API server", moments);
}
const ImpairmentKind server_pod_ready{"api_server_pod_ready", "The moment at which skidpad sees that an API server's pod is Ready.",
                                      find_server_pods_ready};

Impairments find_servers_back(const JudgedRun& run) {
  std::vector<Interval> moments;
  std::int64_t healthy = 0;
  for (const Level* const level : run.all<Level>()) {
    if (level->subject == "api" && std::exchange(healthy, level->healthy) < level->healthy) moments.push_back({level->time, level->time});
  }
  return seen_as("the return of an API server", moments);
}
const ImpairmentKind server_back{"api_server_back", "The moment at which one more API server answers.", find_servers_back};

Impairments find_no_server_pod(const JudgedRun& run) {
  std::set<std::string> ready;
  std::vector<Interval> moments;
  for (const Checkpoint* const look : run.all<Checkpoint>()) {
    if (ready.empty() && look->time > 0s) moments.push_back({look->time, look->time});
    if (is_api_server(look->subject) && look->parent == "ready" && !look->leaves) ready.insert(look->subject);
    else ready.erase(look->subject);
  }
  return seen_as("an outage of the API", moments);
}
const ImpairmentKind no_server_pod{"no_api_server_pod", "A checkpoint or its pod changes while no API server's pod is Ready.",
                                   find_no_server_pod};

}  // namespace

std::vector<Waiver> waivers() {
  using namespace guarantee;
  using namespace core::guarantee;
  return {
      {.name = "checkpointer_held_up",
       .because = "The node's checkpointer does not run, or cannot read or write.",
       .covers = {{&checkpoints_follow, "missing"},
                  {&checkpoints_follow, "idle"},
                  {&checkpoints_follow, "doubled"},
                  {&checkpoints_follow, "unstartable"},
                  {&checkpoints_follow, "partial"},
                  {&checkpoints_follow, "premature"},
                  {&checkpoints_follow, "stale"},
                  {&checkpoints_follow, "litter"},
                  {&checkpoints_follow, "stopped_in_grace"},
                  {&checkpoints_follow, "stopped_in_vain"},
                  {&checkpoints_follow, "removed_late"},
                  {&no_double_control_plane, "doubled"}},
       .impairment = &checkpointer_hit,
       .scope = Scope::subject,
       .after = {.fixed = 3s}},
      {.name = "answers_doubted",
       .because = "A checkpointer leaves its checkpoints unchanged while the API's responses are inconsistent.",
       .covers = {{&checkpoints_follow, "removed_late"}, {&checkpoints_follow, "missing"}},
       .impairment = &checkpointer_misled,
       .scope = Scope::subject,
       .after = {.fixed = 3s}},
      {.name = "copies_went_with_disk",
       .because = "The node's checkpoints were wiped with its disk.",
       .covers = {{&checkpoints_follow, ""}},
       .impairment = &reinstalling,
       .scope = Scope::subject},
      {.name = "grace_cut_by_wipe",
       .because = "The checkpoint was wiped with the disk before its grace period ended.",
       .covers = {{&checkpoints_follow, "removed_early"}},
       .impairment = &disk_wiped,
       .scope = Scope::subject,
       .before = {.fixed = 60s},
       .after = {.fixed = 5s}},
      {.name = "node_cut_off",
       .because = "The node's checkpointer cannot reach the API, and the API does not show its pods as Ready.",
       .covers = {{&checkpoints_follow, "removed_late"},
                  {&checkpoints_follow, "stopped_in_vain"},
                  {&no_double_control_plane, "doubled"},
                  {&pivoted_when_ready, "left_without"}},
       .impairment = &impairment::node_unreachable,
       .scope = Scope::subject,
       .after = {.fixed = 3s}},
      {.name = "events_heard_together",
       .because = "After an outage of the API, Events of different times arrive together.",
       .covers = {{&checkpoints_follow, "two_checkpointers"}},
       .impairment = &no_api_server,
       .after = {.fixed = 10s}},
      {.name = "port_kept",
       .because = "A frozen process keeps its port, so its checkpoint cannot start.",
       .covers = {{&checkpoints_follow, "idle"}},
       .impairment = &program_frozen,
       .scope = Scope::subject},
      {.name = "bootstrapped_again",
       .because =
           "A control plane that has lost its disks needs a temporary one again, and the holders of its restored Leases no longer exist.",
       .covers = {{&pivoted_when_ready, "came_back"}, {&pivoted_when_ready, "lease_kept"}},
       .impairment = &control_plane_wiped,
       .after = {.fixed = 300s}},
      {.name = "pivot_interrupted",
       .because = "An interrupted bootstrap cannot finish or hand over in the usual way.",
       .covers = {{&etcd_handed_over, "no_write"}, {&etcd_handed_over, "left_leading"}},
       .impairment = &bootstrap_hit,
       .before = {.fixed = 3s},
       .after = {.fixed = 10s}},
      {.name = "lease_holder_hit",
       .because = "An interrupted temporary control plane cannot release its Leases.",
       .covers = {{&pivoted_when_ready, "lease_kept"}},
       .impairment = &temporary_hit,
       .scope = Scope::subject},
      {.name = "rescue_held_up",
       .because = "A rescue pod cannot start or stop in time.",
       .covers = {{&rescues_patient, "left_lost"}, {&rescues_patient, "reported_late"}, {&rescues_patient, "stopped_early"}},
       .impairment = &rescue_hindered},
      {.name = "server_away",
       .because = "A server that is down cannot complete a TLS handshake.",
       .covers = {{&certificates_renewed, "handshake"}},
       .impairment = &server_hit,
       .scope = Scope::subject,
       .after = {.fixed = 10s, .restarts = 1}},
      {.name = "bootstrap_retried",
       .because = "A bootstrap that fails removes its temporary control plane, and the next one does not know which Leases that held.",
       .covers = {{&pivoted_when_ready, "left_early"}, {&pivoted_when_ready, "left_without"}, {&pivoted_when_ready, "lease_kept"}},
       .impairment = &bootstrap_failed},
      {.name = "successor_heard_first",
       .because = "A checkpointer may hear of its successor before skidpad does.",
       .covers = {{&checkpoints_follow, "left_first"}},
       .impairment = &successor_unseen,
       .scope = Scope::subject},
      {.name = "api_server_heard_first",
       .because = "A checkpointer may hear of another API server before skidpad does.",
       .covers = {{&checkpoints_follow, "last_api_server"}},
       .impairment = &server_pod_ready,
       .before = {.fixed = 3s}},
      {.name = "question_still_open",
       .because = "skidpad's request from the outage may still hang, while the checkpointer already has an answer.",
       .covers = {{&checkpoints_follow, "removed_unconfirmed"}},
       .impairment = &server_back,
       .after = {.fixed = 3s}},
      {.name = "events_sent_together",
       .because = "A checkpointer sends the Events that it had to hold back all at once.",
       .covers = {{&checkpoints_follow, "two_checkpointers"}},
       .impairment = &no_server_pod,
       .after = {.fixed = 3s}},
  };
}

}  // namespace skidpad::suites::self_hosting
