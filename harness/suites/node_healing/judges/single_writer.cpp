// A stateful pod starts on another machine only when its old process is gone.
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

Findings judge_single_writer(const Observed& run) {
  Findings found;
  const std::vector<const Writers*> sweeps = run.all<Writers>();
  if (sweeps.empty()) return found.left_out();
  std::map<std::string, std::string> homes;  ///< by pod
  std::string doubt;
  std::size_t moves = 0;
  for (const Writers* const sweep : sweeps) {
    if (!sweep->error.empty()) doubt = "the machines could not be listed: " + sweep->error;
    for (const auto& [pod, machines] : sweep->machines) {
      if (machines.size() > 1) found.at({"runs_twice", pod}, sweep->time, pod + " runs on " + listed(machines) + " at once");
      if (machines.size() != 1) continue;
      const std::string before = std::exchange(homes[pod], machines.front());
      if (before.empty() || before == machines.front()) continue;
      ++moves;
      if (std::ranges::count(sweep->unread, before) > 0) doubt = pod + " moved while the processes of " + before + " could not be listed";
    }
  }
  if (homes.empty()) doubt = "no process of a stateful pod was seen";
  const auto last = std::find_if(sweeps.rbegin(), sweeps.rend(), [](const Writers* sweep) { return sweep->subject != "applications"; });
  if (last != sweeps.rend() && !(*last)->unread.empty()) doubt = "the processes of " + listed((*last)->unread) + " could not be listed";
  if (!doubt.empty()) return found.cannot_tell(doubt);
  return found.held_if(run.has_ended, counted(homes.size(), "stateful pod") + " and " + counted(moves, "move") + ", none with an overlap");
}

}  // namespace

const GuaranteeType guarantee::single_writer{
    .name = "single_writer",
    .claim = "No stateful pod ran on two machines at once",
    .when = "the workload has `stateful` pods, or you install a StatefulSet",
    .details =
        "Reads `writers`, which comes from the machines' process lists, every 500 ms or every 2 s on an existing cluster. A frozen process "
        "counts as running. A pod of your own StatefulSet that is deleted on a node that is not Ready counts as running until that machine "
        "is off, gone or restarted.",
    .requestable = true,
    .judge = judge_single_writer};

}  // namespace skidpad::suites::node_healing
