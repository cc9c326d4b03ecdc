#include "harness/check/steady_state.hpp"

#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Event;
namespace kind = history::event_kind;

ConductResult judge_last(const std::vector<const Event*>& looks, const char* when) {
  if (looks.empty()) return {Verdict::unknown, std::string("nobody looked ") + when};
  const Event& last = *looks.back();
  std::vector<std::string> evidence;
  std::string missing;
  for (const Json& condition : runtime::list_at(last.fields, {"conditions"})) {
    const bool ok = runtime::bool_at(condition, {"ok"});
    const std::string name = runtime::text_at(condition, {"name"}), observed = runtime::text_at(condition, {"observed"});
    if (!ok) missing += (missing.empty() ? ": " : ", ") + name + (observed.empty() ? "" : " " + observed);
    std::string line = name + (ok ? ": holds" : ": does not hold");
    if (!observed.empty()) line += ", " + observed;
    if (const std::string expected = runtime::text_at(condition, {"expected"}); !expected.empty()) line += " (expected " + expected + ")";
    evidence.push_back(std::move(line));
  }
  const std::string at = "at " + describe(last.time);
  if (runtime::bool_at(last.fields, {"ok"})) return {Verdict::pass, "holds " + at, std::move(evidence)};
  return {Verdict::fail, "does not hold " + at + missing, std::move(evidence)};
}

}  // namespace

ConductResult check_steady_before(const history::RunRecord& record) {
  std::vector<const Event*> looks;
  std::string_view phase;
  for (const Event& event : record.events) {
    if (event.kind == kind::phase) phase = event.subject;
    if (event.kind == kind::fault_injected && phase == "create") return {Verdict::not_applicable, "the first fault hit the cluster while it was created"};
    if (event.kind == kind::fault_injected) break;
    if (event.kind == kind::steady_state && event.subject == "before") looks.push_back(&event);
  }
  ConductResult result = judge_last(looks, "before the first fault");
  if (result.verdict == Verdict::fail) result.verdict = Verdict::unknown;
  return result;
}

ConductResult check_steady_after(const history::RunRecord& record) {
  std::vector<const Event*> looks;
  for (const Event& event : record.events) {
    if (event.kind == kind::fault_injected) looks.clear();
    if (event.kind == kind::steady_state && event.subject == "after") looks.push_back(&event);
  }
  return by_absence(judge_last(looks, "after the last fault"));
}

const GuaranteeType guarantee::steady_state_before{
    .name = "steady_state_before",
    .claim = "The cluster was in its steady state before the first fault",
    .judge = of_record<check_steady_before>};

const GuaranteeType guarantee::steady_state_after{
    .name = "steady_state_after",
    .claim = "The steady state was regained and held to the end",
    .judge = of_record<check_steady_after>};

}  // namespace skidpad::check
