/// @file plan.hpp
/// What is exchanged next on the way to a version: pure, from what runs.
/// Promise (behaviours U1, U3, U5): only what differs is touched; one instance at a time, and none while another of its component does not
/// serve; API servers are never older than what asks them, on the way up and on the way down. Nodes wait for the second of two steps: an
/// API server that behaves as the version before is, to a kubelet, of that version.
#pragma once

#include "controllers/version_operator/observation.hpp"

namespace skidpad::controllers::version_operator {

struct Step {
  enum class Verb {
    nothing,   ///< everything runs the version
    wait,      ///< `why` says for what
    offer,     ///< new instances of the component get `image`
    replace,   ///< `instance` gets `image`
    put_back,  ///< what was changed for the exchange of the component alone
  };
  Step() {}
  Step(Verb verb, std::string component, std::string why) : verb(verb), component(std::move(component)), why(std::move(why)) {}
  Verb verb = Verb::nothing;
  std::string component;
  Instance instance;
  std::string image;
  std::string emulated;  ///< as which minor version it is to behave; "" = its own
  bool begins = false;   ///< something that could wait: a component, or a node
  std::string why;
};
std::string_view to_text(Step::Verb verb);

/// Whether its program can behave as the minor version before.
bool can_emulate(std::string_view component);
/// What a component is to be by now; none: its turn comes with the second step.
std::optional<Target> target_of(const Component& component, const Upgrade& upgrade);

/// Components in the order in which they go to `goal`: API servers first, or last where that is a minor version down.
std::vector<const Component*> in_order(const std::vector<Component>& components, const Version& goal);

/// `releases` must have the goal.
Step next_step(const std::vector<Component>& components, const Upgrade& upgrade, const Releases& releases);

/// What the upgrade will exchange: "kube-apiserver (3), kubelet (5)"; "" if nothing differs.
std::string plan_text(const std::vector<Component>& components, const Version& goal);

}  // namespace skidpad::controllers::version_operator
