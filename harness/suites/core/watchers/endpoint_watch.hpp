/// @file endpoint_watch.hpp
/// Follows the endpoints of a namespace's Services and records on which nodes they are ready.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::scenario {

/// Runs until stopped. The client and the recorder must outlive it.
runtime::Task<void> watch_endpoints(client::KubernetesClient& api, history::Recorder& recorder, runtime::Instant start,
                                    std::string namespace_name);

}  // namespace skidpad::scenario
