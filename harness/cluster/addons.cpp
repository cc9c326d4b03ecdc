#include "controllers/bootstrapper/addon.hpp"
#include "controllers/catalog/addon.hpp"
#include "controllers/checkpointer/addon.hpp"
#include "controllers/control_plane_healer/addon.hpp"
#include "controllers/etcd_operator/addon.hpp"
#include "controllers/health_agent/addon.hpp"
#include "controllers/health_checker/addon.hpp"
#include "controllers/node_healer/addon.hpp"
#include "controllers/plane_mover/addon.hpp"
#include "controllers/pod_spreader/addon.hpp"
#include "controllers/reboot_coordinator/addon.hpp"
#include "controllers/version_operator/addon.hpp"
#include "harness/cluster/addon.hpp"
#include "harness/cluster/own_controller.hpp"

namespace skidpad::cluster {

std::span<const Addon* const> addons() {
  static const Addon* const all[] = {
      &controllers::node_healer::addon(),
      &controllers::etcd_operator::addon(),
      &controllers::pod_spreader::addon(),
      &controllers::version_operator::addon(),
      &controllers::catalog::addon(),
      &controllers::checkpointer::addon(),
      &controllers::bootstrapper::addon(),
      &controllers::reboot_coordinator::addon(),
      &controllers::control_plane_healer::addon(),
      &controllers::health_checker::addon(),
      &controllers::health_agent::addon(),
      &controllers::plane_mover::addon(),
      &own_controller(),
  };
  return all;
}

const Addon* find_addon(std::string_view program) {
  for (const Addon* addon : addons()) {
    if (addon->program == program) return addon;
  }
  return nullptr;
}

std::string_view program_for(Duty duty) {
  const auto found = std::ranges::find(addons(), duty, &Addon::duty);
  return found == addons().end() ? "" : (*found)->program;
}

std::string word_for(Duty duty) {
  std::string word(program_for(duty));
  std::ranges::replace(word, '-', '_');
  return word;
}

}  // namespace skidpad::cluster
