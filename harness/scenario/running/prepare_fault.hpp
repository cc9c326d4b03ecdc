/// @file prepare_fault.hpp
/// From a fault as a scenario words it to the fault that can be made.
#pragma once

#include "harness/cluster/cluster_maker.hpp"
#include "harness/fault/fault.hpp"
#include "harness/scenario/planning/run_plan.hpp"

namespace skidpad::scenario {

/// One that is named after its kind and a place draws as it would there: faults before it can go, and it hits the same nodes and calls.
std::string name_for_draws(const Fault& wanted, const std::string& id);

/// For its kind's `make`. @param targets  what the fault's target resolved to; their links to `others` are what a link fault breaks.
fault::Order order_of_fault(const Fault& wanted, const std::string& id, const RunPlan& plan, const cluster::ClusterAssets& assets, const fault::Scene& scene,
                            std::vector<fault::TargetMachine> targets, std::vector<fault::TargetMachine> others, std::vector<client::ObjectPointer> pods = {});

}  // namespace skidpad::scenario
