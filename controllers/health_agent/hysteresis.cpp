#include "controllers/health_agent/hysteresis.hpp"

namespace skidpad::controllers::health_agent {

void Hysteresis::record(bool passed, const health::ProbeSettings& settings) {
  passes_ = passed ? passes_ + 1 : 0;
  failures_ = passed ? 0 : failures_ + 1;
  if (passes_ >= settings.healthy_threshold) status_ = ProbeStatus::up;
  if (failures_ >= settings.unhealthy_threshold) status_ = ProbeStatus::down;
}

}  // namespace skidpad::controllers::health_agent
