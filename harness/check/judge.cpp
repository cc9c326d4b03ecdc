#include "harness/check/judge.hpp"

#include <algorithm>

#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/recovery_limits.hpp"
#include "harness/check/run_end.hpp"

namespace skidpad::check {
namespace {

using history::RunRecord;

/// The reason with which a driver declined the scenario, if it did.
std::optional<std::string> not_applicable_reason(const RunRecord& record) {
  for (const history::Event& event : record.events)
    if (event.kind == history::event_kind::run_ended && runtime::text_at(event.fields, {"outcome"}) == "not_applicable")
      return runtime::text_at(event.fields, {"reason"}, "the driver cannot do what the scenario needs");
  return std::nullopt;
}

std::vector<std::string> bounded(std::vector<std::string> evidence) {
  constexpr std::size_t evidence_count_max = 20;
  if (evidence.size() <= evidence_count_max) return evidence;
  const std::size_t more = evidence.size() - evidence_count_max;
  evidence.resize(evidence_count_max);
  evidence.push_back("and " + std::to_string(more) + " more");
  return evidence;
}

/// None where the report leaves it out.
std::optional<Guarantee> judged(const GuaranteeType& type, const JudgedRun& run) {
  const auto& asked = run.record.header.expectations.guarantees;
  const bool is_asked = std::find(asked.begin(), asked.end(), type.name) != asked.end();
  ConductResult result{Verdict::not_applicable, "not asked for"};
  if (type.judged == Judged::always || is_asked) result = type.judge(run);
  if (result.verdict == Verdict::not_applicable && result.reason.empty()) return std::nullopt;
  Guarantee guarantee;
  guarantee.name = type.name;
  guarantee.claim = type.claim;
  guarantee.verdict = result.verdict;
  guarantee.reason = std::move(result.reason);
  guarantee.by_absence = result.by_absence;
  guarantee.evidence = bounded(std::move(result.evidence));
  return guarantee;
}

/// Guarantees a scenario asks for that no checker here judges: never silently green.
void add_unjudged(const RunRecord& record, std::vector<Guarantee>& guarantees) {
  for (const std::string& asked : record.header.expectations.guarantees) {
    const auto found = std::find_if(guarantees.begin(), guarantees.end(), [&asked](const Guarantee& guarantee) { return guarantee.name == asked; });
    if (found == guarantees.end()) {
      Guarantee missing;
      missing.name = asked;
      missing.claim = "Asked for by the scenario";
      missing.verdict = Verdict::unknown;
      missing.reason = "this version has no checker for it";
      guarantees.push_back(std::move(missing));
    } else if (found->verdict == Verdict::not_applicable) {
      // Asked for by name, yet nothing was recorded to judge it by.
      found->verdict = Verdict::unknown;
      found->reason = "asked for, but " + found->reason;
    }
  }
}

std::string summary_of(const Judgement& judgement) {
  std::vector<std::string> failed, unknown;
  std::size_t held = 0;
  for (const Guarantee& guarantee : judgement.guarantees) {
    if (guarantee.verdict == Verdict::fail) failed.push_back(guarantee.name + " (" + guarantee.reason + ")");
    if (guarantee.verdict == Verdict::unknown) unknown.push_back(guarantee.name + " (" + guarantee.reason + ")");
    if (guarantee.verdict == Verdict::pass) ++held;
  }
  if (!failed.empty()) return "Broken: " + listed(failed, 2) + ".";
  if (!unknown.empty()) return "Cannot tell: " + listed(unknown, 2) + ".";
  std::string text = "All " + counted(held, "guarantee") + " held";
  if (judgement.recovery.recovery_time) {
    text += "; recovered in " + describe(*judgement.recovery.recovery_time);
    if (judgement.floor) text += " where the timers allow " + describe(judgement.floor->shortest) + " at best";
  }
  std::vector<std::string> served;
  for (const ProbeSummary& probe : judgement.probes) {
    if (probe.downtime == Duration::zero()) served.push_back(probe.probe);
    else text += "; " + probe.probe + " was down " + describe(probe.downtime);
  }
  if (!served.empty()) text += "; " + listed(served, 3) + " never missed a probe";
  return text + ".";
}

}  // namespace

Judgement judge(const RunRecord& record) {
  Judgement judgement;
  judgement.run_duration = history::end_time(record);
  judgement.faults = history::fault_intervals(record.events);
  judgement.recovery = recovery_of(record);
  judgement.floor = floor_of(record);
  judgement.recovery_limit = recovery_limit(record, judgement.recovery, judgement.floor);
  judgement.probes = summarise_probes(record.operations, skipped_times(record));
  judgement.remediations = remediations(record.events);
  judgement.restores = audit_restores(record);

  const JudgedRun run{record, judgement.faults, judgement.recovery, judgement.floor, judgement.probes, judgement.remediations};

  if (const auto declined = not_applicable_reason(record)) {
    const Guarantee left = *judged(guarantee::nothing_left_behind, run);
    judgement.verdict = left.verdict == Verdict::fail ? Verdict::fail : Verdict::not_applicable;
    judgement.summary = left.verdict == Verdict::fail ? "Not applicable, yet not clean: " + left.reason + "." : "Not applicable: " + *declined + ".";
    judgement.guarantees.push_back(left);
    return judgement;
  }

  std::vector<Guarantee>& guarantees = judgement.guarantees;
  for (const GuaranteeType* type : guarantee_types()) {
    if (auto guarantee = judged(*type, run)) guarantees.push_back(std::move(*guarantee));
  }
  add_unjudged(record, guarantees);
  if (guarantees.front().verdict != Verdict::pass)  // record_complete: what did not happen may have happened unrecorded
    for (Guarantee& guarantee : guarantees) {
      if (!guarantee.by_absence) continue;
      guarantee.verdict = Verdict::unknown;
      guarantee.by_absence = false;
      guarantee.reason += "; but the record is not whole";
    }

  judgement.verdict = Verdict::not_applicable;
  for (const Guarantee& guarantee : guarantees) judgement.verdict = combine(judgement.verdict, guarantee.verdict);
  judgement.summary = summary_of(judgement);
  return judgement;
}

Judgement judge(const history::RunTexts& texts, const std::string& directory) { return judge(history::decode_run(texts, directory)); }

}  // namespace skidpad::check
