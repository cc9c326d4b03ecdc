/// @file machine_requests_look.hpp
/// Records once what controllers requested from the machine provider, according to the provider's own counts.
#pragma once

#include "harness/client/machines/machine_provider_client.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::scenario {

/// Records nothing if there is no provider, it received no requests, or it does not report them.
runtime::Task<void> look_at_machine_requests(runtime::Runtime& runtime, client::machines::MachineProviderClientOptions provider,
                                             history::Recorder& recorder, runtime::Instant start);

/// The answer to GET /v1/requests; null if there is none.
runtime::Task<Json> ask_provider_for_requests(runtime::Runtime& runtime, client::machines::MachineProviderClientOptions provider,
                                              std::string query);

}  // namespace skidpad::scenario
