/// @file credential_source.hpp
/// Credentials that change while clients use them. One source serves every client of a kubeconfig, in any thread.
#pragma once

#include "harness/runtime/runtime.hpp"

namespace skidpad::client {

struct Credentials {
  std::string token;
  std::string certificate_pem;
  std::string key_pem;
  friend bool operator==(const Credentials&, const Credentials&) = default;
};

class CredentialSource {
 public:
  virtual ~CredentialSource() = default;
  /// Called before each request. Waits only if the last credentials have expired or were rejected.
  virtual runtime::Task<runtime::Result<Credentials>> current(runtime::Runtime& runtime) = 0;
  /// The server has answered 401 to this token and certificate.
  virtual void reject(const std::string& /*token*/, const std::string& /*certificate_pem*/) {}
};

}  // namespace skidpad::client
