/// @file bridge.hpp
/// Takes connections to an address at which nobody is any more to where he is now.
/// Promise: bytes in order, both directions on their own; nothing of them is read. The address is this machine's own while the bridge
/// stands.
#pragma once

#include <memory>

#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::bootstrapper {

class Bridge {
 public:
  /// @param former  address and port that others still ask for
  Bridge(runtime::Runtime& runtime, runtime::Endpoint former, std::string now)
      : runtime_(runtime), former_(std::move(former)), now_(std::move(now)), sessions_(runtime.stop()) {}
  /// New connections lead there from now on.
  void lead_to(std::string now) { now_ = std::move(now); }
  /// Until stopped. A port that is taken is tried again.
  runtime::Task<void> run();

 private:
  runtime::Task<void> serve(std::unique_ptr<runtime::Connection> client);

  runtime::Runtime& runtime_;
  runtime::Endpoint former_;
  std::string now_;
  runtime::TaskGroup sessions_;
};

}  // namespace skidpad::controllers::bootstrapper
