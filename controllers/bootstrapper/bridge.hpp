/// @file bridge.hpp
/// Forwards connections from a machine's former address to its current one.
/// Promise: bytes are forwarded in order and are not inspected. The two directions are independent. This machine holds the former address
/// while the bridge runs.
#pragma once

#include <memory>

#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::bootstrapper {

class Bridge {
 public:
  /// @param former  the old address and port, which others still connect to
  Bridge(runtime::Runtime& runtime, runtime::Endpoint former, std::string now)
      : runtime_(runtime), former_(std::move(former)), now_(std::move(now)), sessions_(runtime.stop()) {}
  /// Sets the address to which new connections are forwarded.
  void lead_to(std::string now) { now_ = std::move(now); }
  /// Runs until stopped. Retries if the port is in use.
  runtime::Task<void> run();

 private:
  runtime::Task<void> serve(std::unique_ptr<runtime::Connection> client);

  runtime::Runtime& runtime_;
  runtime::Endpoint former_;
  std::string now_;
  runtime::TaskGroup sessions_;
};

}  // namespace skidpad::controllers::bootstrapper
