// When the version operator is right to halt and wait for a person. Exploration does not report that.
#include "harness/suites/upgrades/judges.hpp"
#include "harness/suites/upgrades/suite.hpp"

namespace skidpad::suites::upgrades {

std::string why_beyond_repair(const JudgedRun& run) {
  std::optional<Duration> halted;
  for (const ClusterVersion* const status : run.all<ClusterVersion>()) {
    halted = status->halted ? std::optional(halted.value_or(status->time)) : std::nullopt;
  }
  const auto explains_halt = [&](const FaultInterval& fault) {
    // Programs that crashed while a part of the control plane was down wait for their kubelet's next restart attempt.
    const Duration lingers =
        run.hits_control_plane(fault) ? std::min(fault.over() - fault.injected, run.timers.kubelet_backoff_max) : Duration::zero();
    return fault.effects.has_any({Effect::process_frozen, Effect::process_ended, Effect::node_silent}) &&
           Interval{fault.injected, fault.over() + lingers}.contains(*halted);
  };
  return halted && std::ranges::any_of(run.faults, explains_halt)
             ? "a fault made a release that cannot be rolled back appear broken, and an administrator has to decide"
             : "";
}

}  // namespace skidpad::suites::upgrades
