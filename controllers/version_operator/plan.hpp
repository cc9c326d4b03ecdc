/// @file plan.hpp
/// Decides, from what is running, what to replace next on the way to a version. Pure.
/// Promise (behaviours U1, U3, U5): only what differs is touched. One instance is replaced at a time, and none while another of its
/// component does not serve. API servers are never older than their clients, in upgrades and in downgrades. Nodes wait for the second of
/// two stages: to a kubelet, an API server that emulates the previous version has that version.
#pragma once

#include "controllers/version_operator/observation.hpp"

namespace skidpad::controllers::version_operator {

struct Step {
  enum class Verb {
    nothing,   ///< everything runs the version
    wait,      ///< `why` says for what
    offer,     ///< new instances of the component get `image`
    replace,   ///< `instance` gets `image`
    put_back,  ///< undo what was changed only for the component's replacement
  };
  Step() {}
  Step(Verb verb, std::string component, std::string why) : verb(verb), component(std::move(component)), why(std::move(why)) {}
  Verb verb = Verb::nothing;
  std::string component;
  Instance instance;
  std::string image;
  std::string emulated;  ///< the minor version to emulate; "" = none
  bool begins = false;   ///< it begins something that could wait: a component, or a node
  std::string why;
};
std::string_view to_text(Step::Verb verb);

/// Whether the component's program can emulate the previous minor version.
bool can_emulate(std::string_view component);
/// What the component should run at this stage; none: it waits for the second stage.
std::optional<Target> target_of(const Component& component, const Upgrade& upgrade);

/// The components in upgrade order: API servers first, or last if `goal` is a lower minor version.
std::vector<const Component*> in_order(const std::vector<Component>& components, const Version& goal);

/// `releases` must have the goal.
Step next_step(const std::vector<Component>& components, const Upgrade& upgrade, const Releases& releases);

/// What the upgrade will replace: "kube-apiserver (3), kubelet (5)"; "" if nothing differs.
std::string plan_text(const std::vector<Component>& components, const Version& goal);

}  // namespace skidpad::controllers::version_operator
