/// @file loopback_testing.hpp
/// For tests and benchmarks: a proxy in front of any HTTPS handler, on real sockets of the loopback device.
#pragma once

#include "harness/driver/proxy/call_proxy.hpp"
#include "harness/runtime/http/http_server.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::driver::proxy {

class LoopbackProxy {
 public:
  LoopbackProxy(runtime::RealRuntime& runtime, runtime::HttpHandler handler, CallProxyOptions options)
      : server_(runtime, std::move(handler)), serving_(runtime.stop()) {
    options.address = "127.0.0.1";
    const runtime::KeyPair authority = runtime.pki().make_ca("cluster", std::chrono::hours(1)).value();
    const runtime::KeyPair both =
        runtime.pki().issue(authority, {.common_name = "admin", .ip_addresses = {options.address}, .client = true, .server = true}).value();
    auto listener =
        runtime.network()
            .listen({.at = {options.address, 0},
                     .tls = runtime::TlsServerOptions{both.certificate_pem, both.key_pem, authority.certificate_pem, false, true}})
            .value();
    direct = {.servers = {listener->local()}, .tls = runtime::TlsClientOptions{.ca_pem = authority.certificate_pem}, .http2 = true};
    admin_.emplace(
        runtime,
        client::Kubeconfig{
            {"https://" + to_text(listener->local())}, authority.certificate_pem, both.certificate_pem, both.key_pem, "admins-token"});
    serving_.spawn("server", server_.serve(std::move(listener)));
    proxy = CallProxy::start(*admin_, std::move(options)).value();
    proxied = {.servers = {proxy->endpoint()}, .tls = runtime::TlsClientOptions{.ca_pem = proxy->ca_pem()}, .http2 = true};
  }
  ~LoopbackProxy() { proxy.reset(); }
  void refuse_connections() { serving_.kill(); }

  runtime::HttpClientOptions direct, proxied;
  std::unique_ptr<CallProxy> proxy;

 private:
  std::optional<client::KubernetesClient> admin_;
  runtime::HttpServer server_;
  runtime::TaskGroup serving_;
};

}  // namespace skidpad::driver::proxy
