/// @file call_listener.hpp
/// Observes the calls of a run's simulated controllers, and may inject a mishap at one of them.
/// Promise: the record is then the same as that of a scenario which lists this mishap last.
#pragma once

#include "harness/scenario/controller_call.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

class CallListener {
 public:
  struct Request {
    std::optional<Mishap> mishap;
    std::function<void(bool is_served)> ended;  ///< if no mishap hits the call; may be null
  };
  /// @param site  see site_of()
  /// @param is_hit  a mishap of the scenario already hits this call, so the returned Request is ignored
  virtual Request before(const ControllerCall& call, std::string site, bool is_hit) = 0;

 protected:
  ~CallListener() = default;
};

}  // namespace skidpad::scenario
