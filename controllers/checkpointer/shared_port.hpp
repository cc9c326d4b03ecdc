/// @file shared_port.hpp
/// Whether a parent serves yet where its copy does, too. An API server with --permit-port-sharing takes the port when it begins and answers
/// 4 to 10 s later: what the kernel gives to it until then waits, and without the copy everything would. It also calls itself, and does not
/// come up if its copy gets one of the first calls. So where a parent listens on all addresses, its copy listens on the advertised one
/// alone: the kernel gives it every client, and the parent all that comes over loopback. Limit: where both listen on one address, asked is
/// whoever gets the connection, and one look in 256 takes a parent that begins for one that serves.
#pragma once

#include <optional>

#include "harness/runtime/json.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::checkpointer {

/// The port that this pod and its copy may hold at once; none where one has to end before the other begins.
std::optional<std::uint16_t> shared_port(const Json& pod);

/// Where this pod itself is most likely to answer, beside its copy.
std::string address_of_parent(const Json& parent, const std::string& node_address);

/// Leaves loopback to the parent of this copy, if that listens on all addresses.
void keep_off_loopback(Json& copy);

enum class Listeners {
  all_serve,
  one_is_not_ready,
  one_is_silent
};
/// Over several new connections. No answer tells who gave it.
runtime::Task<Listeners> ask_listeners(runtime::Runtime& runtime, runtime::Endpoint at, runtime::Duration timeout);

}  // namespace skidpad::controllers::checkpointer
