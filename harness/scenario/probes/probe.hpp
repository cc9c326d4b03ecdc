/// @file probe.hpp
/// A probe as plain data. It says where secrets are, and never holds one.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/language/values.hpp"

namespace skidpad::scenario {

/// Where the users of a Service are.
enum class Origin {
  outside,
  pod
};

enum class ProbeKind {
  http,
  api_read,
  api_write,
  tcp,
  dns,
  command,
  promql,
  metrics
};

inline constexpr std::size_t probe_count_max = 50;

/// Exactly one of the two is set.
struct SecretSource {
  std::optional<std::string> file;
  std::optional<std::string> env;
  friend bool operator==(const SecretSource&, const SecretSource&) = default;
};

struct ProbeTls {
  std::optional<std::string> ca, certificate, key;  ///< PEM files
  std::optional<std::string> server_name;
  bool insecure = false;
  friend bool operator==(const ProbeTls&, const ProbeTls&) = default;
};

/// Which members mean something depends on the kind; see probe_fields.hpp.
struct Probe {
  ProbeKind kind = ProbeKind::http;
  std::string name;
  std::optional<std::string> service;
  std::string path = "/";
  Origin from = Origin::outside;
  language::TimeSpan interval;
  language::TimeSpan timeout;

  std::optional<std::string> namespace_name{};
  std::optional<std::string> port{};  ///< a number or a name
  std::optional<std::string> url{};   ///< for promql, the key `prometheus`
  std::optional<std::string> host{};
  std::optional<std::string> selector{};
  std::optional<std::string> metrics_path{};
  std::optional<std::string> query{};

  std::optional<std::string> method{};
  std::optional<std::string> body{};
  std::map<std::string, std::string> headers{};
  std::map<std::string, SecretSource> secret_headers{};
  std::optional<SecretSource> token{};
  std::optional<std::string> username{};
  std::optional<SecretSource> password{};
  std::optional<std::string> service_account{};
  std::optional<ProbeTls> tls{};

  std::vector<std::string> command{};
  std::map<std::string, std::string> env{};
  std::map<std::string, SecretSource> secret_env{};

  std::vector<std::uint32_t> status{};
  std::optional<std::string> contains{};
  std::optional<std::string> matches{};
  std::optional<std::uint32_t> clients{};
  friend bool operator==(const Probe&, const Probe&) = default;
};

/// One of `expect.commands`: a probe that is sent once, at the end.
struct EndCommand {
  Probe probe{.kind = ProbeKind::command};
  std::optional<language::TimeSpan> timeout;
  friend bool operator==(const EndCommand&, const EndCommand&) = default;
};

}  // namespace skidpad::scenario
