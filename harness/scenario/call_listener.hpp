/// @file call_listener.hpp
/// Hears of the calls of a run's simulated controllers, and may let a mishap happen at one.
/// Promise: the record is then that of a scenario which has this mishap as its last.
#pragma once

#include "harness/scenario/controller_call.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

class CallListener {
 public:
  struct Wish {
    std::optional<Mishap> mishap;
    std::function<void(bool is_served)> ended;  ///< if no mishap hits the call; may be null
  };
  /// @param site  see site_of(). @param is_hit  by a mishap of the scenario: then no wish is heeded
  virtual Wish before(const ControllerCall& call, std::string site, bool is_hit) = 0;

 protected:
  ~CallListener() = default;
};

}  // namespace skidpad::scenario
