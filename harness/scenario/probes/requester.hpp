/// @file requester.hpp
/// Sends a probe's HTTP request with its headers, credentials and TLS. Files are read each time, as some are renewed on disk.
#pragma once

#include "harness/scenario/probes/route.hpp"

namespace skidpad::scenario::probes {

struct Destination {
  Route route;
  std::string host;  ///< for the header Host
  std::string server_name;
  bool is_tls = false;
  std::string namespace_name;  ///< of the probe's ServiceAccount
  std::string target;          ///< path and query
};

class Requester {
 public:
  explicit Requester(Setting setting) : setting_(setting) {}
  Task<Result<runtime::HttpResponse>> send(Destination to);

 private:
  Result<void> add_secrets(runtime::HttpHeaders& headers);
  Task<Result<std::string>> account_token(std::string namespace_name);

  struct Token {
    std::string text;
    Instant renewal{};
  };
  Setting setting_;
  std::map<std::string, Token> tokens_;  ///< by namespace
};

/// Checks the status against the probe's `status`. The error does not quote the body, which may hold secrets that skidpad does not know.
Result<void> check_status(const Probe& probe, int status);

}  // namespace skidpad::scenario::probes
