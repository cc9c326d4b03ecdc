/// @file source_ports.hpp
/// Keeps new connections off the source ports of attempts that got no answer.
/// A node's connection tracking remembers such an attempt for two minutes, together with the pod that kube-proxy chose for it. A later
/// connection from the same port goes to that pod, even if the Service has dropped it (kubernetes/kubernetes#101607).
#pragma once

#include "harness/runtime/network.hpp"
#include "harness/runtime/real/file_descriptor.hpp"

namespace skidpad::runtime {

struct ConnectionAttempt {
  FileDescriptor socket;  ///< does not block, and becomes writable when the attempt ends
  std::uint16_t source_port = 0;
};

/// The attempt counts as unanswered until note_answer(). If hardly any other port is free, it reuses the port of an unanswered attempt.
Result<ConnectionAttempt> start_connecting(const Endpoint& to);
/// The other side accepted or refused the connection.
void note_answer(const Endpoint& to, std::uint16_t source_port);

}  // namespace skidpad::runtime
