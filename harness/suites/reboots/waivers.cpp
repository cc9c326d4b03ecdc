// What a requested reboot explains, and what excuses the reboot coordinator.
#include "harness/check/impairments.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/reboots/judges.hpp"

namespace skidpad::suites::reboots {
namespace {

const ImpairmentKind node_rebooting{
    "node_rebooting", "A node is rebooted on request, until it is back, and for at most three times `healer_unhealthy_after`.",
    [](const JudgedRun& run) {
  Impairments found;
  for (const auto& [node, time] : reboots_of(run)) {
    const Duration end = std::min(time.end, time.begin + history::reboot_timeout(run.timers));
    if (state_at<RebootRequest>(run, node, time.begin).needed) found.push_back({{time.begin, end}, {node}, "the reboot of " + node});
  }
  return found;
}};

const ImpairmentKind control_plane_rebooting{
    "control_plane_rebooting", "The moment at which a control plane node goes down for a requested reboot.", [](const JudgedRun& run) {
  Impairments found = run.impairments(node_rebooting);
  std::erase_if(found, [&run](const Impairment& reboot) { return !run.is_control_plane(reboot.nodes.front()); });
  for (Impairment& reboot : found) reboot.time.end = reboot.time.begin;
  return found;
}};

const ImpairmentKind coordinator_hindered{
    "coordinator_hindered", "The control plane is impaired, or a fault affects the reboot coordinator or the machine provider.",
    [](const JudgedRun& run) { return hindrances_of(run, "reboot_coordinator") + during(run, Effects{Effect::provider_failing}); }};

}  // namespace

std::vector<Waiver> waivers() {
  using namespace std::chrono_literals;
  using core::guarantee::no_outage_without_cause;
  return {
      {.name = "node_reboots",
       .because = "A node is not Ready while it reboots.",
       .covers = {{&no_outage_without_cause, "node"}},
       .impairment = &node_rebooting,
       .scope = Scope::subject},
      {.name = "api_server_reboots",
       .because = "Clients of a rebooting API server or etcd member wait until they fail over to another one.",
       .covers = {{&no_outage_without_cause, "api_client"}},
       .impairment = &control_plane_rebooting,
       .before = {.fixed = 3s},
       .after = {.fixed = 30s}},
      {.name = "coordinator_waits",
       .because = "The reboot coordinator cannot keep its timeouts while a fault affects it or what it calls.",
       .covers = {{&guarantee::drained_before_reboot, "endless"}, {&guarantee::reboots_complete, "slot_kept"}},
       .impairment = &coordinator_hindered,
       .after = {.polls = 6, .leases = 1}},
  };
}

}  // namespace skidpad::suites::reboots
