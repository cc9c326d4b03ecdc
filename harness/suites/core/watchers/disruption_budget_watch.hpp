/// @file disruption_budget_watch.hpp
/// Follows the disruption budgets of a namespace and the pods that they protect, and records what changes.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::scenario {

/// Runs until stopped. The client and the recorder must outlive it.
runtime::Task<void> watch_disruption_budgets(client::KubernetesClient& api, history::Recorder& recorder, runtime::Instant start,
                                             std::string namespace_name);

}  // namespace skidpad::scenario
