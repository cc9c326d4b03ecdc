// The kinds of events that this suite records, for the reference.
#include "harness/suites/node_healing/events.hpp"
#include "harness/suites/node_healing/suite.hpp"

namespace skidpad::suites::node_healing {

std::vector<check::EventFormat> event_formats() {
  using check::event_format;
  return {
      event_format<Machines>("`after`",
                             "Worker machines that are not being deleted, worker Nodes, and their initial number (`wanted`). `unlabelled` "
                             "replacements lack their role or zone, and those `in_no_pool` the label `skidpad.dev/pool`. After "
                             "`change_pool`, `pools_asked` is by fault and `pools` by worker."),
      event_format<Writers>("`workload` or `applications`",
                            "The machines on which each stateful pod has a process, at each change. For installed applications, only the "
                            "pods that have just started. `unread` machines did not list their processes."),
  };
}

}  // namespace skidpad::suites::node_healing
