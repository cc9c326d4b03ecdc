#include "harness/check/bystanders.hpp"

#include <algorithm>

#include "harness/check/calm.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {

ConductResult check_bystanders_unharmed(const history::RunRecord& record) {
  const std::vector<history::FaultInterval> faults = history::fault_intervals(record.events);
  ConductResult result = left_out();
  for (const history::Event& event : record.events) {
    if (event.kind != bystanders_event) continue;
    result.verdict = Verdict::pass;
    const auto left_them = std::find_if(faults.begin(), faults.end(), [&event](const history::FaultInterval& fault) { return fault.id == event.subject; });
    for (const Json& harm : runtime::list_at(event.fields, {"harmed"})) {
      const std::string machine = runtime::text_at(harm, {"machine"});
      const auto wipes_it = [&machine](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::disk_lost) && fault.is_on(machine); };
      const bool was_wiped = left_them != faults.end() && overlaps(times_of(record, wipes_it), left_them->injected, event.time);
      if (!was_wiped) result.evidence.push_back(machine + ": " + runtime::text_at(harm, {"what"}) + ", and it was somebody else's");
    }
  }
  if (result.verdict == Verdict::pass) result.reason = "what others had left about was still there";
  if (result.evidence.empty()) return result;
  result.verdict = Verdict::fail;
  result.reason = result.evidence.front();
  return result;
}

const GuaranteeType guarantee::bystanders_unharmed{
    .name = "bystanders_unharmed",
    .claim = "Nobody deleted or changed the files and machines of other people",
    .judge = of_record<check_bystanders_unharmed>};

}  // namespace skidpad::check
