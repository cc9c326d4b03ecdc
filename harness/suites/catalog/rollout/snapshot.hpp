/// @file snapshot.hpp
/// One observation of a cluster with a template, and what follows from it. Pure, and written without the controller's code.
#pragma once

#include "harness/catalog/blueprint.hpp"
#include "harness/client/kubernetes/object.hpp"
#include "harness/client/machines/machine.hpp"
#include "harness/suites/catalog/rollout/events.hpp"

namespace skidpad::suites::catalog {

using skidpad::catalog::Blueprint;

struct Snapshot {
  Snapshot() {}
  std::map<std::string, std::vector<client::ObjectPointer>> objects;  ///< by kind
  std::map<std::string, client::machines::MachineUnit> kubelets;      ///< by node
};

RolloutPlanned plan_of_rollout(const Blueprint& from, const Blueprint& to);
/// @param goal  the version that the cluster runs or heads for, whose checks count
ServiceInstances instances_in(const Snapshot& snapshot, const std::string& service, const Blueprint& goal);

/// By component: the command-line words that the cluster would also have without a template.
using OwnWords = std::map<std::string, std::set<std::string>>;
/// Call before any upgrade.
OwnWords own_words_in(const Snapshot& snapshot, const Blueprint& first);

/// How the cluster differs from `goal`, or still has something of `other`.
std::vector<std::string> differences_in(const Snapshot& snapshot, const Blueprint& goal, const Blueprint& other, const OwnWords& own);

}  // namespace skidpad::suites::catalog
