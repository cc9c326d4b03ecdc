// What excuses any controller, whether it is bundled or the user's.
#include "harness/check/conduct/election.hpp"
#include "harness/check/impairments.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/core/own_conduct.hpp"

namespace skidpad::suites::core {
namespace controller_waiver {
namespace {

using enum history::Effect;

Impairments find_controllers_hit(const JudgedRun& run) {
  std::set<std::string> jobs, processes;
  for (const history::MetricSample& sample : run.metrics) jobs.insert(sample.labels.contains("job") ? sample.labels.at("job") : "");
  const std::vector<std::string> all(jobs.begin(), jobs.end());
  const Impairments called = during(run, Effects{provider_failing, backups_troubled, steps_unsure, packets_spoiled, files_unwritable});
  Impairments hits = applied_to(run.impairments(impairment::control_plane_impaired) + called, all);
  for (const FaultInterval& fault : run.faults) {
    if (fault.process.empty() || !run.hits_control_plane(fault) || !processes.insert(fault.process).second) continue;
    const std::string job = program_of(fault.process);
    hits = hits + applied_to(process_hits(run, fault.process), jobs.contains(job) && !hits_api(run, fault) ? std::vector{job} : all);
  }
  return hits;
}

const ImpairmentKind controller_hit{"controller_hit",
                                    "The control plane is impaired, or a fault affects the machine provider or the object store. A fault "
                                    "of a controller's process applies only to it.",
                                    find_controllers_hit};

Impairments find_candidacies(const JudgedRun& run) {
  Impairments found;
  for (const CallRecord& controller : call_records(run)) {
    for (const auto& [pod, time] : election_of(controller).first_ballots) found.push_back({{time, time}, {pod}, "the start of " + pod});
  }
  return found;
}

const ImpairmentKind first_candidacy{"first_candidacy", "The moment at which a pod of your controller first asks for its Lease.",
                                     find_candidacies};

Impairments find_certificates_due(const JudgedRun& run) {
  Impairments starts;
  std::set<std::string> pods;
  for (const auto* const call : run.all<ControllerCall>()) {
    if (pods.insert(call->pod).second) {
      starts.push_back({{call->sent(), std::max(call->sent(), run.period().begin)}, {call->pod}, "the start of " + call->pod});
    }
  }
  return starts + applied_to(during(run, [](const FaultInterval&) { return true; }), {pods.begin(), pods.end()});
}

const ImpairmentKind certificates_due{"certificates_due",
                                      "From the first call of a pod of your controller until the first steady state. Also any fault or "
                                      "step, which may restart it or change its objects.",
                                      find_certificates_due};

const ImpairmentKind controller_stopped{"controller_stopped", "A fault kills or freezes the process of a controller.",
                                        [](const JudgedRun& run) {
  Impairments hits;
  for (const FaultInterval& fault : run.faults) {
    if (fault.layer == "controllers" && fault.effects.has_any({process_ended, process_frozen, pods_deleted})) {
      hits = hits + process_hits(run, fault.process, [&fault](const FaultInterval& it) { return &it == &fault; });
    }
  }
  return hits;
}};

const ImpairmentKind lease_just_lost{
    "lease_just_lost",
    "A pod of your controller has lost its Lease. Lasts for the Lease's duration, or `limits.steps_down_within`, from its last renewal; or "
    "from its first call after a long silence, if it then asks for the Lease. A pod that releases the Lease or exits has 2 s.",
    [](const JudgedRun& run) {
  Impairments found;
  for (const CallRecord& controller : call_records(run)) {
    for (const LeaseTerm& term : election_of(controller).terms) {
      if (term.noticed_by) found.push_back({{term.time.end, *term.noticed_by}, {term.pod}, "the loss of the Lease"});
    }
  }
  return found;
}};

const ImpairmentKind all_instances_down{"all_instances_down", "Faults have stopped every instance of a controller, or their nodes.",
                                        [](const JudgedRun& run) {
  Impairments all;
  for (const std::string& job : run.expected.controllers_up) {
    const auto stops_one = [&](const FaultInterval& fault) {
      const std::string program = program_of(fault.process);
      return (program == job && fault.effects.has_any({process_ended, process_frozen, pods_deleted})) ||
             (run.hits_control_plane(fault) && fault.effects.has(node_silent));
    };
    Impairments hits;
    for (const FaultInterval& fault : run.faults) {
      const Duration backoff = std::min(fault.over() - fault.injected, run.timers.kubelet_backoff_max);
      const Duration restart = fault.effects.has(process_frozen)
                                   ? Duration::zero()
                                   : backoff + run.timers.kubelet_relist_period + run.timers.kubelet_backoff_initial;
      const bool stays_ready = fault.effects.has(process_frozen) && !fault.effects.has(node_silent);
      if (stops_one(fault)) {
        hits.push_back({{fault.injected, fault.over() + restart + (stays_ready ? Duration::zero() : 2 * run.timers.probe_period)},
                        fault.targets,
                        fault.id});
      }
    }
    for (const Impairment& down : at_once(hits, run.topology("control_plane") == 1 ? 1 : 2)) all.push_back({down.time, {job}, down.cause});
  }
  return all;
}};

}  // namespace
}  // namespace controller_waiver

std::vector<Waiver> controller_waivers() {
  using namespace guarantee;
  using namespace controller_waiver;
  return {
      {.name = "instances_stopped",
       .because = "The faults themselves stopped every instance of the controller.",
       .covers = {{&controllers_up, ""}},
       .impairment = &all_instances_down,
       .scope = Scope::subject},
      {.name = "reconciles_hindered",
       .because = "A reconcile fails, and is retried soon, while a fault affects something that it calls.",
       .covers = {{&looks_succeed, ""}, {&controllers_rest, "restless"}},
       .impairment = &controller_hit,
       .scope = Scope::subject,
       .after = {.fixed = 5s, .polls = 2}},
      {.name = "leader_steps_down",
       .because = "A leader that was frozen or cut off learns only at its renew deadline that its Lease is lost. client-go does not stop "
                  "its writes before.",
       .covers = {{&only_lease_holder_writes, "not_the_holder"}},
       .impairment = &lease_just_lost,
       .scope = Scope::subject},
      {.name = "nobody_to_report",
       .because = "A controller that is stopped reports nothing, and its successor starts with a short backoff.",
       .covers = {{&trouble_told, "unreported"}, {&machine_requests_bounded, "many_tries"}},
       .impairment = &controller_stopped,
       .after = {.leases = 1}},
      {.name = "set_up_before_election",
       .because = "Programs make sure of their own objects when they start. That is harmless if it changes nothing, or nobody leads yet.",
       .covers = {{&only_lease_holder_writes, "before_election"}},
       .impairment = &first_candidacy,
       .scope = Scope::subject,
       .before = {.fixed = 30s}},
      {.name = "certificates_set_up",
       .because = "Every replica serves webhooks, so each makes sure of their certificates.",
       .covers = {{&only_lease_holder_writes, "certificate"}},
       .impairment = &certificates_due,
       .scope = Scope::subject,
       .after = {.fixed = 60s}},
  };
}

}  // namespace skidpad::suites::core
