#include "harness/check/judge.hpp"

#include "harness/check/causes.hpp"
#include "harness/check/untested.hpp"

namespace skidpad::check {
namespace {

std::vector<std::string> bounded(std::vector<std::string> evidence) {
  constexpr std::size_t evidence_count_max = 20;
  if (evidence.size() <= evidence_count_max) return evidence;
  const std::size_t more = evidence.size() - evidence_count_max;
  evidence.resize(evidence_count_max);
  evidence.push_back("and " + std::to_string(more) + " more");
  return evidence;
}

double judged_share(const GuaranteeType& type, const Findings& findings, const JudgedRun& run, std::span<const Waiver> table) {
  const Interval period = run.period();
  std::vector<Interval> holes = waived_times(type, run, table);
  if (findings.seen) std::ranges::copy(without(period, *findings.seen), std::back_inserter(holes));
  return period.length() <= Duration::zero() ? 0 : runtime::seconds(total_of(without(period, holes))) / runtime::seconds(period.length());
}

/// What is wrong when the run ends was never seen to be put right. That is no doubt where its cause has not ended either.
bool is_still_open(const Violation& violation, const JudgedRun& run) { return violation.measure == Measure::longest && violation.time().end >= run.end; }

bool is_cut_off(const JudgedRun& run) { return !run.has_ended || (run.closing<history::RunEnded>() && !run.is_whole()); }

Guarantee weigh(const GuaranteeType& type, Findings findings, const JudgedRun& run, std::span<const Waiver> table) {
  Guarantee result{.verdict = findings.verdict, .reason = findings.reason};
  std::vector<std::string> doubts;
  for (Violation& violation : findings.violations) {
    if (std::optional<Excuse> found = excuse(violation, type, run, table)) {
      if (found->leaves_doubt) doubts.push_back(violation.evidence + "; " + listed(found->waived.causes) + " may or may not explain that");
      else if (is_still_open(violation, run) && !found->lasts_to_the_end) doubts.push_back(violation.evidence + "; the run ended too soon after " + listed(found->waived.causes) + " to judge that");
      result.waived.push_back(std::move(found->waived));
    } else if (violation.by_absence && is_cut_off(run)) {
      doubts.push_back(violation.evidence + "; but the record is incomplete");
    } else {
      result.evidence.push_back(violation.evidence);
      result.violations.push_back(std::move(violation));
    }
  }
  if (result.reason.empty() && !result.waived.empty()) result.reason = "nothing to judge";
  if (result.verdict == Verdict::pass && type.untested != nullptr) {
    if (std::string why = type.untested(run); !why.empty()) doubts.push_back(std::move(why));
  }
  for (const auto* const unbound : run.unbound) {
    if (unbound->subject == type.name) doubts.push_back(unbound->why);
  }

  if (!result.violations.empty()) {
    result.verdict = Verdict::fail;
    result.reason = result.evidence.front() + (result.violations.size() > 1 ? " (and " + std::to_string(result.violations.size() - 1) + " more)" : "");
  } else if (!doubts.empty()) {
    result.verdict = Verdict::unknown;
    result.reason = doubts.front();
    result.evidence = std::move(doubts);
  } else if (!result.waived.empty()) {
    result.reason += ", except for " + counted(result.waived.size(), "waived violation");
  }
  std::ranges::move(findings.notes, std::back_inserter(result.evidence));
  result.evidence = bounded(std::move(result.evidence));
  if (result.verdict != Verdict::not_applicable && type.extent == Extent::throughout) result.judged_share = judged_share(type, findings, run, table);
  return result;
}

/// What a scenario asks for by name is never left out, and never not applicable.
void insist(const history::Expectations& expected, std::vector<Guarantee>& guarantees) {
  for (const std::string& asked : expected.guarantees) {
    const auto found = std::ranges::find(guarantees, asked, &Guarantee::name);
    if (found == guarantees.end()) {
      guarantees.push_back({.name = asked, .claim = "Requested by the scenario", .reason = "this version has no checker for it"});
    } else if (found->verdict == Verdict::not_applicable) {
      found->verdict = Verdict::unknown;
      found->reason = "requested, but " + (found->reason.empty() ? "the run recorded nothing to judge it by" : found->reason);
    }
  }
}

std::string summary_of(const Judgement& judgement) {
  std::vector<std::string> failed, unknown;
  std::size_t held = 0, waived = 0;
  for (const Guarantee& guarantee : judgement.guarantees) {
    if (guarantee.verdict == Verdict::fail) failed.push_back(guarantee.name + " (" + guarantee.reason + ")");
    if (guarantee.verdict == Verdict::unknown) unknown.push_back(guarantee.name + " (" + guarantee.reason + ")");
    if (guarantee.verdict == Verdict::pass) ++held;
    waived += guarantee.waived.size();
  }
  if (!failed.empty()) return "Broken: " + listed(failed, 2) + ".";
  if (!unknown.empty()) return "Inconclusive: " + listed(unknown, 2) + ".";
  std::string text = "All " + counted(held, "guarantee") + " held" + (waived > 0 ? ", with " + counted(waived, "violation") + " waived" : "");
  if (judgement.recovery.injected && !judgement.recovery.is_disturbed && (!judgement.data || judgement.data->gaps.empty())) text += "; the faults disturbed nothing that the run watches";
  if (judgement.recovery.recovery_time) {
    text += "; recovered in " + describe(*judgement.recovery.recovery_time);
    if (judgement.floor && judgement.floor->shortest <= *judgement.recovery.recovery_time) text += " where the timers allow " + describe(judgement.floor->shortest) + " at best";
  }
  if (judgement.data) text += "; the data store has " + judgement.data->tally();
  const SubjectResult* const worst = longest_down_by_status(judgement.subjects);
  if (worst != nullptr) text += "; " + subject_title(worst->id) + " was down " + describe(total_of(worst->down));
  std::vector<std::string> served;
  for (const ProbeSummary& probe : judgement.probes) {
    if (probe.downtime == Duration::zero()) served.push_back(probe.probe);
    else text += "; " + probe.probe + " was down " + describe(probe.downtime);
  }
  if (!served.empty()) text += "; " + listed(served, 3) + " never missed a probe";
  return text + ".";
}

/// A driver declined the scenario. It must still have left nothing behind.
void judge_declined(const JudgedRun& run, const std::string& why, Judgement& judgement) {
  const Guarantee left = judge(*find_guarantee_type("nothing_left_behind"), run, {});
  judgement.verdict = left.verdict == Verdict::fail ? Verdict::fail : Verdict::not_applicable;
  judgement.summary = left.verdict == Verdict::fail ? "Not applicable, yet not clean: " + left.reason + "." : "Not applicable: " + (why.empty() ? "the driver cannot do what the scenario needs" : why) + ".";
  judgement.guarantees.push_back(left);
}

void judge_all(const JudgedRun& run, std::span<const Waiver> table, Judgement& judgement) {
  judgement.recovery = run.recovery;
  judgement.floor = run.floor;
  judgement.recovery_limit = recovery_limit(run.expected, run.floor);
  judgement.probes = run.probes;
  judgement.data = run.data;
  judgement.remediations = remediations(run);
  judgement.restores = audit_restores(run);
  if (const auto ended = run.closing<history::RunEnded>(); ended && ended->outcome == "not_applicable") return judge_declined(run, ended->reason, judgement);

  for (const GuaranteeType* type : guarantee_types()) {
    const bool is_judged = type->judged == Judged::always || std::ranges::count(run.expected.guarantees, type->name) > 0;
    judgement.guarantees.push_back(is_judged ? judge(*type, run, table) : Guarantee{std::string(type->name), std::string(type->claim), Verdict::not_applicable, "not requested"});
  }
  insist(run.expected, judgement.guarantees);
  std::erase_if(judgement.guarantees, [](const Guarantee& guarantee) { return guarantee.verdict == Verdict::not_applicable && guarantee.reason.empty(); });
  judgement.verdict = Verdict::not_applicable;
  for (const Guarantee& guarantee : judgement.guarantees) judgement.verdict = combine(judgement.verdict, guarantee.verdict);
  judgement.subjects = subject_results(run, judgement.guarantees);
  judgement.untested = untested_in(run);
  judgement.summary = summary_of(judgement);
  if (judgement.verdict != Verdict::pass) judgement.causes = causes_of(run);
}

}  // namespace

const GuaranteeType* find_guarantee_type(std::string_view name) {
  const auto found = std::ranges::find(guarantee_types(), name, &GuaranteeType::name);
  return found == guarantee_types().end() ? nullptr : *found;
}

Guarantee judge(const GuaranteeType& type, const JudgedRun& run, std::span<const Waiver> table) {
  Guarantee result;
  try {
    result = weigh(type, type.judge != nullptr ? type.judge(run) : type.judge_faults(run), run, table);
  } catch (const std::exception& error) {
    result = {.verdict = Verdict::unknown, .reason = std::string("the judge could not read the record: ") + error.what()};
  }
  result.name = type.name;
  result.claim = type.claim;
  return result;
}

Judgement judge(const history::RunRecord& record, std::span<const Waiver> table) {
  Judgement judgement;
  judgement.run_duration = history::end_time(record);
  judgement.faults = history::fault_intervals(record.events);
  try {
    judge_all(JudgedRun(record), table, judgement);
  } catch (const history::BadEvent& error) {
    const GuaranteeType& whole = *find_guarantee_type("record_complete");
    judgement.guarantees = {{std::string(whole.name), std::string(whole.claim), Verdict::unknown, error.what()}};
    judgement.verdict = Verdict::unknown;
    judgement.summary = summary_of(judgement);
  }
  return judgement;
}

Judgement judge(const history::RunTexts& texts, const std::string& directory) { return judge(history::decode_run(texts, directory)); }

}  // namespace skidpad::check
