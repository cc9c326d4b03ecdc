/// @file shared_states.hpp
/// One fault's part in states that have no degree, such as "worker-1 is off", and that other faults may want at the same time.
/// Promise: a state ends with the last fault that wants it. A fault that is interrupted while it begins one counts as wanting it.
#pragma once

#include "harness/fault/fault.hpp"

namespace skidpad::fault {

class SharedStates {
 public:
  explicit SharedStates(const Scene& scene) : all_(scene.in_force.states), fault_(scene.fault_id) {}

  /// What happens where another fault has begun the state.
  enum class Again {
    harmless,  ///< it is begun once more: it may have ended with the machine's power
    left_out
  };
  /// @param beginning, ending  are awaited only if they are needed
  Task<Result<void>> begin(std::string state, Task<Result<void>> beginning, Again again = Again::harmless);
  /// Does nothing unless this fault has begun it. After an error it can be called again.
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
