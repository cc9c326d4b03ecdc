// Excuses the unavoidable effects of replacing a control-plane machine. control_plane_patient judges whether the replacement had a cause.
#include "harness/check/impairments.hpp"
#include "harness/suites/control_plane_healing/judges.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::control_plane_healing {
namespace {

Impairments find_deleted_machines(const JudgedRun& run) {
  const auto* const limits = run.last<ControlPlaneLimits>();
  if (limits == nullptr) return {};
  Impairments found =
      during(run, [&run](const FaultInterval& fault) { return fault.effects.has(Effect::machine_gone) && run.hits_control_plane(fault); });
  const Timeline timeline(run, *limits);
  for (const MachineChange& deletion : timeline.deletions) {
    if (deletion.before->machine(deletion.machine).state != "Running") continue;
    found.push_back(
        {{deletion.after->time - deletion.after->gap, deletion.after->time}, {deletion.machine}, "the deletion of " + deletion.machine});
  }
  return found;
}

const ImpairmentKind control_plane_machine_deleted{
    "control_plane_machine_deleted",
    "In a run with the control-plane healer, a fault or a controller deletes a running control-plane or etcd machine.",
    find_deleted_machines};

Impairments find_unattended_joins(const JudgedRun& run) {
  std::vector<std::string> joined;
  for (const history::SlotTaken* const machine : run.all<history::SlotTaken>()) joined.push_back(machine->subject);
  if (joined.empty()) return {};
  Impairments found = hindrances_of(run, "control_plane_healer") + during(run, Effects{Effect::provider_failing});
  for (Impairment& hindrance : found) hindrance.nodes = joined;
  return found;
}

const ImpairmentKind join_unattended{
    "join_unattended",
    "A fault affects the control-plane healer, the control plane or the machine provider. Applies to new control-plane machines.",
    find_unattended_joins};

}  // namespace

Waiver api_server_deleted() {
  return {.name = "api_server_deleted",
          .because = "Clients of a deleted API server or etcd member wait until they fail over to another one.",
          .covers = {{&core::guarantee::no_outage_without_cause, "api_client"}, {&core::guarantee::no_outage_without_cause, "etcd_client"}},
          .impairment = &control_plane_machine_deleted,
          .before = {.fixed = 5s},
          .after = {.fixed = 40s}};
}

Waiver control_plane_node_deleted() {
  return {.name = "control_plane_node_deleted",
          .because = "The Node of a deleted machine still looks Ready when it is removed.",
          .covers = {{&core::guarantee::no_outage_without_cause, "node"}, {&core::guarantee::no_outage_without_cause, "node_gone"}},
          .impairment = &control_plane_machine_deleted,
          .scope = Scope::subject,
          .after = {.fixed = 40s, .leases = 1}};
}

Waiver loss_unconfirmed() {
  return {.name = "loss_unconfirmed",
          .because =
              "The healer believes that a machine is gone only when its Node is not Ready, and the controller-manager may first need a new "
              "leader.",
          .covers = {{&guarantee::refusals_explained, "unexplained"}},
          .impairment = &control_plane_machine_deleted,
          .scope = Scope::subject,
          .after = {.leases = 1, .graces = 1}};
}

Waiver role_label_late() {
  return {
      .name = "role_label_late",
      .because = "A kubelet may not label its Node with a role, so a new machine's static pods run there before the healer can do that.",
      .covers = {{&core::guarantee::planes_respected, ""}},
      .impairment = &join_unattended,
      .scope = Scope::subject,
      .after = {.leases = 1, .backoff = true}};
}

}  // namespace skidpad::suites::control_plane_healing
