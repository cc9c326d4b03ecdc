#include "controllers/version_operator/plan.hpp"

#include <algorithm>

namespace skidpad::controllers::version_operator {
namespace {

using Verb = Step::Verb;

constexpr std::string_view emulating_components[] = {"kube-apiserver", "kube-controller-manager", "kube-scheduler"};

bool runs_newer_minor(const Component& component, const Version& goal) {
  return std::any_of(component.instances.begin(), component.instances.end(), [&](const Instance& instance) {
    return instance.version && !instance.version->is_same_minor(goal) && *instance.version > goal;
  });
}

/// The release's image, in the repository that the component has its images from.
std::string image_for(const Component& component, const std::string& image_now, const Version& goal, const Releases& releases) {
  std::string before;
  if (const auto version = version_of_image(image_now)) {
    if (const auto release = releases.find(*version); release != releases.end()) before = release->second.image_of(component.name);
  }
  return merged_image(before, image_now, releases.at(goal).image_of(component.name));
}

/// Returns the nodes' component if a node is still cordoned for its kubelet although the goal has changed and `component` comes first
/// again. The new pods of `component` may have nowhere else to go.
const Component* nodes_in_the_way(const std::vector<Component>& components, const Component& component, const Target& target) {
  const auto is_old = [&](const Instance& instance) { return !instance.is(target); };
  if (component.kind == "Node" || std::none_of(component.instances.begin(), component.instances.end(), is_old)) return nullptr;
  for (const Component& nodes : components) {
    if (nodes.kind == "Node" &&
        std::any_of(nodes.instances.begin(), nodes.instances.end(), [](const Instance& node) { return node.held; })) {
      return &nodes;
    }
  }
  return nullptr;
}

/// Two kinds of instance are rolled back first. An API server that locks out its kubelet keeps everything on its node from being Ready, so
/// earlier steps would wait for ever. And a new kubelet that has yet to start would otherwise start beside older API servers.
bool goes_back_first(const Instance& instance, const Target& target) {
  return (instance.locks_kubelet_out && !instance.is(target)) ||
         (instance.coming && instance.coming != target.version && instance.is(target) && !instance.lost);
}

/// The next instance to replace, or the one to wait for.
Step next_instance(const Component& component, const Target& target, const Upgrade& upgrade, const Releases& releases) {
  const auto wait = [&](std::string why) { return Step(Verb::wait, component.name, std::move(why)); };
  const Instance* down = nullptr;    // runs another version, and serves nobody
  const Instance* old = nullptr;
  const Instance* begun = nullptr;
  const Instance* off = nullptr;
  bool any_done = false;
  std::string unready;
  for (const Instance& instance : component.instances) {
    if (instance.going) return wait("waits until " + instance.name + " is exchanged");
    const bool comes_last = instance.lost && component.kind == "Node";
    if (instance.begun && !comes_last) begun = &instance;
    const bool done = instance.is(target);
    any_done = any_done || done;
    if (!done && (old == nullptr || (old->lost && !comes_last))) old = &instance;
    if (!done && !instance.serves && !comes_last && (down == nullptr || (down->is_ready && !instance.is_ready))) down = &instance;
    if (instance.off) off = &instance;
    else if (done && !instance.serves) unready = instance.name + (instance.trouble.empty() ? "" : " (" + instance.trouble + ")");
  }
  // Replacing an instance that is already down costs nothing, and in a rollback it is the fix.
  const Instance* next = begun != nullptr ? begun : down != nullptr ? down : old;
  const bool may_go_on = upgrade.back && down != nullptr && !down->is_ready;
  if (begun == nullptr && !may_go_on && !unready.empty()) return wait("waits until " + unready + " serves");
  if (begun == nullptr && !may_go_on && component.instances.size() < component.wanted) {
    return wait("waits for " + std::to_string(component.wanted - component.instances.size()) + " more to start");
  }
  if (off != nullptr && (next == nullptr || next->off)) return wait("waits for " + off->name + ", whose machine is off");
  if (next == nullptr) return wait("waits until all serve");
  if (component.is_offer_unheard && next->is_ready) return wait("waits until the controller-manager has seen the change");
  Step step(Verb::replace, component.name, "exchanges " + next->name + (next->trouble.empty() ? "" : ": " + next->trouble));
  step.instance = *next;
  step.image = image_for(component, next->image, target.version, releases);
  step.emulated = target.emulated;
  // Each node counts as a beginning. In other components without a common image, only the first instance does.
  step.begins = !next->begun && (component.kind == "Node" || (component.image.empty() && !any_done));
  return step;
}

}  // namespace

std::string_view to_text(Verb verb) {
  switch (verb) {
    case Verb::nothing: return "nothing";
    case Verb::wait: return "wait";
    case Verb::offer: return "offer";
    case Verb::replace: return "replace";
    case Verb::put_back: return "put_back";
  }
  return "?";
}

bool can_emulate(std::string_view component) {
  return std::find(std::begin(emulating_components), std::end(emulating_components), component) != std::end(emulating_components);
}

std::optional<Target> target_of(const Component& component, const Upgrade& upgrade) {
  if (!upgrade.is_first_step() || component.name == own_program) return Target(upgrade.goal());
  if (!can_emulate(component.name)) return std::nullopt;
  return Target(upgrade.goal(), upgrade.emulated);
}

std::vector<const Component*> in_order(const std::vector<Component>& components, const Version& goal) {
  std::vector<const Component*> order;
  for (const Component& component : components) order.push_back(&component);
  const bool down =
      std::any_of(components.begin(), components.end(), [&](const Component& component) { return runs_newer_minor(component, goal); });
  if (down) std::reverse(order.begin(), order.end());
  return order;
}

Step next_step(const std::vector<Component>& components, const Upgrade& upgrade, const Releases& releases) {
  const Version& goal = upgrade.goal();
  for (const Component& component : components) {
    const std::optional<Target> target = upgrade.back ? target_of(component, upgrade) : std::nullopt;
    const auto is_in_the_way = [&target](const Instance& instance) { return target && goes_back_first(instance, *target); };
    if (target && std::any_of(component.instances.begin(), component.instances.end(), is_in_the_way)) {
      return next_instance(component, *target, upgrade, releases);
    }
  }
  for (const Component* component : in_order(components, goal)) {
    const std::optional<Target> target = target_of(*component, upgrade);
    if (!target) continue;
    if (runs(*component, *target)) {
      if (component->prepared) return Step(Verb::put_back, component->name, "all run " + goal.text());
      continue;
    }
    if (const Component* nodes = nodes_in_the_way(components, *component, *target)) {
      return Step(Verb::put_back, nodes->name, "opens the node in work, since " + component->name + " comes first");
    }
    if (!component->image.empty() && (component->offered != target->version || component->offered_emulated != target->emulated)) {
      Step step(Verb::offer, component->name, "begins with " + component->name);
      step.image = image_for(*component, component->image, goal, releases);
      step.emulated = target->emulated;
      step.begins = true;
      return step;
    }
    if (component->rollout == Rollout::one_by_one) return next_instance(*component, *target, upgrade, releases);
    return Step(Verb::wait, component->name, "waits until " + std::to_string(component->wanted) + " run " + goal.text());
  }
  return Step();
}

std::string plan_text(const std::vector<Component>& components, const Version& goal) {
  std::string text;
  for (const Component* component : in_order(components, goal)) {
    const auto differs = std::count_if(component->instances.begin(), component->instances.end(),
                                       [&](const Instance& instance) { return instance.version != goal || instance.begun; });
    if (differs > 0) text += (text.empty() ? "" : ", ") + component->name + " (" + std::to_string(differs) + ")";
  }
  return text;
}

}  // namespace skidpad::controllers::version_operator
