#include "controllers/version_operator/observation.hpp"

#include <algorithm>

namespace skidpad::controllers::version_operator {

std::size_t count_serving(const Component& component, const Target& target) {
  return std::size_t(std::count_if(component.instances.begin(), component.instances.end(),
                                   [&](const Instance& instance) { return instance.serves && !instance.going && instance.is(target); }));
}

bool runs(const Component& component, const Target& target) {
  const bool offers_another =
      !component.image.empty() && (component.offered != target.version || component.offered_emulated != target.emulated);
  return !offers_another && component.instances.size() == component.wanted && count_serving(component, target) == component.wanted;
}

std::optional<Version> common_version(const std::vector<Component>& components) {
  if (components.empty() || components.front().instances.empty()) return std::nullopt;
  const std::optional<Version> version = components.front().instances.front().version;
  const bool all =
      version && std::all_of(components.begin(), components.end(), [&](const Component& component) { return runs(component, *version); });
  return all ? version : std::nullopt;
}

}  // namespace skidpad::controllers::version_operator
