// Whether what clients wrote is still there, and each key behaved like one register.
#include "harness/check/linearizability.hpp"
#include "harness/check/restore_audit.hpp"
#include "harness/check/writes.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

std::string stores_in(const Observed& run) {
  std::set<std::string> stores;
  for (const history::Operation& operation : run.operations) {
    if (operation.operation != "put") continue;
    if (operation.target == "etcd") stores.insert("etcd");
    else stores.insert(operation.target.starts_with("ConfigMap/") ? "the Kubernetes API" : "skidpad's own workload");
  }
  return listed({stores.begin(), stores.end()});
}

Findings judge_acknowledged_writes(const Observed& run) {
  Findings found;
  const auto operations = key_value_operations(run.operations);
  if (operations.empty()) return found.nothing_to_judge("no key-value traffic recorded");
  WritesResult writes = check_acknowledged_writes(operations);
  // A lost write that was overwritten later is not missing at the end. Only the revision at which a cluster was restored reveals it.
  for (RestoreAudit& audit : audit_restores(run)) {
    if (audit.lost.empty()) continue;
    found.at({"lost", "recovery " + audit.recovery}, run.end,
             counted(audit.lost.size(), "acknowledged write") + " lost by recovery " + audit.recovery);
    std::ranges::move(audit.lost, std::back_inserter(found.notes));
  }
  for (const std::string& lost : writes.lost) found.at({"lost", lost.substr(0, lost.find(' ', 4))}, run.end, lost);
  for (const std::string& invented : writes.invented) found.at({"invented", invented.substr(0, invented.find(' ', 4))}, run.end, invented);
  if (writes.acknowledged == 0) return found.cannot_tell("no write was acknowledged");
  return writes.verdict == Verdict::unknown ? found.cannot_tell(std::move(writes.reason))
                                            : found.held(writes.reason + ", in " + stores_in(run));
}

Findings judge_linearizable(const Observed& run) {
  Findings found;
  const auto operations = key_value_operations(run.operations);
  if (operations.empty()) return found.nothing_to_judge("no key-value traffic recorded");
  LinearizabilityResult checked = check_map(operations);
  found.notes = std::move(checked.evidence);
  if (checked.verdict == Verdict::fail) {
    found.missed({"no_order", checked.reason.substr(0, checked.reason.find(':'))}, {Duration::zero(), run.end}, checked.reason),
        found.violations.back().by_absence = false;
  }
  const auto is_read = [](const history::Operation& operation) {
    return operation.operation == "get" && operation.outcome == history::Outcome::ok;
  };
  if (std::ranges::none_of(operations, is_read)) return found.cannot_tell("no read was answered");
  return checked.verdict == Verdict::unknown ? found.cannot_tell(std::move(checked.reason)) : found.held(std::move(checked.reason));
}

}  // namespace

std::string no_write_near_a_fault(const JudgedRun& run) {
  const Duration near = std::max<Duration>(run.timers.node_monitor_grace_period, 10s);
  const Duration traffic_began = run.phase("steady_state_before").value_or(Duration::zero());
  for (const FaultInterval& fault : run.faults) {
    if (fault.injected < traffic_began || fault.effects.has(Effect::time_skipped)) continue;
    const Interval around{fault.injected - near, fault.over() + near};
    const auto is_near = [around](const history::Operation& operation) {
      const bool is_write = operation.operation == "put" || operation.operation == "append" || operation.operation == "delete" ||
                            operation.operation == "cas";
      return is_write && around.touches({operation.call, operation.returned.value_or(operation.call)});
    };
    if (std::ranges::none_of(run.operations, is_near)) return "no client wrote within " + describe(near) + " of " + fault.id;
  }
  return "";
}

const GuaranteeType guarantee::no_acknowledged_write_lost{
    .name = "no_acknowledged_write_lost",
    .claim = "No acknowledged write was lost, and no value appeared that no client wrote",
    .details =
        "Relies on a final `get` of each key after all writes to it have returned. A write that was lost and later overwritten shows when "
        "another acknowledged `put` of its workload has the same revision.",
    .judged = Judged::when_asked,
    .needs = Requirement::recorded_writes,
    .extent = Extent::outcome,
    .judge = judge_acknowledged_writes,
    .untested = no_write_near_a_fault};

const GuaranteeType guarantee::linearizable{.name = "linearizable",
                                            .claim = "Each key was linearizable: all responses fit one order of the operations",
                                            .details = "Reads the key-value operations in history.jsonl.",
                                            .judged = Judged::when_asked,
                                            .needs = Requirement::recorded_writes,
                                            .judge = judge_linearizable,
                                            .untested = no_write_near_a_fault};

}  // namespace skidpad::suites::core
