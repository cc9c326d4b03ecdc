/// @file pod_port.hpp
/// One port of a pod or a host, as the harness reaches it: directly, or forwarded by the API server.
/// Each request has a new connection, as a check has; only those that are costly to make, forwarded or with TLS, are kept.
/// Promise: nothing is sent to a pod's address unless the pod network is skidpad's own.
#pragma once

#include "harness/client/kubernetes/forwarded_port.hpp"
#include "harness/driver/driver.hpp"
#include "harness/runtime/http/http_client.hpp"

namespace skidpad::suites::health_checks {

struct PortPlace {
  std::string pod;  ///< "NAMESPACE/NAME"; "" for a port at a node's address
  runtime::Endpoint at;
  bool tls = false;
  bool operator==(const PortPlace&) const = default;
};

class PodPort {
 public:
  PodPort(driver::Driver& driver, client::KubernetesClient& admin, PortPlace place);

  runtime::Task<runtime::Result<runtime::HttpResponse>> request(runtime::HttpRequest request, runtime::Duration timeout);
  /// Opens a connection and closes it.
  runtime::Task<runtime::Result<void>> knock(runtime::Duration timeout);

  bool is_forwarded() const { return is_forwarded_; }
  /// The last attempt did not get as far as the pod's kubelet, so its failure says nothing about the pod.
  bool is_way_broken() const { return is_way_broken_; }

 private:
  runtime::HttpClientOptions client_options();
  runtime::Task<runtime::Result<void>> open_forward();
  runtime::Task<runtime::Result<std::unique_ptr<runtime::Connection>>> dial(runtime::ConnectOptions options);

  client::KubernetesClient& admin_;
  PortPlace place_;
  bool is_forwarded_;
  bool is_way_broken_ = false;
  std::size_t server_ = 0;  ///< the API server that forwards
  runtime::StopState forwarding_;
  std::optional<client::ForwardedPort> forward_;
  runtime::HttpClient http_;
};

}  // namespace skidpad::suites::health_checks
