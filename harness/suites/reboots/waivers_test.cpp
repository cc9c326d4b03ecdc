// When each waiver of reboots excuses a violation.
#include "harness/suites/reboots/judges.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::waiver_cases::of_reboots {
namespace {

void write_reboot(Timeline& run, const std::string& node, Interval time) {
  run.add(0s, node, reboots::RebootRequest{.needed = true});
  run.add(time.begin, node, reboots::MachineDown{});
  run.add(time.end, node, reboots::MachineBack{});
}

auto reboot_for(Duration time, const std::string& node) {
  return [=](Timeline& run) { write_reboot(run, node, {onset, onset + time}); };
}

const Offence slot_kept{&reboots::guarantee::reboots_complete, "slot_kept", [](Timeline& run, const Spot& spot) {
  write_reboot(run, spot.where, spot.over(15min + check::time_to_look(history::kubernetes())));
}};

const Cases cases{
    {.waiver = "node_reboots", .impairment = reboot_for(2min, "worker-1"), .offence = node_outage, .until = 2min, .elsewhere = "worker-2"},
    {.waiver = "node_reboots", .impairment = reboot_for(1h, "worker-1"), .offence = node_outage, .until = 15min, .elsewhere = "worker-2"},
    {.waiver = "api_server_reboots",
     .impairment = reboot_for(2min, "control-plane-1"),
     .offence = api_unanswered,
     .from = -3s,
     .until = 30s},
    {.waiver = "coordinator_waits",
     .impairment = fault_for(1min, "stop_process", {"control-plane-1"}, "reboot_coordinator"),
     .offence = slot_kept,
     .until = 2min + 15s},
};

}  // namespace

}  // namespace skidpad::suites::waiver_cases::of_reboots
