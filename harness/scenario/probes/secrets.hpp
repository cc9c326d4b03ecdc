/// @file secrets.hpp
/// Reads the secrets of probes, and keeps them out of what is recorded.
#pragma once

#include <set>
#include <unordered_set>

#include "harness/runtime/result.hpp"
#include "harness/scenario/probes/probe.hpp"

namespace skidpad::scenario {

/// As plain text, without white space around it. No error quotes it.
runtime::Result<std::string> read_probe_file(const std::string& path, std::size_t bytes_max);
runtime::Result<std::string> read_secret(const SecretSource& source);

/// Every place where a probe names a secret, by key: "token", "secret_env.NAME".
template <class ProbeOrConst>
auto secrets_of(ProbeOrConst& probe) {
  std::map<std::string, decltype(&*probe.token)> sources;
  if (probe.token) sources["token"] = &*probe.token;
  if (probe.password) sources["password"] = &*probe.password;
  for (auto& [name, source] : probe.secret_headers) sources["secret_headers." + name] = &source;
  for (auto& [name, source] : probe.secret_env) sources["secret_env." + name] = &source;
  return sources;
}

/// Hides any 8 consecutive bytes of a secret, also in base64, in hexadecimal, and escaped for URLs or JSON. A shorter secret is hidden
/// where it appears in full.
class Redactor {
 public:
  void add(const std::string& secret);
  /// Reads the secret, and hides it from now on.
  runtime::Result<std::string> read(const SecretSource& source);
  /// One printable line of at most about 400 bytes.
  std::string redact(std::string_view text) const;

 private:
  void add_form(const std::string& form);

  std::set<std::string> known_;
  std::unordered_set<std::string> pieces_;
};

}  // namespace skidpad::scenario
