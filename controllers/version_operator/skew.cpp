#include "controllers/version_operator/skew.hpp"

#include <algorithm>

#include "controllers/version_operator/plan.hpp"

namespace skidpad::controllers::version_operator {
namespace {

constexpr char api_servers[] = "kube-apiserver";

/// How many minor versions a client of the API may be older than an API server.
int age_max(const std::string& component) { return component == "kubelet" || component == "kube-proxy" ? 3 : 1; }

const std::string& emulation_of(const Instance& instance) {
  return instance.emulated.empty() ? instance.owner_emulated : instance.emulated;
}

/// The minor version that others see.
int effective_minor(const Instance& instance) {
  return Version::parse("v" + emulation_of(instance) + ".0").value_or(*instance.version).minor;
}

/// "v1.33.2", or "v1.33.2 (emulating v1.32)".
std::string release_text(const Instance& instance) {
  return instance.version->text() +
         (effective_minor(instance) == instance.version->minor ? "" : " (emulating v" + emulation_of(instance) + ")");
}

std::string named(const Component& component, const Instance& instance) {
  return component.name + " " + release_text(instance) + (component.kind == "Node" ? " of " + instance.name : "");
}

}  // namespace

std::string skew_trouble(const std::vector<Component>& components) {
  std::vector<const Instance*> servers;
  for (const Component& component : components) {
    for (const Instance& instance : component.instances) {
      if (component.name == api_servers && instance.version) servers.push_back(&instance);
    }
  }
  if (servers.empty()) return "";
  const auto [oldest, newest] =
      std::ranges::minmax(servers, {}, [](const Instance* server) { return std::pair(effective_minor(*server), *server->version); });
  if (effective_minor(*newest) - effective_minor(*oldest) > 1) {
    return "API servers " + release_text(*oldest) + " and " + release_text(*newest) + " are more than one minor version apart";
  }
  for (const Component& component : components) {
    if (component.name == api_servers || component.name == own_program) continue;
    for (const Instance& instance : component.instances) {
      if (!instance.version) continue;
      const int minor = effective_minor(instance);
      if (minor > effective_minor(*oldest)) return named(component, instance) + " is newer than API server " + release_text(*oldest);
      if (effective_minor(*newest) - minor > age_max(component.name)) {
        return named(component, instance) + " is too old for API server " + release_text(*newest);
      }
    }
  }
  return "";
}

std::string skew_trouble_on_the_way(std::vector<Component> components, const Version& goal) {
  std::vector<std::string> names;
  for (const Component* component : in_order(components, goal)) names.push_back(component->name);
  for (const std::string& name : names) {
    Component& component = *std::find_if(components.begin(), components.end(), [&](const Component& each) { return each.name == name; });
    for (Instance& instance : component.instances) {
      instance.version = goal;
      instance.emulated.clear();
      // Check only after a component's first and last instance: every other state lies between these two.
      const bool is_edge = &instance == &component.instances.front() || &instance == &component.instances.back();
      if (!is_edge) continue;
      if (std::string trouble = skew_trouble(components); !trouble.empty()) return trouble;
    }
  }
  return "";
}

}  // namespace skidpad::controllers::version_operator
