/// @file connections.hpp
/// Accepts connections and carries their bytes, for Services and for the API balancer.
#pragma once

#include <functional>

#include "harness/runtime/runtime.hpp"

namespace skidpad::fakes::kube_proxy {

inline constexpr std::size_t connections_max = 10'000;  ///< per port; further ones are closed

struct ConnectionCounts {
  std::uint64_t forwarded = 0;
  std::uint64_t failed = 0;  ///< attempts that an endpoint refused or did not answer
};

/// Runs until stopped. Retries if it cannot listen on the address.
runtime::Task<void> accept_connections(runtime::Runtime& runtime, runtime::Endpoint at,
                                       std::function<void(std::unique_ptr<runtime::Connection>)> accepted);
/// Tries until the port is free.
runtime::Task<std::unique_ptr<runtime::DatagramSocket>> open_datagram_port(runtime::Runtime& runtime, runtime::Endpoint at);

/// Copies bytes both ways, one chunk at a time, until both directions have ended or were idle for a day, which is how long the kernel
/// tracks a connection. Closing one direction leaves the other open. An error in one closes both.
runtime::Task<void> relay(runtime::Runtime& runtime, runtime::Connection& client, runtime::Connection& server);

}  // namespace skidpad::fakes::kube_proxy
