/// @file pod_scope.hpp
/// Decides whether a fault that selects pods can hit only those pods, or has to hit their nodes, and builds the fault accordingly.
#pragma once

#include "harness/scenario/running/run_context.hpp"
#include "harness/scenario/selectors/aimer.hpp"

namespace skidpad::scenario {

struct ScopedFault {
  std::unique_ptr<fault::Fault> fault;
  bool is_on_pods = false;
  std::string why_on_nodes{};  ///< why it hits nodes although it was aimed at pods
};

/// For the `make` of the run's fault with this index.
fault::Order order_in_run(RunContext& run, std::size_t index, const fault::Scene& scene, const Aim& target, const Aim& from);

/// For a fault that aims at pods. It changes nothing in the cluster. The error is `unsupported` if the driver can hit neither the pods nor
/// their nodes, and `invalid` if the scenario is to blame.
/// @param aimer  outlives the fault
Task<runtime::Result<ScopedFault>> scope_fault(RunContext& run, Aimer& aimer, std::size_t index, fault::Scene scene, Aim target, Aim from);

}  // namespace skidpad::scenario
