/// @file hook_server.hpp
/// For tests in an ApiWorld: a webhook on the client machine, https://10.0.0.2:9443.
#pragma once

#include "fakes/kube_apiserver/testing/api_world.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/http/http_server.hpp"

namespace skidpad::fakes::kube_apiserver::testing {

/// Signed by the world's authority, see hook_authority().
inline runtime::KeyPair make_hook_certificate(ApiWorld& world) {
  runtime::CertificateSpec spec;
  spec.common_name = "10.0.0.2";
  spec.ip_addresses = {"10.0.0.2"};
  spec.server = true;
  return world.pki->issue(world.client_ca, spec).value();
}

/// The caBundle of a webhook's clientConfig.
inline std::string hook_authority() { return runtime::base64_encode(ApiWorld::authority_pem()); }

/// Serves until stop(), which must finish before the server is destroyed.
class HookServer {
 public:
  HookServer(runtime::Runtime& runtime, const runtime::KeyPair& pair, runtime::HttpHandler handler)
      : server_(runtime, std::move(handler)), tasks_(runtime.stop()) {
    runtime::ListenOptions listen;
    listen.at = runtime::Endpoint{"", 9443};
    listen.tls.emplace();
    listen.tls->certificate_pem = pair.certificate_pem;
    listen.tls->key_pem = pair.key_pem;
    tasks_.spawn("hooks", server_.serve(std::move(runtime.network().listen(listen).value())));
  }
  Task<void> stop() {
    tasks_.request_stop();
    co_await tasks_.join();
  }

 private:
  runtime::HttpServer server_;
  runtime::TaskGroup tasks_;
};

}  // namespace skidpad::fakes::kube_apiserver::testing
