/// @file forwarded_port.hpp
/// One connection to a pod's port through the API server and the kubelet, as `kubectl port-forward` makes it.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/runtime/http/spdy_session.hpp"

namespace skidpad::client {

class ForwardedPort {
 public:
  ForwardedPort(Runtime& runtime, runtime::StopState& stop) : runtime_(runtime), tasks_(stop) {}

  /// Succeeds before the kubelet has tried the port. Afterwards, call listen() or knock().
  Task<Result<void>> open(Kubeconfig config, NamespacedName pod, std::uint16_t port);
  /// A port on loopback, whose first connection is carried to the pod.
  Result<runtime::Endpoint> listen();
  /// Whether the pod accepts the connection. Sends nothing, and waits until the other side has closed it.
  Task<Result<void>> knock();
  /// What the kubelet has reported so far; "" if nothing.
  const std::string& trouble() const { return trouble_; }

 private:
  Task<Result<runtime::SpdySession::StreamPointer>> open_stream(std::string type, std::uint16_t port);
  Task<void> read_trouble(runtime::SpdySession::StreamPointer errors);
  Task<void> carry_from_pod(std::unique_ptr<runtime::Listener> listener);
  Task<void> carry_to_pod();

  Runtime& runtime_;
  std::unique_ptr<runtime::SpdySession> session_;
  runtime::SpdySession::StreamPointer data_;
  std::unique_ptr<runtime::Connection> local_;
  std::string trouble_;
  runtime::Event ended_;
  runtime::TaskGroup tasks_;
};

}  // namespace skidpad::client
