/// @file host_gateway.hpp
/// A gateway from the cluster's network back to the host's, for probes of the user's servers. Without root, a process cannot re-enter the
/// host's network.
/// Promise: it listens on the supervisor's own loopback device, which skidpad shares and no machine reaches.
#pragma once

#include <future>
#include <thread>

#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::driver::process {

class HostGateway {
 public:
  /// Its connections go out in the network that the caller is in now.
  HostGateway();
  ~HostGateway();
  HostGateway(const HostGateway&) = delete;

  /// Listens in the network that the caller is in now.
  runtime::Result<void> open();
  /// For client::connect_through_proxy().
  static std::string url();

 private:
  void serve(std::promise<void> started, std::future<void> opened);

  runtime::RealRuntime* runtime_ = nullptr;  ///< owned by the thread, which does not use it before open()
  std::unique_ptr<runtime::Listener> listener_;
  std::promise<void> opened_;
  std::promise<void> released_;  ///< nobody uses runtime_ any more
  bool is_open_ = false;
  std::thread thread_;
};

}  // namespace skidpad::driver::process
