/// @file starts_tls.hpp
/// TLS on a connection that is already open, such as a tunnel through a proxy. A capability of real connections:
///     auto* starts = dynamic_cast<StartsTls*>(connection.get());
#pragma once

#include "harness/runtime/network.hpp"

namespace skidpad::runtime {

class StartsTls {
 public:
  virtual ~StartsTls() = default;
  /// Runs the handshake that Network::connect would run with these options. A connection that has TLS gets a second layer.
  virtual Task<Result<void>> start_tls(ConnectOptions options) = 0;
};

}  // namespace skidpad::runtime
