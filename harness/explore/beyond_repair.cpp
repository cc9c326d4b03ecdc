#include "harness/explore/beyond_repair.hpp"

#include "harness/explore/hints.hpp"

namespace skidpad::explore {

std::string why_beyond_repair(const history::RunRecord& record, const check::Judgement& judgement) {
  const check::JudgedRun run(record);
  for (const Hints* const suite : hints()) {
    const BeyondRepair found = suite->beyond_repair(run);
    const auto is_another_failure = [&found](const check::Guarantee& guarantee) {
      const check::GuaranteeType* const type = check::find_guarantee_type(guarantee.name);
      return guarantee.verdict == check::Verdict::fail && !type->has(check::about_recovery) &&
             std::ranges::count(found.also_lost, type) == 0;
    };
    if (!found.why.empty() && std::ranges::none_of(judgement.guarantees, is_another_failure)) return found.why;
  }
  return "";
}

}  // namespace skidpad::explore
