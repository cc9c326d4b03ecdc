#include "harness/explore/fair.hpp"

#include <algorithm>

#include "harness/explore/side_faults.hpp"
#include "harness/explore/hints.hpp"
#include "harness/explore/wrong_clocks.hpp"
#include "harness/scenario/controller_call.hpp"

namespace skidpad::explore {

using scenario::Fault;
using scenario::Scenario;

namespace {

runtime::Duration sum_of_fixed_times(const Scenario& scenario) {
  runtime::Duration sum{};
  for (const Fault& fault : scenario.faults) {
    for (const auto& span : {fault.at, fault.after, fault.duration}) sum += span.value_or(language::TimeSpan()).fixed;
    if (fault.skips_time()) sum += fault.settings.span("by").value().fixed;
  }
  return sum;
}

/// A cluster cannot recover once the successors of its certificate authorities have expired too.
bool may_outlast_authorities(const Scenario& variation, const Scenario& base) {
  return base.topology.authority_lifetime &&
         sum_of_fixed_times(variation) > std::max(sum_of_fixed_times(base), base.topology.authority_lifetime->fixed * 3 / 2);
}

}  // namespace

bool is_fair(const Scenario& variation, const Scenario& base) {
  if (may_outlast_authorities(variation, base) || (strands_worker(variation) && !strands_worker(base))) return false;
  return std::ranges::all_of(hints(), [&](const Hints* suite) { return suite->is_fair(variation, base); });
}

bool is_fair(const scenario::Mishap& mishap, bool is_after_faults, const Scenario& base) {
  if (base.stop_when != scenario::StopWhen() || (scenario::is_file_call(mishap.call) && !can_hit_files(mishap.how))) return false;
  if (mishap.how == scenario::MishapKind::clock_jump) {
    const bool has_wrong_clock =
        std::any_of(base.faults.begin(), base.faults.end(), [](const Fault& fault) { return fault.settings.has("offset"); });
    if (has_wrong_clock || !base.controllers.runs(mishap.process) || !bears_wrong_clock(base, mishap.process)) return false;
  }
  // An operator that sees no progress for longer than the administrator allows is right to roll back.
  const auto deadline = progress_deadline_of(base, mishap.process);
  if (deadline && spoils_calls(mishap.how) && mishap.duration) return false;
  // Its own pod does not serve meanwhile.
  if (deadline && mishap.how == scenario::MishapKind::frozen && deadline->fixed < std::chrono::seconds(40)) return false;
  return std::ranges::all_of(hints(), [&](const Hints* suite) { return suite->is_fair(mishap, is_after_faults, base); });
}

}  // namespace skidpad::explore
