// Excuses the unavoidable effects of a move of the planes. Outages are not among them.
#include "harness/check/impairments.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/planes/judges.hpp"

namespace skidpad::suites::planes {
namespace {

/// planes_moved_safely judges whether a machine had to be retired.
Impairments find_retirements(const JudgedRun& run) {
  Impairments found;
  for (const auto& [name, since] : marked_machines(run, &PlanesLook::Machine::leaving)) {
    Periods present;
    for (const PlanesLook* const look : run.all<PlanesLook>()) {
      present.set(look->time, look->time >= since && look->machines.contains(name));
    }
    for (const Interval time : present.until(run.end)) found.push_back({time, {name}, "the retirement of " + name});
  }
  return found;
}

const ImpairmentKind machine_retiring{"machine_retiring",
                                      "The plane mover has marked a drained machine as leaving, until its Node is gone.", find_retirements};

Impairments find_unattended_additions(const JudgedRun& run) {
  std::vector<std::string> added;
  for (const auto& [name, since] : marked_machines(run, &PlanesLook::Machine::added)) added.push_back(name);
  if (added.empty()) return {};
  Impairments found = hindrances_of(run, "plane_mover") + during(run, Effects{Effect::provider_failing});
  for (Impairment& hindrance : found) hindrance.nodes = added;
  return found;
}

const ImpairmentKind addition_unattended{
    "addition_unattended",
    "A fault affects the plane mover, the control plane or the machine provider. Applies to machines that a move added.",
    find_unattended_additions};

}  // namespace

std::vector<Waiver> waivers() {
  using core::guarantee::blast_radius_kept;
  using core::guarantee::no_outage_without_cause;
  return {
      {.name = "node_retired",
       .because = "A machine that the new topology has no place for is deleted, and then its Node.",
       .covers = {{&no_outage_without_cause, "node_gone"}, {&no_outage_without_cause, "node"}, {&blast_radius_kept, "deleted"}},
       .impairment = &machine_retiring,
       .scope = Scope::subject},
      {.name = "added_node_unlabelled",
       .because =
           "A kubelet may not label its Node with a role, so a new machine's static pods run there before the plane mover can do that.",
       .covers = {{&core::guarantee::planes_respected, ""}},
       .impairment = &addition_unattended,
       .scope = Scope::subject,
       .after = {.polls = 9, .leases = 1}},
  };
}

}  // namespace skidpad::suites::planes
