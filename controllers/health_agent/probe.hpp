/// @file probe.hpp
/// One check of one target, over a new connection.
/// Promise: it ends within the response timeout. Only the response's status is kept, and a redirect is not followed.
/// Limit: TLS neither verifies the server nor shows a client certificate, as with a kubelet's probes.
#pragma once

#include "controllers/health_agent/settings.hpp"

namespace skidpad::controllers::health_agent {

/// The status code of a response that begins like "HTTP/1.1 200 OK\r\n".
std::optional<int> status_of_answer(std::string_view answer);

class Probe {
 public:
  /// @param is_in_host_network  the target is in this host's network, so it may be listening only on the loopback address
  Probe(Runtime& runtime, std::string address, bool is_in_host_network);
  /// Passes on a status from 200 to 399. Without a request line, passes if it can connect.
  Task<Result<void>> check(health::ProbeSettings settings);

 private:
  Task<Result<void>> check_any_address(const health::ProbeSettings& settings);
  Task<Result<void>> check_any_scheme(const health::ProbeSettings& settings, std::string address);
  Task<Result<void>> ask(const health::ProbeSettings& settings, std::string address, bool tls);

  Runtime& runtime_;
  std::string address_;
  bool is_in_host_network_;
  std::optional<bool> speaks_tls_;  ///< known once a check has passed
};

}  // namespace skidpad::controllers::health_agent
