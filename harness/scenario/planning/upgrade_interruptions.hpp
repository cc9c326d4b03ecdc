/// @file upgrade_interruptions.hpp
/// The ways to interrupt a Kubernetes upgrade, and the scenario for each: the cluster of another scenario, one upgrade, and one
/// interruption at one of its steps.
/// Promise: all steps that the version operator reports in a recorded upgrade are found, so a new step needs no change here.
#pragma once

#include "harness/history/record.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

struct Interruption {
  std::string_view word;      ///< the fault's name, and part of the scenario's
  std::string_view title;     ///< for the head of a column
  std::string_view about;
  std::string_view kind;      ///< of the fault
  std::string_view target;
  std::string_view process = "";
  std::string_view duration = "";
  bool needs_self_hosted = false;
};
/// In the order of a report.
std::span<const Interruption> upgrade_interruptions();
/// Null if there is none of that name.
const Interruption* find_interruption(std::string_view word);

/// The steps of a recorded upgrade as values of `when`, in order and without duplicates. Steps that report an end are left out, because the
/// next step begins at the same moment.
std::vector<std::string> upgrade_steps(const history::RunRecord& record);
/// For people: "API server replaced", "kube-scheduler begins" ...
std::string title_of_step(std::string_view step);
/// The explanation of a step: "a node is Ready with its new kubelet, and open for pods".
std::string_view meaning_of_step(std::string_view step);

/// Whether a scenario asks for an upgrade, and so can be interrupted.
bool asks_for_upgrade(const Scenario& scenario);
/// The same cluster with that one upgrade, and nothing else that happens to it.
Scenario undisturbed_upgrade(Scenario scenario);
/// `upgrade` as undisturbed_upgrade() gives it.
Scenario interrupted_upgrade(Scenario upgrade, const std::string& step, const Interruption& interruption);

}  // namespace skidpad::scenario
