/// @file shared_states.hpp
/// One fault's share in on/off states, such as "worker-1 is off", that other faults may request at the same time.
/// Promise: a state ends with the last fault that requests it. A fault that is interrupted while starting a state counts as requesting it.
#pragma once

#include "harness/fault/fault.hpp"

namespace skidpad::fault {

class SharedStates {
 public:
  explicit SharedStates(const Scene& scene) : all_(scene.in_force.states), fault_(scene.fault_id) {}

  /// What to do if another fault has already started the state.
  enum class Again {
    harmless,  ///< start it again: a power loss of the machine may have ended it
    left_out
  };
  /// @param beginning, ending  are awaited only if they are needed
  Task<Result<void>> begin(std::string state, Task<Result<void>> beginning, Again again = Again::harmless);
  /// Does nothing unless this fault has started the state. Can be called again after an error.
  Task<Result<void>> end(std::string state, Task<Result<void>> ending);

  bool is_wanted_by_others(const std::string& state) const { return !all_.on(state, fault_).empty(); }
  /// See Fault::without_effect().
  std::string without_effect() const;

 private:
  Overlaps<std::monostate>& all_;
  std::string fault_;
  std::set<std::string> begun_;
};

}  // namespace skidpad::fault
