#include "harness/client/kubernetes/authority_secret.hpp"

#include "harness/client/kubernetes/kubeconfig.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::client {

runtime::Result<runtime::KeyPair> authority_in(const Json& secret) {
  runtime::KeyPair authority;
  for (const auto& [name, into] : {std::pair("ca.crt", &authority.certificate_pem), std::pair("ca.key", &authority.key_pem)}) {
    if (!runtime::base64_decode(runtime::text_at(secret, {"data", name}), *into) || into->empty()) {
      return runtime::Error(runtime::ErrorCode::corrupt, "secret " + key_of(secret) + " lacks " + name);
    }
  }
  return authority;
}

}  // namespace skidpad::client
