#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {
namespace {

const Settings* settings_of(const Controllers& controllers, std::string_view word) {
  const auto named = controllers.settings.find(word);
  return named == controllers.settings.end() ? nullptr : &named->second;
}

}  // namespace

const OwnDeployment* Controllers::find_own(std::string_view name) const {
  const auto found = std::ranges::find(own, name, &OwnDeployment::name);
  return found == own.end() ? nullptr : &*found;
}

bool Controllers::runs(std::string_view word) const {
  const Settings* named = settings_of(*this, word);
  return named != nullptr && (!named->has("enabled") || named->flag("enabled"));
}

std::optional<NodeRepair> Controllers::node_repair() const {
  const Settings* named = settings_of(*this, cluster::word_for(cluster::Duty::replaces_nodes));
  if (named == nullptr) return std::nullopt;
  NodeRepair healer;
  healer.acts = have(cluster::Duty::replaces_nodes) && !named->flag("paused");
  healer.unhealthy_after = named->span("unhealthy_after");
  healer.never_joined_after = named->span("never_joined_after");
  healer.max_unhealthy = named->amount("max_unhealthy").value();
  return healer;
}

std::optional<ManagedEtcdSettings> Controllers::managed_etcd() const {
  const Settings* named = settings_of(*this, cluster::word_for(cluster::Duty::manages_etcd));
  if (named == nullptr) return std::nullopt;
  ManagedEtcdSettings settings;
  settings.size = named->count("size").value();
  settings.auto_recover = named->flag("auto_recover");
  settings.grace = named->span("grace");
  settings.backup_every = named->span("backup_every");
  settings.tls = named->flag("tls");
  return settings;
}

}  // namespace skidpad::scenario
