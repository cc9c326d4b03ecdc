/// @file power_cuts.hpp
/// Whether the power cuts of a run could lose writes that were not synced.
#pragma once

#include "harness/driver/driver.hpp"
#include "harness/history/record.hpp"

namespace skidpad::scenario {

class PowerCuts {
 public:
  void take(const history::Event& event);
  /// "" if the power cuts could lose writes, or if there was no power cut.
  std::string why_writes_survived(const driver::Driver& driver) const;

 private:
  bool has_any_ = false;
  std::map<std::string, std::optional<runtime::Duration>> full_disks_;  ///< when each fault that filled a disk ended
  std::string full_before_cut_;                                         ///< one of those faults
};

}  // namespace skidpad::scenario
