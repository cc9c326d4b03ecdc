#include "harness/suites/health_checks/pod_port.hpp"

namespace skidpad::suites::health_checks {

using runtime::Result;
using runtime::Task;

PodPort::PodPort(driver::Driver& driver, client::KubernetesClient& admin, PortPlace place)
    : admin_(admin),
      place_(std::move(place)),
      is_forwarded_(!place_.pod.empty() && driver.existing() != nullptr && driver.host_gateway().empty()),
      http_(admin.runtime(), client_options()) {}

runtime::HttpClientOptions PodPort::client_options() {
  runtime::HttpClientOptions options{.servers = {place_.at}, .dial = std::bind_front(&PodPort::dial, this)};
  if (place_.tls) options.tls = runtime::TlsClientOptions{.insecure = true};
  if (!is_forwarded_ && !place_.tls) options.idle_connections_max = 0;
  return options;
}

Task<Result<void>> PodPort::open_forward() {
  client::Kubeconfig api = admin_.config();
  if (std::exchange(is_way_broken_, true)) ++server_;
  api.servers = {api.servers.at(server_ % api.servers.size())};
  forward_.emplace(admin_.runtime(), forwarding_);
  const client::NamespacedName pod = client::split_key(place_.pod);
  CO_TRY(co_await forward_->open(std::move(api), pod, place_.at.port));
  is_way_broken_ = false;
  co_return runtime::success();
}

Task<Result<std::unique_ptr<runtime::Connection>>> PodPort::dial(runtime::ConnectOptions options) {
  if (is_forwarded_) {
    CO_TRY(co_await open_forward());
    CO_TRY(options.to, forward_->listen());
  }
  co_return co_await admin_.runtime().network().connect(std::move(options));
}

Task<Result<runtime::HttpResponse>> PodPort::request(runtime::HttpRequest request, runtime::Duration timeout) {
  return http_.request(std::move(request), timeout);
}

Task<Result<void>> PodPort::knock(runtime::Duration timeout) {
  runtime::Runtime& runtime = admin_.runtime();
  if (is_forwarded_) {
    CO_TRY(co_await runtime::with_deadline<void>(runtime, runtime.now() + timeout, open_forward()));
    co_return co_await runtime::with_deadline<void>(runtime, runtime.now() + timeout, forward_->knock());
  }
  const runtime::ConnectOptions options{.to = place_.at, .tls = http_.options().tls, .timeout = timeout};
  CO_TRY(co_await dial(options));
  co_return runtime::success();
}

}  // namespace skidpad::suites::health_checks
