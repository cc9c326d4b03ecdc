// Every request that remains in force leads to a reboot, and a node that stays down is reported.
#include "harness/suites/reboots/judges.hpp"

namespace skidpad::suites::reboots {
namespace {

Findings judge_completion(const JudgedRun& run) {
  Findings found;
  if (run.last<RebootRequest>() == nullptr) return found.left_out();
  for (const FaultInterval& request : run.faults) {
    if (request.kind != "request_reboot" || request.healed.value_or(run.end) < run.phase("steady_state_after").value_or(run.end)) continue;
    for (const std::string& node : request.targets) {
      const bool is_served = state_at<MachineBack>(run, node, run.end).time > request.injected ||
                             state_at<ObjectSeen>(run, "Node/" + node, run.end).is_deleted();
      if (!is_served) {
        found.missed({"not_rebooted", node}, {request.injected, run.end}, node + " did not complete the reboot that was requested");
      }
    }
  }
  const std::vector<Reboot> reboots = reboots_of(run);
  for (const Reboot& reboot : reboots) {
    Interval silence = reboot.time;
    for (const KubernetesEvent* const event : run.all<KubernetesEvent>()) {
      if (event->reason == "RebootTimedOut" && event->subject == "Node/" + reboot.node && silence.contains(event->time)) {
        silence.end = event->time;
      }
    }
    found.lasted({"slot_kept", reboot.node}, silence, history::reboot_timeout(run.timers) + run.look,
                 reboot.node + " was down, and no Event released its slot");
  }
  return found.held_if(run.has_ended, counted(reboots.size(), "reboot") + ", and no request is left");
}

}  // namespace

const GuaranteeType guarantee::reboots_complete{.name = "reboots_complete",
                                                .claim = "Every requested reboot happened, and every node that stayed down was reported",
                                                .when = "the reboot coordinator runs",
                                                .details =
                                                    "Compares each `request_reboot` that was not withdrawn with `machine_back`. The Event "
                                                    "RebootTimedOut is due after three times `healer_unhealthy_after`.",
                                                .requestable = true,
                                                .judge_faults = judge_completion,
                                                .traits = about_recovery};

}  // namespace skidpad::suites::reboots
