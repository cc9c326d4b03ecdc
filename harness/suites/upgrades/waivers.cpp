// What excuses the version operator.
#include "harness/check/impairments.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/upgrades/judges.hpp"
#include "harness/suites/upgrades/judges/instances.hpp"

namespace skidpad::suites::upgrades {
namespace {

using enum history::Effect;

Impairments find_instance_hit(const JudgedRun& run) {
  std::set<std::string> components;
  for (const InstanceSeen* const seen : run.all<InstanceSeen>()) components.insert(seen->subject.substr(0, seen->subject.find('/')));
  Impairments hits;
  for (const FaultInterval& fault : run.faults) {
    const std::string program = program_of(fault.process);
    const bool takes_node = fault.effects.has_any({disk_lost, node_silent, node_deleted, node_marked});
    Impairment hit{{fault.injected, fault.effects.has(machine_gone) ? run.end : fault.over()},
                   takes_node ? fault.targets : std::vector<std::string>(),
                   fault.id};
    for (const std::string& node : fault.targets) {
      for (const std::string& component : components) {
        if (takes_node || component == program) hit.nodes.push_back(component + "/" + node);
      }
    }
    if (!hit.nodes.empty()) hits.push_back(std::move(hit));
  }
  return hits;
}
const ImpairmentKind instance_hit{
    "instance_hit", "A fault affects an instance of a component or its node. A machine that is destroyed stays so.", find_instance_hit};

Impairments find_upgrading(const JudgedRun& run) {
  constexpr Duration standstill_max = 15min;
  Periods under_way;
  for (const ClusterVersion* const status : run.all<ClusterVersion>()) {
    under_way.set(status->time,
                  status->is("Progressing") || !status->going_to.empty() || !status->of_etcd().to.empty() || !status->etcd_back.empty());
  }
  // The operator's status counts only while it makes progress.
  std::vector<Interval> standstills;
  Duration last = Duration::min() / 2;
  const auto pass = [&](Duration now) {
    if (now - last > standstill_max) standstills.push_back({last + standstill_max, now});
    last = now;
  };
  for (const Seen& event : run.events) {
    if (event.as<InstanceSeen>() != nullptr || event.as<ClusterVersion>() != nullptr) pass(event.time);
  }
  pass(run.end);
  std::vector<Interval> times;
  for (const Interval time : under_way.until(run.end)) std::ranges::copy(without(time, standstills), std::back_inserter(times));
  return seen_as("an upgrade", times) + during(run, Effects{upgrade_asked});
}
const ImpairmentKind upgrading{"upgrading",
                               "The ClusterVersion says that an upgrade or a rollback is under way, and something has changed in the last "
                               "15 minutes; or an administrator changes a component.",
                               find_upgrading};

const ImpairmentKind owner_upgrading{"owner_upgrading", "The inventory's `upgrade` command runs.", [](const JudgedRun& run) {
  return during(run, [](const FaultInterval& fault) { return fault.kind == "owner_upgrade"; });
}};

const ImpairmentKind upgrading_sole_instance{
    "upgrading_sole_instance", "An upgrade is under way in a cluster with one API server or one member of etcd.", [](const JudgedRun& run) {
  return run.topology("control_plane") == 1 || run.topology("etcd") == 1 ? run.impairments(upgrading) : Impairments();
}};

const ImpairmentKind real_api_server_upgraded{
    "real_api_server_upgraded",
    "The last 30 s of an outage of real API servers that begins during `upgrading_sole_instance`, or up to 10 s later.",
    [](const JudgedRun& run) { return starts_of_real_api_servers(run, run.impairments(upgrading_sole_instance), 10s); }};

Impairments find_flawed_release(const JudgedRun& run) {
  std::set<std::string> flawed;
  for (const ReleaseOffered* const release : run.all<ReleaseOffered>()) {
    if (!release->flaw.empty() && release->flaw != "newer_storage" && release->flaw != "wrong_checksum") flawed.insert(release->subject);
  }
  Periods runs;
  for (const ClusterVersion* const status : run.all<ClusterVersion>()) {
    runs.set(status->time, flawed.contains(status->going_to) || (flawed.contains(status->desired) && status->is("Progressing")));
  }
  return seen_as("a flawed release", runs.until(run.end));
}
const ImpairmentKind flawed_release{"flawed_release",
                                    "The cluster is upgraded to a release whose programs have a `flaw`, until that has been rolled back.",
                                    find_flawed_release};

const ImpairmentKind operator_hindered{"version_operator_hindered",
                                       "A fault affects the API, the controller-manager, the scheduler or the version operator.",
                                       [](const JudgedRun& run) {
  return run.impairments(impairment::api_hit) + process_hits(run, "kube_controller_manager") + process_hits(run, "kube_scheduler") +
         process_hits(run, "version_operator");
}};

/// Faults that can make a release look broken. A single exit of one program cannot, nor can one of several workers whose machine is seen to
/// be off.
Impairments find_release_discredited(const JudgedRun& run) {
  const bool has_several_workers = run.workers().size() > 1;
  bool has_one_ended = false, was_one_off = false;
  // A wrong clock only makes the operator wait, and the operator takes at least a minute to time out.
  Impairments wrong_clocks =
      during(run, [](const FaultInterval& fault) { return fault.effects.has(clock_wrong) && fault.process.empty(); });
  for (Impairment& one : wrong_clocks) one.time = {one.time.begin + 1min, std::max(one.time.end, one.time.begin + 1min)};
  return wrong_clocks + during(run, [&](const FaultInterval& fault) {
    if (fault.process == "version_operator" || fault.effects.has(clock_wrong) ||
        !fault.effects.has_any(
            {member_hit, member_slowed, node_silent, node_deleted, process_ended, process_frozen, files_unwritable, machines_locked})) {
      return false;
    }
    const bool ends = fault.effects.has(process_ended) && !fault.healed,
               is_off = fault.effects.has(power_lost) && has_several_workers && !run.hits_control_plane(fault);
    return fault.targets.size() != 1 || (!ends && !is_off) || std::exchange(ends ? has_one_ended : was_one_off, true);
  });
}

const ImpairmentKind release_discredited{
    "release_discredited",
    "A fault affects nodes or components. A single process exit, or a power loss on one of several workers, does not count.",
    find_release_discredited};

Impairments find_managed_flags(const JudgedRun& run) {
  std::map<std::string, const WorkloadSeen*> first, last;
  const Duration faults_began = run.faults.empty() ? run.end : run.faults.front().injected;
  Impairments found;
  for (const WorkloadSeen* const now : run.all<WorkloadSeen>()) {
    const WorkloadSeen* const original = first.try_emplace(now->subject, now).first->second;
    const WorkloadSeen* const before = std::exchange(last[now->subject], now);
    if (before == nullptr) continue;
    for (const std::string& flag : before->flags) {
      const std::string name = flag.substr(0, flag.find('='));
      const bool is_operators =
          name == "--emulated-version" && (original->time > faults_began || std::ranges::count(original->flags, flag) == 0);
      if (is_operators || std::ranges::count(now->of_template, name) > 0) {
        found.push_back({{before->time, now->time}, {now->subject + " " + flag}, "an upgrade"});
      }
    }
  }
  return found;
}
const ImpairmentKind flag_managed{
    "flag_managed", "A component has a flag that its template sets, or an `--emulated-version` that it did not have before the faults.",
    find_managed_flags};

}  // namespace

std::vector<Waiver> waivers() {
  using namespace guarantee;
  using namespace core::guarantee;
  return {
      {.name = "instance_taken",
       .because = "A fault stopped this instance, not the operator, and its last reported status may be outdated.",
       .covers = {{&only_differences_exchanged, ""},
                  {&releases_in_order, "skew"},
                  {&releases_in_order, "at_once"},
                  {&release_status_truthful, "claimed_early"},
                  {&upgrades_careful, "not_drained"},
                  {&upgrades_whole, "not_running"}},
       .impairment = &instance_hit,
       .scope = Scope::subject},
      {.name = "being_upgraded",
       .because = "Instances restart one after another during an upgrade, and the operator reconciles more often.",
       .covers = {{&whole_after_faults, ""}, {&controllers_rest, "restless"}},
       .impairment = &upgrading,
       .before = {.fixed = 3s},
       .after = {.fixed = 10s}},
      {.name = "manifests_upgraded",
       .because = "An upgrade rewrites the manifests of the API server, the controller-manager and the scheduler.",
       .covers = {{&nothing_left_behind, "manifest"}},
       .impairment = &upgrading},
      {.name = "files_upgraded",
       .because = "An administrator's upgrade may change any file in /etc/kubernetes, or in the inventory's `distribution.configuration`.",
       .covers = {{&nothing_left_behind, "kubernetes_file"}},
       .impairment = &owner_upgrading},
      {.name = "nodes_rolled",
       .because = "An administrator's upgrade may replace nodes with new ones.",
       .covers = {{&nothing_left_behind, "replaced_node"}},
       .impairment = &owner_upgrading,
       .scope = Scope::subject},
      {.name = "instance_exchanged",
       .because = "Clients of a pod or an API server that is replaced have to fail over.",
       .covers = {{&no_outage_without_cause, "service"}, {&no_outage_without_cause, "api_client"}},
       .impairment = &upgrading,
       .after = {.fixed = 10s},
       .longest = Span{.fixed = 10s, .graces = 1}},
      {.name = "nothing_to_fall_back_on",
       .because = "There is no service while the only API server or etcd member is replaced.",
       .covers = {{&no_outage_without_cause, "api"},
                  {&no_outage_without_cause, "api_client"},
                  {&no_outage_without_cause, "etcd"},
                  {&no_outage_without_cause, "etcd_client"}},
       .impairment = &upgrading_sole_instance,
       .before = {.fixed = 3s},
       .after = {.fixed = 10s},
       .longest = Span{.fixed = 15min}},
      {.name = "upgraded_api_server_starts",
       .because = "A real API server needs up to 30 s to start after its upgrade, and its clients as long to reconnect.",
       .covers = {{&recovery_within_limit, "limit"}, {&subjects_recovered, "late"}},
       .impairment = &real_api_server_upgraded,
       .after = {.fixed = 30s}},
      {.name = "upgraded_api_server_awaited",
       .because = "Clients of the API wait while a real API server starts after its upgrade.",
       .covers = {{&downtime_within_limit, "sum"}, {&downtime_within_limit, "gap"}},
       .impairment = &real_api_server_upgraded,
       .scope = Scope::subject},
      {.name = "release_flawed",
       .because = "Components that run a flawed release are down until it is rolled back.",
       .covers = {{&no_outage_without_cause, "api"},
                  {&no_outage_without_cause, "api_client"},
                  {&no_outage_without_cause, "node"},
                  {&no_outage_without_cause, "service"}},
       .impairment = &flawed_release,
       .after = {.fixed = 10s},
       .longest = Span{.fixed = 15min}},
      {.name = "api_hit_in_upgrade",
       .because = "A fault interrupted the API, not the upgrade.",
       .covers = {{&api_served_through_upgrades, ""}},
       .impairment = &impairment::api_hit,
       .before = {.fixed = 3s},
       .after = {.fixed = 60s}},
      {.name = "acts_on_old_view",
       .because = "The version operator may act on a stale view, or its steps may be observed late.",
       .covers = {{&upgrades_careful, "sick_cluster"}, {&upgrades_patient, "trial_cut_short"}, {&upgrades_patient, "etcd_given_up"}},
       .impairment = &operator_hindered,
       .after = {.fixed = 5s, .polls = 2}},
      {.name = "release_looked_bad",
       .because = "The operator cannot distinguish a fault from a defect in the release.",
       .covers = {{&upgrades_whole, "sound_release"}},
       .impairment = &release_discredited,
       .after = {.restarts = 1}},
      {.name = "flag_not_administrators",
       .because = "The flag comes and goes with an upgrade.",
       .covers = {{&component_settings_kept, "flag_lost"}},
       .impairment = &flag_managed,
       .scope = Scope::subject},
  };
}

}  // namespace skidpad::suites::upgrades
