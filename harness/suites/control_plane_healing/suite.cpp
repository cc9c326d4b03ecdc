#include "harness/suites/control_plane_healing/suite.hpp"

#include "harness/scenario/running/watcher.hpp"
#include "harness/suites/control_plane_healing/judges.hpp"
#include "harness/suites/control_plane_healing/quorum_events.hpp"

namespace skidpad::fault::types {
FaultType damage_etcd_log();
}

namespace skidpad::suites::control_plane_healing {
namespace {

std::vector<EventFormat> event_formats() {
  return {
      event_format<ControlPlaneLimits>(
          "`healer`", "The settings that the control-plane healer is judged by. `seats` are the first control-plane and etcd machines."),
      event_format<ControlPlaneLook>("`seats`",
                                     "On each change: the provider's machines with their Nodes, and the member list of etcd's leader. "
                                     "`gap_ms` is the time since the previous check."),
      event_format<EtcdLeaders>(
          "`cluster`", "On each change: the members of the cluster's etcd that say they lead, each with the voters that it lists."),
      event_format<QuorumRepairBegan>("`cluster`",
                                      "The etcd machines that exist, the last revision of each member, and that of the newest snapshot."),
      event_format<RepairedMember>(
          "a machine", "Whether its etcd is compacted past the revisions seen before the repair, and still has `--force-new-cluster`."),
      event_format<history::SlotTaken>("a machine",
                                       "A new control-plane or etcd machine is running. Targets and health checks now mean this machine."),
  };
}

void add_end_facts(const JudgedRun& run, EndFacts& facts) {
  const ControlPlaneLook* const last = run.last<ControlPlaneLook>();
  if (last == nullptr) return;
  const auto is_replacement = [](const auto& machine) { return machine.first != machine.second.slot && machine.second.is_healthy(); };
  facts["control-plane machines replaced"] = std::to_string(std::ranges::count_if(last->machines, is_replacement));
}

}  // namespace

ControlPlaneLimits limits_of(const language::Settings& settings, const history::Timers& timers) {
  const auto span = [&](std::string_view key, Duration otherwise) {
    return settings.span(key).value_or(language::TimeSpan(otherwise)).fixed;
  };
  return {.paused = settings.flag("paused"),
          .unhealthy_after = span("unhealthy_after", timers.healer_unhealthy_after),
          .never_joined_after = span("never_joined_after", timers.healer_never_joined_after),
          .handover_timeout = 6 * timers.healer_poll_interval,
          .retry_period = span("retry_period", 6 * timers.healer_poll_interval),
          .min_healthy_period = span("min_healthy_period", 360 * timers.healer_poll_interval),
          .max_retry = settings.count("max_retry").value_or(5)};
}

const Suite& suite() {
  using namespace guarantee;
  static const Suite described{
      .name = "control-plane healing",
      .guarantees = {&control_plane_one_at_a_time, &removal_keeps_quorum, &leadership_moved_first, &members_match_machines,
                     &control_plane_patient, &control_plane_retries_limited, &control_plane_in_order, &refusals_explained,
                     &quorum_repair_safe, &quorum_repair_keeps_newest},
      .waivers = {api_server_deleted(), control_plane_node_deleted(), loss_unconfirmed(), role_label_late(), survivor_damaged()},
      .event_formats = event_formats,
      .watcher = watcher_for,
      .faults = {fault::types::damage_etcd_log},
      .add_end_facts = add_end_facts,
      .end_facts = {{"control-plane machines replaced", "the number of healthy replacements, if the control-plane healer runs"}},
  };
  return described;
}

}  // namespace skidpad::suites::control_plane_healing
