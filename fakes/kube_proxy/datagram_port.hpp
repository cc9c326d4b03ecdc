/// @file datagram_port.hpp
/// One UDP port of a Service on this node.
/// Promise: as with connection tracking, a client's datagrams go to one random endpoint, until that endpoint leaves the Service or the
/// client is silent for 30 s. Datagrams to an unresponsive endpoint are lost. Without endpoints, the port is closed.
#pragma once

#include <map>

#include "harness/runtime/runtime.hpp"

namespace skidpad::fakes::kube_proxy {

class DatagramPort {
 public:
  DatagramPort(runtime::Runtime& runtime, runtime::Endpoint at);
  void set_endpoints(std::vector<runtime::Endpoint> endpoints);

 private:
  struct Flow {
    std::unique_ptr<runtime::DatagramSocket> socket;
    runtime::Endpoint endpoint;
    runtime::Instant used_at;
    std::optional<runtime::TaskGroup> answering;
  };
  using Flows = std::map<runtime::Endpoint, Flow>;  ///< by client

  runtime::Task<void> serve();
  void forward(runtime::DatagramSocket& port, Flows& flows, runtime::Datagram datagram);

  runtime::Runtime& runtime_;
  runtime::Endpoint at_;
  runtime::Random random_;
  std::vector<runtime::Endpoint> endpoints_;
  std::optional<runtime::TaskGroup> serving_;
};

}  // namespace skidpad::fakes::kube_proxy
