#include "harness/scenario/own/controllers_under_trial.hpp"

namespace skidpad::scenario {

std::vector<OwnDeployment> controllers_under_trial(const Scenario& scenario) {
  std::vector<OwnDeployment> all = scenario.controllers.own;
  for (const cluster::Addon* const addon : cluster::addons()) {
    if (addon->objects == nullptr || !scenario.controllers.runs(addon->word)) continue;
    all.push_back({.name = std::string(addon->word), .deployment = "kube-system/" + std::string(addon->program)});
  }
  return all;
}

}  // namespace skidpad::scenario
