#include "harness/suites/reboots/suite.hpp"

#include "harness/fault/fault_type.hpp"
#include "harness/scenario/running/watcher.hpp"
#include "harness/suites/reboots/judges.hpp"

namespace skidpad::suites::reboots {
namespace {

std::vector<EventFormat> event_formats() {
  return {
      event_format<RebootRequest>("a node",
                                  "What its annotations ask for, at each change. `held_by` is `pause`, `window` or `before_check`. "
                                  "`unverified`: an after-reboot check is not true."),
      event_format<MachineDown>("a node", "The machine provider shows that its machine is off or has booted again."),
      event_format<MachineBack>("a node", "Its Node is Ready, and its kubelet has renewed its Lease since the machine booted."),
  };
}

}  // namespace

const Suite& suite() {
  static const Suite described{
      .name = "reboots",
      .guarantees = {&guarantee::reboots_coordinated, &guarantee::drained_before_reboot, &guarantee::reboots_complete},
      .waivers = waivers(),
      .event_formats = event_formats,
      .watcher = watcher_for,
      .faults = {request_reboot, hold_reboot},
  };
  return described;
}

}  // namespace skidpad::suites::reboots
