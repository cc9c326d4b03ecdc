// What the judges of reboots have in common.
#include "harness/suites/reboots/judges.hpp"

namespace skidpad::suites::reboots {

std::vector<Reboot> reboots_of(const JudgedRun& run) {
  std::vector<Reboot> reboots;
  const auto end = [&reboots](const std::string& node, Duration time) {
    for (Reboot& reboot : reboots) {
      if (reboot.node == node) reboot.time.end = std::min(reboot.time.end, time);
    }
  };
  for (const Seen& event : run.events) {
    if (const auto* const back = event.as<MachineBack>()) end(back->subject, event.time);
    if (event.node() != nullptr && event.node()->is_deleted()) end(event.node()->name(), event.time);
    const auto* const down = event.as<MachineDown>();
    const auto made_it = [&](const FaultInterval& fault) {
      return fault.effects.has_any({Effect::power_lost, Effect::disk_lost}) && fault.is_on(down->subject) &&
             Interval{fault.injected, fault.over() + 2 * watch_interval(run.timers)}.contains(event.time);
    };
    if (down != nullptr && std::ranges::none_of(run.faults, made_it)) reboots.push_back({down->subject, {event.time, run.end}});
  }
  return reboots;
}

bool has_event(const Observed& run, const std::string& node, std::string_view reason, Interval time) {
  return std::ranges::any_of(run.all<KubernetesEvent>(), [&](const KubernetesEvent* event) {
    return event->subject == "Node/" + node && event->reason == reason && time.contains(event->time);
  });
}

}  // namespace skidpad::suites::reboots
