/// @file hysteresis.hpp
/// Turns the results of single checks into a status, as `rise` and `fall` do in HAProxy (behaviour H13).
#pragma once

#include "controllers/health_agent/settings.hpp"

namespace skidpad::controllers::health_agent {

class Hysteresis {
 public:
  /// The status changes only after as many equal results in a row as the threshold says.
  void record(bool passed, const health::ProbeSettings& settings);
  ProbeStatus status() const { return status_; }
  bool is_failing() const { return failures_ > 0 && status_ != ProbeStatus::down; }

 private:
  ProbeStatus status_ = ProbeStatus::init;
  std::int64_t passes_ = 0;
  std::int64_t failures_ = 0;
};

}  // namespace skidpad::controllers::health_agent
