/// @file service_port.hpp
/// One address and port of a Service on this node, with the behaviour of kube-proxy's iptables rules.
/// Promise: each new connection goes to one endpoint, drawn at random, and to no other: it hangs if that endpoint is silent, and ends if it
/// refuses. Without endpoints, connections are refused. Open connections stay when their endpoint leaves the Service. Limits: the client's
/// TCP handshake is with this process and succeeds before the endpoint's does.
#pragma once

#include "fakes/kube_proxy/connections.hpp"

namespace skidpad::fakes::kube_proxy {

class ServicePort {
 public:
  /// @param counts  outlives the port
  ServicePort(runtime::Runtime& runtime, runtime::Endpoint at, ConnectionCounts& counts);
  /// The port is open while it has endpoints.
  void set_endpoints(std::vector<runtime::Endpoint> endpoints);

 private:
  void accept(std::unique_ptr<runtime::Connection> client);
  runtime::Task<void> forward(std::unique_ptr<runtime::Connection> client, runtime::Endpoint endpoint);

  runtime::Runtime& runtime_;
  runtime::Endpoint at_;
  ConnectionCounts& counts_;
  runtime::Random random_;
  std::vector<runtime::Endpoint> endpoints_;
  runtime::TaskGroup connections_;
  std::optional<runtime::TaskGroup> listening_;
};

}  // namespace skidpad::fakes::kube_proxy
