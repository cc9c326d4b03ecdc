#include "harness/scenario/subjects/power_cuts.hpp"

#include "harness/history/fault_effects.hpp"

namespace skidpad::scenario {

void PowerCuts::take(const history::Event& event) {
  constexpr std::chrono::seconds writeback_delay{30};  // of Linux: anything older is on the disk anyway
  if (event.kind == history::event_kind::fault_healed && full_disks_.contains(event.subject)) full_disks_[event.subject] = event.time;
  if (event.kind != history::event_kind::fault_injected) return;
  const std::string kind = runtime::text_at(event.fields, {"fault_kind"});
  if (kind == "disk_full") full_disks_[event.subject] = std::nullopt;
  if (kind == "shutdown" || !history::effects_of(event).has(history::Effect::power_lost)) return;
  has_any_ = true;
  for (const auto& [id, ended] : full_disks_) {
    if (!ended || event.time < *ended + writeback_delay) full_before_cut_ = id;
  }
}

std::string PowerCuts::why_writes_survived(const driver::Driver& driver) const {
  if (!has_any_) return "";
  if (std::string why = driver.lacks(driver::Capability::lose_unsynced_writes); !why.empty()) return why;
  if (full_before_cut_.empty() || !driver.lacks(driver::Capability::break_volumes).empty()) return "";
  return full_before_cut_ + " came less than 30 s before, and a full file system writes everything back";
}

}  // namespace skidpad::scenario
