#include "harness/scenario/probes/probe_checks.hpp"

#include <re2/re2.h>

#include <charconv>

#include "harness/client/kubernetes/selector.hpp"
#include "harness/client/url.hpp"
#include "harness/runtime/http/http.hpp"
#include "harness/scenario/probes/probe_fields.hpp"
#include "harness/scenario/probes/secrets.hpp"
#include "harness/workload/metric_comparison.hpp"

namespace skidpad::scenario {
namespace probe_checks {
namespace {

using Finding = std::optional<Problem>;

TimeSpan span(std::string_view text) { return parse_time_span(text).value.value(); }

bool names_credential(const std::string& name) {
  static const RE2 names("(?i)(authorization|cookie|token|password|passwd|secret|(api|access|auth|secret)[-_]?key)$");
  return RE2::PartialMatch(name, names);
}

/// Looks for a credential in a URL, a query, a form, JSON or a command line. `$NAME` is only a reference, and does not count.
bool holds_credential(const std::string& text) {
  static const RE2 forms(R"((?i)://[^/@\s:]*:[^/\s$][^/\s]*@|authorization: *(bearer|basic) +[\w+/]|(^|[?&]|--)((access_)?token|password|)"
                         R"(client_secret|api[-_]?key)=[\w%]|"password" *: *"[^"$])");
  return RE2::PartialMatch(text, forms);
}

Problem written_secret(std::string key, const std::string& instead) {
  return {std::move(key), "looks like a credential, and the scenario's text is stored with every run; expected " + instead};
}

Finding check_written_secrets(const Probe& it) {
  const std::string source = "{env: VARIABLE}` or `{file: PATH}`";
  for (const auto& [name, value] : it.headers) {
    if (names_credential(name) || value.starts_with("Bearer ")) {
      return written_secret("headers." + name, "it under `secret_headers`, or a bearer token under `token`, as `" + source);
    }
  }
  for (const auto& [name, value] : it.env) {
    if (names_credential(name) || holds_credential(value)) return written_secret("env." + name, "it under `secret_env`, as `" + source);
  }
  if (std::ranges::any_of(it.command, holds_credential)) return written_secret("command", "it under `secret_env`, as `" + source);
  if (holds_credential(it.body.value_or(""))) return written_secret("body", "a probe of kind `command` with `secret_env`");
  if (holds_credential(it.metrics_path.value_or(it.path))) return written_secret("path", "`token` or `secret_headers`");
  if (it.tls && it.tls->key && it.tls->key->find("-----") != std::string::npos) return written_secret("tls.key", "the path of a file");
  for (const auto& [key, named] : secrets_of(it)) {
    if (named->file.has_value() == named->env.has_value()) return Problem{key, "needs one source; expected `" + source};
    if (named->env && !probe_keys::variable_name().matches(*named->env)) {
      return Problem{key + ".env", "is not the name of an environment variable; expected one such as API_TOKEN, without $"};
    }
  }
  return std::nullopt;
}

Finding check_outside(const std::string& key, const std::string& host) {
  if (!host.ends_with(".svc") && !host.ends_with(".cluster.local")) return std::nullopt;
  return Problem{key, "names a host that only pods can look up; expected `service`, `namespace` and `port` instead"};
}

Finding check_url(const Probe& it, const std::string& key) {
  static const RE2 has_user("^[^/]*(//)?[^/]*@"), characters(R"([!"$-~]*)");
  if (RE2::PartialMatch(*it.url, has_user) || holds_credential(*it.url)) {
    return written_secret(key, "a URL without it, and `token`, or `username` and `password: {env: VARIABLE}`");
  }
  const auto url = client::parse_url(*it.url);
  if (!url || !RE2::FullMatch(*it.url, characters)) {
    return Problem{key, "is not a URL; expected http:// or https://, a host, and optionally a port and a percent-encoded path"};
  }
  if (it.tls && !url.value().tls) return Problem{"tls", "has no effect on http://; expected https:// in `" + key + "`"};
  if (it.port || it.path != "/") return Problem{it.port ? "port" : "path", "is for a `service`; expected it as a part of `" + key + "`"};
  return check_outside(key, url.value().at.address);
}

Finding check_destination(const Probe& it) {
  if (it.port && it.port->find_first_not_of("0123456789") == std::string::npos && probe_port_number(it) == 0) {
    return Problem{"port", *it.port + " is out of range; expected 1 to 65535"};
  }
  if (it.kind == ProbeKind::dns && runtime::is_ipv4(it.host.value_or(""))) {
    return Problem{"host", "is an address, which no name server is asked for; expected a name"};
  }
  static const std::map<ProbeKind, std::string> others{
      {ProbeKind::http, "url"}, {ProbeKind::tcp, "host"}, {ProbeKind::promql, "prometheus"}};
  if (!others.contains(it.kind)) return std::nullopt;
  const std::string& other = others.at(it.kind);
  if (it.service.has_value() == (it.url || it.host)) {
    return Problem{"service",
                   std::string(it.service ? "is one too many" : "is missing") + "; expected either `service` or `" + other + "`"};
  }
  if (it.service) return std::nullopt;
  const std::string needs_service = "is for a `service`; expected no such key with `" + other + "`";
  if (it.namespace_name) return Problem{"namespace", needs_service};
  if (it.service_account) return Problem{"service_account", needs_service};
  if (it.from == Origin::pod) return Problem{"from", needs_service};
  if (it.url) return check_url(it, other);
  if (probe_port_number(it) == 0) return Problem{"port", "is needed with `host`; expected a number from 1 to 65535"};
  return check_outside("host", *it.host);
}

Finding check_request(const Probe& it) {
  static const RE2 framing("(?i)content-length|transfer-encoding");
  for (const auto& [name, value] : it.headers) {
    if (!value.empty() && !probe_keys::one_line().matches(value)) {
      return Problem{"headers." + name, "has a line break or a control character; expected one line of text"};
    }
    if (RE2::FullMatch(name, framing)) return Problem{"headers." + name, "follows from `body`; expected no such header"};
  }
  if (it.body && !it.method) return Problem{"method", "is needed with `body`; expected one such as POST"};
  if (it.username.has_value() != it.password.has_value()) {
    return Problem{it.username ? "password" : "username", "is missing; expected both `username` and `password`"};
  }
  if (it.token.has_value() + it.password.has_value() + it.service_account.has_value() > 1) {
    return Problem{it.token ? "token" : "password", "is one too many; expected only one of `token`, `password` and `service_account`"};
  }
  if (it.tls && it.tls->certificate.has_value() != it.tls->key.has_value()) {
    return Problem{"tls", "has half a client certificate; expected both `certificate` and `key`"};
  }
  if (it.tls && it.tls->ca && it.tls->insecure) return Problem{"tls.insecure", "would make `ca` meaningless; expected one of the two"};
  if (it.env.contains("KUBECONFIG") || it.secret_env.contains("KUBECONFIG")) {
    return Problem{"env", "sets KUBECONFIG, which skidpad points at the run's cluster; expected other variables"};
  }
  return std::nullopt;
}

Finding check_expectation(const Probe& it) {
  if (it.contains == "" || it.matches == "") {
    return Problem{it.contains == "" ? "contains" : "matches", "is empty, so it checks nothing; expected some text"};
  }
  if (it.method == "HEAD" && (it.contains || it.matches)) return Problem{"method", "gets no body to match; expected GET"};
  if (it.matches) {
    if (const RE2 pattern(*it.matches, RE2::Quiet); !pattern.ok()) {
      return Problem{"matches", "does not compile: " + Redactor().redact(pattern.error()) + "; expected RE2 syntax"};
    }
  }
  if (it.query && it.query->find_first_not_of(" \n") == std::string::npos) {
    return Problem{"query", "is empty; expected a comparison such as `errors_total < 1`"};
  }
  if (it.kind != ProbeKind::metrics) return std::nullopt;
  if (const auto comparison = workload::MetricComparison::parse(it.query.value_or("")); !comparison) {
    return Problem{"query", Redactor().redact(comparison.error().message)};
  }
  if (const auto selector = client::Selector::parse(it.selector.value_or("")); !selector) {
    return Problem{"selector", Redactor().redact(selector.error().message) + "; expected a label selector such as app=db"};
  }
  return std::nullopt;
}

}  // namespace
}  // namespace probe_checks

bool asks_workload(const Scenario& scenario, const Probe& probe) {
  return probe.service && !probe.namespace_name &&
         std::ranges::count(scenario.workload.deployments, probe.service, &WorkloadDeployment::service) > 0;
}

bool is_basic(const Scenario& scenario, const Probe& probe) {
  if (probe.kind == ProbeKind::api_read || probe.kind == ProbeKind::api_write) return true;
  return asks_workload(scenario, probe) && probe == Probe{.name = probe.name,
                                                          .service = probe.service,
                                                          .path = probe.path,
                                                          .from = probe.from,
                                                          .interval = probe.interval,
                                                          .timeout = probe.timeout};
}

bool tolerates_failed_probes(const Scenario& scenario) {
  const std::optional<Ratio>& share = scenario.steady_state.probe_success;
  return share && share->numerator < share->denominator;
}

bool counts_for_probe_success(const Scenario& scenario, const Probe& probe) {
  return is_basic(scenario, probe) || tolerates_failed_probes(scenario);
}

std::uint16_t probe_port_number(const Probe& probe) {
  const std::string text = probe.port.value_or("");
  std::uint16_t number = 0;
  return std::from_chars(text.data(), text.data() + text.size(), number).ptr == text.data() + text.size() ? number : 0;
}

void give_default_times(Probe& probe) {
  const bool is_costly = probe.kind == ProbeKind::command || probe.query;
  if (probe.interval.is_zero()) probe.interval = probe_checks::span(is_costly ? "1s" : "500ms");
  if (probe.timeout.is_zero()) probe.timeout = probe_checks::span(is_costly ? "10s" : "2s");
}

std::optional<Problem> find_probe_problem(const Scenario& scenario, const Probe& probe,
                                          const std::function<bool(const TimeSpan&, const TimeSpan&)>& longer) {
  if (is_basic(scenario, probe)) return std::nullopt;
  const std::string timeout_max = "5m";
  if (longer(probe.timeout, probe_checks::span(timeout_max))) {
    return Problem{"timeout",
                   "is " + to_text(probe.timeout) + ", so a probe that never ends would hold up the run; expected at most " + timeout_max};
  }
  for (const auto check : {probe_checks::check_written_secrets, probe_checks::check_destination, probe_checks::check_request,
                           probe_checks::check_expectation}) {
    if (auto found = check(probe)) return found;
  }
  return std::nullopt;
}

std::string why_probes_are_not_simulated(const Scenario& scenario) {
  if (!scenario.expect.commands.empty()) return "expect.commands cannot reach a simulated cluster; expected --driver=process";
  for (const Probe& probe : scenario.probes) {
    std::string_view why;
    if (probe.kind == ProbeKind::command) {
      why = "runs a command, which cannot reach a simulated cluster";
    } else if (probe.url || probe.kind == ProbeKind::promql || (probe.kind == ProbeKind::tcp && probe.host)) {
      why = "asks a real server, which knows nothing of a simulated cluster";
    } else if (probe.tls && (probe.tls->ca || probe.tls->certificate || probe.from == Origin::pod)) {
      why = "needs real TLS";
    }
    if (!why.empty()) return "probe " + probe.name + " " + std::string(why) + "; expected --driver=process";
  }
  return "";
}

}  // namespace skidpad::scenario
