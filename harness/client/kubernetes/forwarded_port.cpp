#include "harness/client/kubernetes/forwarded_port.hpp"

#include "harness/client/kubernetes/spdy_upgrade.hpp"

namespace skidpad::client {

Task<Result<void>> ForwardedPort::open(Kubeconfig config, NamespacedName pod, std::uint16_t port) {
  std::string path = types::pods.path(pod.namespace_name, pod.name) + "/portforward";
  CO_TRY(session_, co_await upgrade_to_spdy(runtime_, std::move(config), std::move(path), "portforward.k8s.io",
                                            "forwarding a port of pod " + pod.name));
  tasks_.spawn("session", session_->run());
  CO_TRY(const auto errors, co_await open_stream("error", port));
  tasks_.spawn("errors", read_trouble(errors));
  CO_TRY(data_, co_await open_stream("data", port));
  co_return runtime::success();
}

Task<Result<runtime::SpdySession::StreamPointer>> ForwardedPort::open_stream(std::string type, std::uint16_t port) {
  runtime::HttpHeaders headers{{"streamtype", type}, {"port", std::to_string(port)}, {"requestid", "0"}};
  CO_TRY(auto stream, co_await session_->open(std::move(headers)));
  co_await stream->replied().wait();  // container runtimes drop what arrives for a stream before they have replied to it
  co_return stream;
}

Task<void> ForwardedPort::read_trouble(runtime::SpdySession::StreamPointer errors) {
  constexpr std::size_t bytes_max = 4096;
  while (trouble_.size() < bytes_max) {
    const std::string bytes = co_await errors->read();
    if (bytes.empty()) break;
    trouble_ += bytes;
  }
  if (trouble_.empty() && session_->closed().is_set()) trouble_ = "port forwarding broke off";
  ended_.set();
}

Task<Result<void>> ForwardedPort::knock() {
  data_->discard_input();
  (void)co_await data_->finish();
  co_await ended_.wait();
  const bool was_accepted = trouble_.empty() || trouble_.find("connection reset by peer") != std::string::npos;
  if (!was_accepted) co_return Error(ErrorCode::refused, trouble_);
  co_return runtime::success();
}

Result<runtime::Endpoint> ForwardedPort::listen() {
  runtime::ListenOptions options;
  options.at.address = "127.0.0.1";
  TRY(auto listener, runtime_.network().listen(std::move(options)));
  const runtime::Endpoint at = listener->local();
  tasks_.spawn("from pod", carry_from_pod(std::move(listener)));
  return at;
}

Task<void> ForwardedPort::carry_from_pod(std::unique_ptr<runtime::Listener> listener) {
  auto accepted = co_await listener->accept();
  listener->close();
  if (!accepted) co_return;
  local_ = std::move(accepted.value());
  tasks_.spawn("to pod", carry_to_pod());
  for (;;) {
    std::string bytes = co_await data_->read();
    if (bytes.empty()) break;
    const auto written = co_await local_->write(std::move(bytes));
    if (!written) break;
  }
  (void)co_await ended_.wait_for(runtime_, std::chrono::milliseconds(100));  // the reason may follow
  local_->shutdown_write();
}

Task<void> ForwardedPort::carry_to_pod() {
  for (;;) {
    auto bytes = co_await local_->read_some();
    if (!bytes || bytes.value().empty()) break;
    const auto written = co_await data_->write(std::move(bytes.value()));
    if (!written) break;
  }
  (void)co_await data_->finish();
}

}  // namespace skidpad::client
