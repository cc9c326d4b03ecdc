/// @file run_observer.hpp
/// Receives the progress of a run, for the live view. All texts are for people.
#pragma once

#include <string>
#include <string_view>

#include "harness/runtime/json.hpp"

namespace skidpad::scenario {

class RunObserver {
 public:
  virtual ~RunObserver() = default;
  virtual void phase(std::string_view name) = 0;
  virtual void status(const Json& status) = 0;   ///< {"nodes":"7/8","pods":"9/10","etcd":"3/3","api":"3/3"}; at every check
  virtual void first_fault_begins() {}
  virtual void note(const std::string& text) = 0;
};

}  // namespace skidpad::scenario
