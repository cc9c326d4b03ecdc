// What excuses the health checker and its agents.
#include "harness/check/impairments.hpp"
#include "harness/suites/health_checks/story.hpp"

namespace skidpad::suites::health_checks {
namespace {

/// The harness' watches, and those of the controller and the agents, break when the API server that they use goes away.
Impairments api_server_losses(const JudgedRun& run) {
  std::vector<Interval> moments;
  std::int64_t healthy = 0;
  for (const Level* const level : run.all<Level>()) {
    if (level->subject == "api" && std::exchange(healthy, level->healthy) > level->healthy) moments.push_back({level->time, level->time});
  }
  for (const KubernetesEvent* const event : run.all<KubernetesEvent>()) {  // an API server may be replaced between two polls
    if (event->time > run.period().begin && event->reason == "Killing" && event->subject.starts_with("Pod/kube-apiserver-")) {
      moments.push_back({event->time, event->time});
    }
  }
  return seen_as("the loss of an API server", moments);
}

bool hits_agent(const FaultInterval& fault) {
  const auto is_agent = [](const std::string& subject) { return subject.starts_with("Pod/kube-system/health-agent-"); };
  return fault.process == "health_agent" || (fault.effects.has_any({Effect::process_ended, Effect::process_frozen, Effect::pods_deleted}) &&
                                             std::ranges::any_of(fault.blast_radius, is_agent));
}

const ImpairmentKind watches_broken{
    "health_watches_broken", "The API is impaired, or an API server has just been stopped or become unready.",
    [](const JudgedRun& run) { return run.impairments(impairment::api_impaired) + api_server_losses(run); }};

const ImpairmentKind checker_hindered{
    "health_checker_hindered",
    "The control plane is impaired, an API server has just been stopped or become unready, or a fault affects the health checker.",
    [](const JudgedRun& run) { return hindrances_of(run, checker_word) + api_server_losses(run); }};

const ImpairmentKind checker_starting{
    "health_checker_starting",
    "Until the health checker has its first leader, or the cluster its first steady state; and the moment of each later change of its "
    "leader, once an administrator has asked for an upgrade or a drain.",
    [](const JudgedRun& run) {
  const std::vector<Duration> changes = run.handovers(program_of(checker_word));
  std::vector<Interval> times;
  if (!changes.empty()) times.push_back({0s, run.period().length() > 0s ? std::min(changes.front(), run.period().begin) : changes.front()});
  for (const Duration time : changes) {
    if (touches_any(from_then_on(run, {Effect::upgrade_asked, Effect::node_drained}), {time, time})) {
      times.push_back({time - run.timers.leader_lease_duration, time});
    }
  }
  return seen_as("the start of the health checker", times);
}};

const ImpairmentKind views_apart{
    "health_views_apart",
    "A fault cuts or degrades links between nodes, starves a node of CPU, memory or disk time, or hits a health agent.",
    [](const JudgedRun& run) {
  return during(run, [](const FaultInterval& fault) {
    const bool cuts_links = fault.effects.has(Effect::node_silent) && fault.process.empty() &&
                            !fault.effects.has_any({Effect::power_lost, Effect::machine_gone});
    return cuts_links || is_mild(fault) || hits_agent(fault);
  });
}};

const ImpairmentKind host_hit{
    "health_host_hit",
    "A fault ends processes or pods on a node. If it hits the kubelet, the Node or the disk, for `node_monitor_grace_period` longer.",
    [](const JudgedRun& run) {
  using enum Effect;
  Impairments of_kubelet = during(run, [](const FaultInterval& fault) {
    return fault.process == "kubelet" || fault.effects.has_any({node_silent, node_deleted, disk_lost, files_unwritable});
  });
  for (Impairment& hit : of_kubelet) hit.time.end += run.timers.node_monitor_grace_period;
  return of_kubelet + during(run, Effects{process_ended, pods_deleted, member_damaged});
}};

const ImpairmentKind anything_hit{"health_anything_hit", "Any fault that has an effect on the cluster.", [](const JudgedRun& run) {
  return during(run, [](const FaultInterval& fault) { return fault.effects != Effects(); });
}};

std::set<std::string> checked_components(const JudgedRun& run) {
  constexpr std::string_view programs[] = {"etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"};
  std::set<std::string> subjects;
  for (const MemberSeen* const seen : run.all<MemberSeen>()) {
    const std::string name = member_of(seen->subject);
    const auto runs = [&name](std::string_view program) {
      return name.starts_with(program) || name.starts_with("kube-" + std::string(program));
    };
    if (seen->subject.starts_with("kube-system/") && name != seen->node && std::ranges::any_of(programs, runs)) {
      subjects.insert(seen->subject);
    }
  }
  return subjects;
}

const ImpairmentKind checked_member_hit{"health_member_hit",
                                        "A fault has an effect on the member's node. For etcd and the components of the control plane, "
                                        "also a fault that takes etcd or the API away.",
                                        [](const JudgedRun& run) {
  const std::set<std::string> components = checked_components(run);
  Impairments of_api = during(run, [&run](const FaultInterval& fault) {
    return hits_api(run, fault) &&
           touches_any(run.impairments(impairment::api_outage), {fault.injected, fault.over() + outage_noticed_after});
  });
  for (Impairment& hit : of_api) hit.nodes.assign(components.begin(), components.end());
  return run.impairments(anything_hit) + of_api;
}};

Impairments find_recoveries_hindered(const JudgedRun& run) {
  std::set<std::string> members, of_etcd;
  for (const MemberStatus* const status : run.all<MemberStatus>()) {
    members.insert(status->subject);
    if (status->recovery.find("etcd") != std::string::npos) of_etcd.insert(status->subject);
  }
  const Impairments shared = during(run, [&run](const FaultInterval& fault) {
    return fault.effects.has_any({Effect::provider_failing, Effect::backups_troubled}) ||
           (fault.effects != Effects() && run.hits_control_plane(fault));
  });
  const Impairments& any = run.impairments(anything_hit);
  return any + applied_to(any, {of_etcd.begin(), of_etcd.end()}) + applied_to(shared, {members.begin(), members.end()});
}

const ImpairmentKind recovery_hindered{"health_recovery_hindered",
                                       "A fault affects the member's node, the control plane, the machine provider or the object store. "
                                       "For a member of etcd, any node counts.",
                                       find_recoveries_hindered};

const ImpairmentKind clock_off{"health_clock_wrong", "A fault moves the clock of the health checker, or of a control plane node.",
                               [](const JudgedRun& run) {
  return during(run, [&run](const FaultInterval& fault) {
    return fault.effects.has(Effect::clock_wrong) && run.hits_control_plane(fault) &&
           (fault.process.empty() || fault.process == checker_word);
  });
}};

const ImpairmentKind restart_delayed{"container_in_backoff",
                                     "A container has ended that was restarted before, for the kubelet's back-off: its first wait, doubled "
                                     "for each further restart up to its longest. A real kubelet may take 15 s more.",
                                     [](const JudgedRun& run) {
  const Duration resync = run.header.driver == "kind" || run.header.driver == "remote" ? 15s : 0s;
  std::map<std::string, const MemberSeen*> last;
  Impairments found;
  for (const MemberSeen* const now : run.all<MemberSeen>()) {
    const MemberSeen* const before = std::exchange(last[now->subject], now);
    if (before == nullptr || !before->running || now->running || now->restarts <= 0) continue;
    const Duration wait =
        std::min(run.timers.kubelet_backoff_initial * (1 << std::min<std::int64_t>(now->restarts - 1, 16)), run.timers.kubelet_backoff_max);
    found.push_back({{now->time, now->time + wait + resync}, {now->subject}, "the kubelet's back-off"});
  }
  return found;
}};

using Rules = std::vector<Waiver::Covered>;

Rules rules_of(std::initializer_list<std::pair<const GuaranteeType*, std::vector<std::string_view>>> guarantees) {
  Rules all;
  for (const auto& [type, rules] : guarantees) {
    for (const std::string_view rule : rules) all.push_back({type, rule});
  }
  return all;
}

}  // namespace

std::vector<Waiver> waivers() {
  using namespace guarantee;
  const Rules delays =
      rules_of({{&health_reporters, {"too_few", "not_own_host", "barred", "lost"}},
                {&health_states_true,
                 {"unnoticed", "not_cleared", "false_alarm", "healthy_too_soon", "window_overrun", "window_cut", "mark_ignored",
                  "mark_outlived", "member_overlooked"}},
                {&unhealthy_replaced, {"not_begun", "not_ended", "not_running"}},
                {&replacements_audited, {"missing"}},
                {&host_loss_noticed, {"too_late", "too_soon"}},
                {&bad_health_input_refused, {"quorum_accepted", "quorum_refused", "annotation_ignored", "report_accepted"}}});
  return {
      {.name = "health_checker_waits",
       .because = "Statuses are out of date while a fault affects the health checker or the API, and until its watches are back.",
       .covers = delays,
       .impairment = &checker_hindered,
       .after = {.fixed = 30s, .leases = 1}},
      {.name = "health_checker_starts",
       .because = "Nothing is checked until an instance of the health checker leads.",
       .covers = delays,
       .impairment = &checker_starting},
      {.name = "health_steps_unseen",
       .because = "When its watches break, the harness sees only the last of several statuses, and sees it late.",
       .covers = rules_of({{&health_states_true, {"outvoted", "wrong_window"}},
                           {&replacements_audited, {"untrue", "twice"}},
                           {&healthy_left_alone, {"order_unseen"}}}),
       .impairment = &watches_broken,
       .after = {.fixed = 30s}},
      {.name = "health_views_differ",
       .because = "The harness reaches pods and agents that the reporters and the health checker do not. A container that its own host "
                  "reaches must still not be ended.",
       .covers = rules_of({{&health_reporters, {"too_few", "not_own_host"}},
                           {&health_states_true, {"unnoticed", "not_cleared", "false_alarm", "healthy_too_soon", "window_overrun"}},
                           {&healthy_left_alone, {"reachable"}},
                           {&unhealthy_replaced, {"not_begun", "not_ended", "not_running", "name_lost"}},
                           {&host_loss_noticed, {"too_soon"}},
                           {&bad_health_input_refused, {"report_accepted"}}}),
       .impairment = &views_apart,
       .after = {.fixed = 30s, .graces = 1}},
      {.name = "checked_member_taken",
       .because = "The fault itself ended the container, or kept its kubelet from starting it and reporting that.",
       .covers = rules_of({{&healthy_left_alone, {"killed", "order_unseen"}},
                           {&unhealthy_replaced, {"not_begun", "not_ended", "not_running", "address_lost"}}}),
       .impairment = &host_hit,
       .scope = Scope::subject,
       .after = {.fixed = 10s}},
      {.name = "hidden_member_hit",
       .because = "The harness cannot probe what listens only on its host's loopback, so a fault is the only evidence of its failure.",
       .covers = {{&healthy_left_alone, "unexplained"}},
       .impairment = &checked_member_hit,
       .scope = Scope::subject,
       .after = {.fixed = 2min}},
      {.name = "member_recovery_held_up",
       .because = "A restore, a join or an upgrade may have to wait for the end of a fault.",
       .covers = {{&health_states_true, "recovery_endless"}},
       .impairment = &recovery_hindered,
       .scope = Scope::subject},
      {.name = "health_deadlines_misdated",
       .because = "The deadline of a recovery, and the time of the last replacement, are dates in the API.",
       .covers = {{&healthy_left_alone, "in_recovery"}, {&replacements_limited, "storm"}, {&health_quorum_kept, "at_once"}},
       .impairment = &clock_off},
      {.name = "kubelet_backs_off",
       .because = "A container is recreated by its kubelet, which delays every restart but the first.",
       .covers = {{&unhealthy_replaced, "not_running"}},
       .impairment = &restart_delayed,
       .scope = Scope::subject},
  };
}

}  // namespace skidpad::suites::health_checks
