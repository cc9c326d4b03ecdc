#include "harness/explore/waves.hpp"

#include <algorithm>

#include "harness/explore/side_faults.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::explore {

using language::Target;
using scenario::Fault;

std::vector<std::size_t> begins_of_waves(const std::vector<Fault>& faults) {
  std::vector<std::size_t> begins{0};
  for (std::size_t index = 1; index < faults.size(); ++index) {
    if (faults[index].when == scenario::recovered) begins.push_back(index);
  }
  return begins;
}

bool has_fault_profile(const std::vector<Fault>& faults) {
  return std::any_of(faults.begin(), faults.end(), [](const Fault& fault) { return fault.until_recovered.value_or(false); });
}

bool is_again_possible(const std::vector<Fault>& faults) {
  const auto has = [&](auto&& wanted) { return std::any_of(faults.begin(), faults.end(), wanted); };
  // After repeated failed replacements a worker is given up, and should be.
  const bool wears_one_out = has([](const Fault& fault) { return fault.is(types::no_new_machines); }) &&
                             has([](const Fault& fault) { return !fault.duration && fault.target.choice == Target::Choice::indexed; });
  // In a repetition, the rollback would come at a fixed time, which may be too late.
  const bool takes_back = has([](const Fault& fault) { return fault.settings.text("version") == "first"; });
  const auto needs_backup = [](const Fault& fault) {
    return fault.effects().has(history::Effect::restore_asked) || fault.effects().has_any(history::data_lost);
  };
  const bool has_no_backup_left = has([](const Fault& fault) { return fault.settings.has("backups"); }) && has(needs_backup);
  return !faults.empty() && !wears_one_out && !has_no_backup_left && !takes_back &&
         !has([](const Fault& fault) { return fault.during || fault.kind->is_step || fault.settings.has("snapshot_before"); }) &&
         !faults.front().when;
}

}  // namespace skidpad::explore
