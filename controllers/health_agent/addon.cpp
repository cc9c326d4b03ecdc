#include "controllers/health_agent/addon.hpp"

#include "controllers/health_agent/health_agent.hpp"

namespace skidpad::controllers::health_agent {

const cluster::Addon& addon() {
  static const cluster::Addon described{
      .program = "health-agent", .main = health_agent_main, .image = "skidpad/health-agent:1", .runs_on_workers = true};
  return described;
}

}  // namespace skidpad::controllers::health_agent
