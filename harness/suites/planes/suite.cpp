#include "harness/suites/planes/suite.hpp"

#include "harness/fault/fault_type.hpp"
#include "harness/scenario/running/watcher.hpp"
#include "harness/suites/planes/judges.hpp"

namespace skidpad::suites::planes {
namespace {

std::vector<EventFormat> event_formats() {
  return {
      event_format<DesiredTopology>(
          "`cluster`",
          "What the ClusterTopology asks for, with its defaults, and the `phase` and open `step` of its status. If "
          "the spec is `invalid`, type and counts are those of the last valid one."),
      event_format<PlanesLook>("`cluster`",
                               "Every machine with its Node and pods, and the members that etcd's leader lists, by address: `voter`, "
                               "`learner` or `unstarted_voter`. Recorded at each change; `gap_ms` is the time since the look before."),
  };
}

}  // namespace

const Suite& suite() {
  static const Suite described{
      .name = "planes",
      .guarantees = {&guarantee::planes_moved_safely, &guarantee::topology_reached},
      .waivers = waivers(),
      .event_formats = event_formats,
      .watcher = watcher_for,
      .faults = {move_planes},
      .hints = &hints(),
  };
  return described;
}

}  // namespace skidpad::suites::planes
