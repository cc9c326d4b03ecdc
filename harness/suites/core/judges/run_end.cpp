// Whether the record reaches the run's own end, whether a stop condition ended it, and whether the run left anything behind.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Findings judge_record(const JudgedRun& run) {
  Findings found;
  for (const std::string& file : run.record.torn_files) found.notes.push_back(file + ": last line cut off");
  const auto ended = run.closing<history::RunEnded>();
  if (!ended) return found.cannot_tell("the recorder stopped before the run ended");
  if (ended->outcome != "completed") {
    return found.cannot_tell("run ended as " + ended->outcome + (ended->reason.empty() ? "" : ": " + ended->reason));
  }
  if (std::ssize(run.operations) < ended->operations) {
    return found.cannot_tell("history.jsonl has " + std::to_string(run.operations.size()) + " of " +
                             counted(std::size_t(ended->operations), "operation"));
  }
  if (std::ssize(run.all_metrics) < ended->samples) {
    return found.cannot_tell("metrics.jsonl has " + std::to_string(run.all_metrics.size()) + " of " +
                             counted(std::size_t(ended->samples), "sample"));
  }
  for (const ProbeSummary& probe : run.probes) {
    if (run.phase("steady_state_after") > probe.probed.end + probe.silence_longest + 1min) {
      return found.cannot_tell("probe " + probe.probe + " was last recorded at " + describe(probe.probed.end));
    }
  }
  if (!found.notes.empty()) return found.cannot_tell(counted(found.notes.size(), "file") + " cut off");
  if (!run.has_ended) return found.cannot_tell("the record has no cleanup phase");
  return found.held(counted(run.record.events.size(), "event") + ", " + counted(run.operations.size(), "operation") + ", " +
                    counted(run.all_metrics.size(), "metric sample"));
}

Findings judge_stop_conditions(const Observed& run) {
  Findings found;
  for (const Stopped* const stop : run.all<Stopped>()) found.at({"met", stop->condition}, stop->time, stop->reason);
  const StopConditions* const conditions = run.last<StopConditions>();
  if (conditions == nullptr || conditions->watched.empty()) return found.left_out();
  if (const Blind* const blind = run.last<Blind>()) return found.cannot_tell("an alert may have fired unseen: " + blind->reason);
  return found.held("none was met: " + listed(conditions->watched, 12));
}

Findings judge_leftovers(const JudgedRun& run) {
  Findings found;
  const auto cleanup = run.closing<history::CleanupDone>();
  if (!cleanup) return found.cannot_tell("the driver never reported its cleanup");
  if (!cleanup->checked) return found.cannot_tell("the driver cleaned up but did not check for leftovers");
  std::vector<std::string> looked_for;
  for (const auto& [what, items] : cleanup->left) {
    looked_for.push_back(what);
    for (const std::string& item : items) {
      const std::string evidence = "left behind: " + what + ": " + item;
      if (what == "rewritten_manifests") {
        found.within({"manifest", item}, {{}, cleanup->time}, evidence);
      } else if (what == "kubernetes_files") {
        found.within({"kubernetes_file", item}, {{}, cleanup->time}, evidence);
      } else if (what == "replaced_nodes") {
        found.within({"replaced_node", item}, {{}, cleanup->time}, "the cluster has replaced node " + item);
      } else {
        found.at({"leftover", item}, cleanup->time, evidence);
      }
    }
  }
  return looked_for.empty() ? found.cannot_tell("the driver does not report what it checked")
                            : found.held("checked for " + listed(looked_for, 12) + (found.violations.empty() ? "; found none" : ""));
}

}  // namespace

const GuaranteeType guarantee::record_complete{
    .name = "record_complete",
    .claim = "The record is complete: the run ended normally and no file is truncated",
    .details = "Checks the end of the trace, the last line of each file, and the numbers of operations and samples.",
    .extent = Extent::outcome,
    .judge_faults = judge_record};

const GuaranteeType guarantee::stayed_within_limits{
    .name = "stayed_within_limits",
    .claim = "No stop condition of the scenario or the inventory was met",
    .when = "there are stop conditions",
    .details = "Reads `stop_conditions` and `stopped`. The run is unknown after a `blind` event.",
    .judge = judge_stop_conditions};

const GuaranteeType guarantee::nothing_left_behind{.name = "nothing_left_behind",
                                                   .claim = "No process, namespace, link, mount, rule or file of the run remains",
                                                   .details = "Reads `cleanup`.",
                                                   .requestable = true,
                                                   .extent = Extent::outcome,
                                                   .judge_faults = judge_leftovers};

}  // namespace skidpad::suites::core
