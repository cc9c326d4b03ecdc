/// @file template_rules.hpp
/// Rules that stop a template at the gate without a run: settings that cannot work, or that do harm only in failures which the policy's
/// scenarios may not cover. Pure.
#pragma once

#include "harness/catalog/blueprint.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::gate {

/// By component (kube-apiserver or etcd): what requires the cluster to survive the loss of one instance, such as "the policy". The text is
/// used as the subject of a sentence.
using WantedSurvivals = std::map<std::string, std::string>;

/// The Blueprint's own flaws, and those found by the rules etcd_strategy, etcd_quorum and loss_not_survived.
std::vector<catalog::Flaw> flaws_of(const catalog::Blueprint& blueprint, const WantedSurvivals& wanted);

/// Whether the scenario is written for several instances of kube-apiserver or etcd, and takes one of them away.
bool takes_one_away(const scenario::Scenario& scenario, const std::string& component);

}  // namespace skidpad::gate
