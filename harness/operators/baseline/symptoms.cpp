#include "harness/operators/baseline/symptoms.hpp"

#include <re2/re2.h>

#include "harness/operators/baseline/name_patterns.hpp"
#include "harness/runtime/printable.hpp"

namespace skidpad::operators {
namespace {

std::string symptom_of_charge(const check::Charge& charge) {
  // Names that no undisturbed run had can be generated, too.
  static const RE2 suffix(R"(-([bcdfghj-np-tv-xz24-9]{5,10}|[0-9a-f]{8,})\b)");
  std::string symptom = without_chosen_parts(charge.symptom.empty() ? std::string(charge.rule) + " " + charge.subject : charge.symptom);
  if (charge.symptom.empty() || symptom.ends_with(" extra")) RE2::GlobalReplace(&symptom, suffix, "-*");
  return runtime::printable(symptom);
}

}  // namespace

std::vector<Symptom> symptoms_of(const history::RunRecord& record) { return symptoms_of(record, check::judge(record)); }

std::vector<Symptom> symptoms_of(const history::RunRecord& record, const check::Judgement& judgement) {
  std::vector<Symptom> symptoms;
  for (const check::Guarantee& guarantee : judgement.guarantees) {
    std::map<std::string, std::size_t> indexes;
    for (const check::Violation& violation : guarantee.violations) {
      const auto [known, is_new] = indexes.try_emplace(symptom_of_charge(violation.charge), symptoms.size());
      if (is_new) symptoms.push_back({guarantee.name, known->first, {}, violation.time().end});
      symptoms[known->second].differences.push_back(runtime::printable(violation.evidence));
    }
    if (guarantee.verdict == check::Verdict::fail && indexes.empty()) {
      symptoms.push_back({guarantee.name, "broken", {runtime::printable(guarantee.reason)}, history::end_time(record)});
    }
  }
  // Causes before their effects.
  static constexpr std::string_view telling[] = {
      "no_panic",          "no_stuck_finalizer",        "no_orphan",     "only_lease_holder_writes",
      "no_forbidden_call", "no_extra_create_or_delete", "same_end_state"};
  std::ranges::stable_sort(symptoms, {}, [](const Symptom& one) { return std::ranges::find(telling, one.guarantee); });
  return symptoms;
}

}  // namespace skidpad::operators
