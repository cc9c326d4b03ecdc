// The kinds of events that this suite records, for the reference.
#include "harness/history/conduct_events.hpp"
#include "harness/history/etcd_events.hpp"
#include "harness/history/events.hpp"
#include "harness/history/object_events.hpp"
#include "harness/history/subject_events.hpp"
#include "harness/suites/core/events.hpp"
#include "harness/suites/core/suite.hpp"

namespace skidpad::suites::core {

std::vector<check::EventFormat> event_formats() {
  using check::event_format;
  return {
      {history::event_kind::run_started, "`run`", "The first event."},
      event_format<history::RunEnded>("`run`",
                                      "`outcome` is `completed`, `interrupted`, `not_applicable` or `error`. The numbers of recorded "
                                      "operations and samples reveal truncated files."),
      event_format<history::PhaseBegan>(
          "the phase",
          "A phase begins: `create`, `workload`, `steady_state_before`, `faults`, `recovery`, `steady_state_after` or `cleanup`."),
      event_format<history::SteadyStateLook>("`before` or `after`", "A check of the steady state."),
      event_format<history::FaultInjected>(
          "fault ID",
          "`effects` is what the fault does to the cluster, from which waivers follow. An empty `blast_radius` means the targets; the pods "
          "of a selector are in it as `Pod/NAMESPACE/NAME`. `layer` is that of the process, unless it is `nodes`. `lingers_ms` is how long "
          "the fault may still have effects after it is reverted."),
      event_format<history::FaultWitnessed>("fault ID", "A witness confirms or denies the fault."),
      {history::event_kind::fault_healed, "fault ID", "The fault was reverted."},
      event_format<history::FaultNotMade>("fault ID", "Its trigger did not fire, or it or the previous fault could not be injected."),
      event_format<history::FaultNotHealed>("fault ID", "The fault could not be reverted."),
      event_format<history::CallsHit>("fault ID",
                                      "How often the fault affected each kind of API call, such as `patch nodes`. The last counts of an "
                                      "API server that died may be missing."),
      event_format<Bystanders>("fault ID", "Unrelated files and machines that the fault created, and that were deleted or changed."),
      event_format<history::ObjectSeen>(
          "Kind/namespace/name",
          "`change` is `added`, `modified` or `deleted`. `wish` is the administrator's mark on a worker: `leave_alone` or `replace`. "
          "`held_ms` is how long a Lease has had its holder, if more than a second."),
      event_format<history::KubernetesEvent>("the involved object", "An Event in the API."),
      event_format<history::Diagnosis>("an object or component", "What was stuck when the run gave up."),
      event_format<history::StuckObject>("Kind/namespace/name",
                                         "An object that was not ready, or kept a check from holding, when the run ended. `pods` are those "
                                         "of its pods that were not ready, and `warnings` the newest warning Events about it and them."),
      event_format<history::ExpectedObjects>(
          "`expect.objects[N]`",
          "Whether the check holds, before the faults and at each change. `holds` is absent while its objects cannot be read or observed. "
          "`about` is the subject that keeps it from holding. `last` marks the check at the end."),
      event_format<history::SubjectSeen>(
          "Kind/namespace/name",
          "The state of a subject, before the faults and at each change. `ready` counts pods that are Ready and that no fault has stopped, "
          "and `unobserved` those of them whose kubelet cannot report. `required`: it must recover. `faults` have reached it, and `probes` "
          "ask it. `workloads` are behind a Service. `node_away`: the node of a pod is cordoned, not Ready or gone."),
      event_format<history::ContainerEnded>(
          "its workload",
          "A container that should keep running has exited. `fault` ended it, if any did. `log` is below `controller-logs/`."),
      event_format<history::SubjectWritten>(
          "Kind/namespace/name",
          "A step has written to `object`, which is the subject, one of its pods, or a ConfigMap or Secret that they read."),
      event_format<history::Relapse>(
          "a subject, probe or controller",
          "It failed again during the proving period, or shortly before the run gave up. With `last`, it did not stay healthy."),
      event_format<history::CommandRan>(
          "its key in the scenario",
          "One of `expect.commands` is over. `why` says how it failed. Unless it `exited`, it timed out or never started."),
      event_format<history::Unbound>("a guarantee", "One of its checks had nothing to be about, so it cannot pass."),
      event_format<history::Untested>("an installed object", "It has less effect than on a real cluster."),
      event_format<history::Level>("layer",
                                   "The number of healthy members of `etcd`, `api` or `objects`, and of `workload` after a step has "
                                   "changed its Deployment. `unhealthy` has the reason for each of the others, or for five objects."),
      event_format<history::MilestoneSeen>("layer", "A recovery phase, stated explicitly. It overrides the derived one."),
      event_format<history::RemediationStep>("node", "`state` is `started`, `finished`, `failed` or `restricted`."),
      event_format<MachineRequests>("`after`",
                                    "Calls of controllers to the machine provider. `verb` is `create`, `delete`, `power`, `reinstall` or "
                                    "`exchange`. `failed_from` and `failed_until` span the longest series of failures. `exchanges` are "
                                    "replacements of a static pod or kubelet. Times are seconds."),
      event_format<Traces>("`after`",
                           "What controllers left behind: cordons, taints on Ready nodes, temporary marks, and Leases of deleted nodes."),
      event_format<Placement>("pod",
                              "`plane` is `etcd`, `control-plane` or `worker`. For an unscheduled pod, `hosts` counts the nodes of its "
                              "plane and `reason` is the scheduler's."),
      event_format<BudgetSeen>("PodDisruptionBudget",
                               "Pods that became healthy (`came`), became unhealthy (`failed`), or were deleted while healthy (`taken`) "
                               "since the previous event."),
      event_format<EndpointsSeen>("Service", "The nodes on which it has ready endpoints."),
      event_format<NodePods>("`after`", "The pods that nodes run, except static pods, and the UIDs that the API has."),
      event_format<Inventory>("`before` or `after`", "The UIDs of the cluster's objects. Only older records have `copies`."),
      event_format<history::EtcdMembers>("etcd cluster",
                                         "The members as clients see them. `unlearned`: it was never a learner. `alarm`: etcd reports that "
                                         "the members' data differs. `alarm_of_nobody`: the alarm belongs to a removed member."),
      event_format<EtcdData>("etcd cluster, or `cluster` for the control plane's",
                             "Each member's `hash` of the revisions from `compacted` to `at`, after the recovery. `behind` is the revision "
                             "of a member that serves reads without having the newest."),
      event_format<EtcdMemberLists>("`cluster`",
                                    "The actual members, and those that each one lists. `astray` are listed at a former address."),
      event_format<history::EtcdRecovery>(
          "etcd cluster",
          "The cluster was rebuilt: a copy of `status.lastRecovery`. For the control plane's etcd, `store` names its traffic."),
      event_format<history::EtcdRestored>("`cluster`",
                                          "Whether the control plane's restored etcd has the lost cluster's ID, and whether it is "
                                          "compacted past the revisions seen before."),
      event_format<history::EtcdRelist>("etcd cluster", "One of skidpad's watches had to relist."),
      event_format<history::EtcdRevisionBack>("etcd cluster", "A linearizable read returned a lower revision than an earlier one."),
      event_format<history::ConductAsked>("your controller",
                                          "What the scenario says in `limits` and `heals_nodes`. What is absent has its default."),
      event_format<history::CallsBegan>("your controller", "Its calls go through the proxy from now on."),
      event_format<history::ControllerCall>(
          "your controller",
          "A call was answered, `took_us` after it was sent. `status` is 0 without an answer, and `injected` is what a fault did to it. "
          "`changed` says whether a write changed the resource version. `denied` is the message of RBAC. `holder` and `marks` describe a "
          "Lease or a Node after the call. `about_node` is the node of a removed pod, or the one that the object is named for. In trials, "
          "`changed_fields` has the first 200 paths that an update or patch changed, and `conditional` and `cached` mark writes and reads "
          "that name a resource version, or deletes with a precondition."),
      event_format<history::Disturbed>(
          "your controller",
          "A disturbance of a trial begins, as the fault `id`. `call` and `pod` are the call that it waited for, and the caller."),
      event_format<history::CallsEnded>(
          "your controller",
          "The number of recorded calls, and why any may be missing. Without this event, or with `gaps`, its guarantees cannot pass."),
      event_format<history::ControllersIdle>("`run`", "Your controllers have been watched for this long since the recovery."),
      event_format<history::NodeMarks>("node", "Its cordon or its taints changed, apart from those that Kubernetes sets."),
      event_format<history::MachineActions>(
          "`run`",
          "Requests of controllers to switch, reinstall or delete a machine. With `shared`, bundled controllers may have made them."),
      event_format<StopConditions>("`run`", "The stop conditions that apply from now on."),
      event_format<Stopped>("`run`", "A stop condition ended the run."),
      event_format<Blind>("`run`", "The source of alerts does not respond."),
      event_format<history::CleanupDone>("`run`", "`left` has a list for each kind of leftover that was checked."),
      {history::event_kind::note, "any",
       "Text for people; never judged. The subjects `cluster/machines`, `cluster/api`, `cluster/add-ons` and `cluster/nodes` mark the "
       "steps of creating the cluster."},
  };
}

}  // namespace skidpad::suites::core
