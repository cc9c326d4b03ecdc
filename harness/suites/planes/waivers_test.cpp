// What a move of the planes excuses.
#include "harness/suites/planes/judges.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::waiver_cases::of_planes {
namespace {

void retire_a_worker(Timeline& run) {
  run.add(onset, "cluster", history::PlanesLook{.machines = {{"worker-1", {.role = "worker", .leaving = true}}}});
  run.add(onset + 1min, "cluster", history::PlanesLook{});
}

void add_while_the_provider_fails(Timeline& run) {
  run.add(0s, "cluster", history::PlanesLook{.machines = {{"control-plane-4", {.role = "control-plane", .added = true}}}});
  run.inject(onset, onset + 1min, "machines_unreliable", {"worker-1"});
}

void write_late_label(Timeline& run, const Spot& spot) {
  const Interval time = spot.over(30s);
  run.add(time.begin, "kube-system/kube-apiserver",
          core::Placement{.plane = "control-plane", .node = spot.where, .node_planes = {"worker"}});
  run.add(time.end, "kube-system/kube-apiserver",
          core::Placement{.plane = "control-plane", .node = spot.where, .node_planes = {"control-plane"}});
}
const Offence late_label{&core::guarantee::planes_respected, "misplaced", write_late_label};

const Cases cases{
    {.waiver = "node_retired", .impairment = retire_a_worker, .offence = node_outage, .until = 1min, .elsewhere = "worker-2"},
    {.waiver = "added_node_unlabelled",
     .impairment = add_while_the_provider_fails,
     .offence = late_label,
     .until = 1min + 105s,
     .where = "control-plane-4",
     .elsewhere = "control-plane-2"},
};

}  // namespace
}  // namespace skidpad::suites::waiver_cases::of_planes
