/// @file shared_port.hpp
/// Finds out whether a parent pod serves yet on a port that it shares with its copy.
///
/// An API server with --permit-port-sharing binds the port at startup and answers 4 to 10 s later. Connections that the kernel gives it
/// until then wait, and without the copy all connections would. It also calls itself, and does not come up if its copy gets one of the
/// first calls. So if a parent listens on all addresses, its copy listens only on the advertised one. The kernel then sends every client to
/// the copy, and all loopback traffic to the parent.
/// Limit: if both listen on the same address, either may get a connection, and one check in 256 mistakes a starting parent for a serving
/// one.
#pragma once

#include <optional>

#include "harness/runtime/json.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::checkpointer {

/// The port that this pod and its copy may hold at the same time; none if one must terminate before the other starts.
std::optional<std::uint16_t> shared_port(const Json& pod);

/// The address at which the parent, rather than its copy, is most likely to answer.
std::string address_of_parent(const Json& parent, const std::string& node_address);

/// Keeps the copy from listening on loopback, if its parent listens on all addresses.
void keep_off_loopback(Json& copy);

enum class Listeners {
  all_serve,
  one_is_not_ready,
  one_is_silent
};
/// Probes over several new connections. A response does not show which listener sent it.
runtime::Task<Listeners> ask_listeners(runtime::Runtime& runtime, runtime::Endpoint at, runtime::Duration timeout);

}  // namespace skidpad::controllers::checkpointer
