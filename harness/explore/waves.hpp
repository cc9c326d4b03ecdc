/// @file waves.hpp
/// A schedule consists of waves of faults. Each wave but the first begins with a fault that waits until the cluster has recovered.
#pragma once

#include <vector>

#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

/// The index of each wave's first fault, beginning with 0.
std::vector<std::size_t> begins_of_waves(const std::vector<scenario::Fault>& faults);
inline std::size_t begin_of_last_wave(const std::vector<scenario::Fault>& faults) { return begins_of_waves(faults).back(); }
inline std::vector<scenario::Fault> last_wave(const std::vector<scenario::Fault>& faults) {
  return {faults.begin() + static_cast<std::ptrdiff_t>(begin_of_last_wave(faults)), faults.end()};
}

/// Whether any of the faults lasts until the cluster has recovered.
bool has_fault_profile(const std::vector<scenario::Fault>& faults);

/// Whether these faults make sense a second time.
bool is_again_possible(const std::vector<scenario::Fault>& faults);

}  // namespace skidpad::explore
