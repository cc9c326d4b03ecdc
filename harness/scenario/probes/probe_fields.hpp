/// @file probe_fields.hpp
/// The keys of a probe: part of the table in fields.hpp.
#pragma once

#include "harness/language/rules.hpp"
#include "harness/scenario/probes/probe.hpp"

namespace skidpad::scenario {

namespace probe_keys {

using namespace language;

TextRule any_text();  ///< refuses nothing, so no error quotes what may be a secret
TextRule one_line();
TextRule url_path();
TextRule host_name();
TextRule port();
TextRule method();
TextRule header_name();
TextRule variable_name();

template <class Visitor>
void describe_service(Visitor& visit, Probe& it) {
  visit.field(Field{"service", Need::optional, "name of the Service"}, it.service, name_rule());
  visit.field(Field{"namespace", Need::optional,
                    "namespace of the Service; when absent, the workload's or the one that it was installed into, otherwise `default`"},
              it.namespace_name, host_name());
  visit.field(Field{"port", Need::optional, "number or name of the port; needed unless the Service has only one"}, it.port, port());
}

template <class Visitor>
void describe_access(Visitor& visit, Probe& it) {
  visit.field(Field{"headers", Need::optional, "request headers. They are stored in the record, so credentials are refused here"},
              it.headers, MapRule<TextRule>{header_name(), any_text()});
  visit.field(Field{"secret_headers", Need::optional, "request headers whose values are secrets"}, it.secret_headers,
              MapRule<Plain>{header_name(), {}});
  visit.field(Field{"token", Need::optional, "bearer token"}, it.token, Plain{});
  visit.field(Field{"service_account", Need::optional,
                    "ServiceAccount in the same namespace, for which skidpad requests a bearer token; not for a URL"},
              it.service_account, host_name());
  visit.field(Field{"username", Need::optional, "user for basic authentication"}, it.username, one_line());
  visit.field(Field{"password", Need::optional, "password for basic authentication"}, it.password, Plain{});
  visit.field(Field{"tls", Need::optional, "use HTTPS, with these settings"}, it.tls, Plain{});
}

template <class Visitor>
void describe_match(Visitor& visit, Probe& it) {
  visit.field(Field{"contains", Need::optional,
                    "text that the response body, the output or the list of addresses must contain; these may have up to 32 MiB"},
              it.contains, any_text());
  visit.field(Field{"matches", Need::optional, "regular expression (RE2) that must match a part of it; a final line break is ignored"},
              it.matches, any_text());
}

template <class Visitor>
void describe_http(Visitor& visit, Probe& it) {
  describe_service(visit, it);
  visit.field(Field{"url", Need::optional, "URL to request from this machine, instead of `service` and `path`; not on `sim`"}, it.url,
              any_text());
  visit.field(Field{"path", Need::optional, "path of the request"}, it.path, url_path());
  visit.field(Field{"from", Need::optional, "where the requests come from"}, it.from, Plain{});
  visit.field(Field{"clients", Need::optional,
                    "clients that send it side by side, each at every `interval`. When absent: one, or up to 8 if answers take longer than "
                    "the interval before the faults"},
              it.clients, CountRule{1, 64});
  visit.field(Field{"method", Need::optional, "method of the request; GET when absent"}, it.method, method());
  visit.field(Field{"body", Need::optional, "body of the request; needs a `method`"}, it.body, any_text());
  describe_access(visit, it);
  visit.field(Field{"status", Need::optional, "status codes that count as success; 200 to 299 when absent. Redirects are not followed"},
              it.status, ListRule<CountRule>{.item = {200, 599}, .distinct = true, .single_allowed = true});
  describe_match(visit, it);
}

template <class Visitor>
void describe_command(Visitor& visit, Probe& it) {
  visit.field(Field{"command", Need::required,
                    "a program, or a list of a program and its arguments. It runs without a shell, in the scenario's folder; a name "
                    "without a slash is looked up in PATH"},
              it.command, ListRule<TextRule>{.item = any_text(), .items_min = 1, .single_allowed = true});
  visit.field(Field{"env", Need::optional,
                    "environment variables. Apart from these, the command gets only PATH, HOME, USER, LANG, TMPDIR, and a KUBECONFIG for "
                    "the run's cluster"},
              it.env, MapRule<TextRule>{variable_name(), any_text()});
  visit.field(Field{"secret_env", Need::optional, "environment variables whose values are secrets"}, it.secret_env,
              MapRule<Plain>{variable_name(), {}});
  describe_match(visit, it);
}

template <class Visitor>
void describe_promql(Visitor& visit, Probe& it) {
  visit.field(Field{"query", Need::required,
                    "instant query, such as `sum(rate(errors_total[1m])) < 1`. It fails with an error, an empty result or NaN, and with a "
                    "0 unless the query is a comparison without `bool`"},
              it.query, any_text());
  visit.field(Field{"prometheus", Need::optional, "URL of Prometheus, as this machine reaches it; or name its `service`"}, it.url,
              any_text());
  describe_service(visit, it);
  describe_access(visit, it);
}

template <class Visitor>
void describe_metrics(Visitor& visit, Probe& it) {
  visit.field(Field{"query", Need::required,
                    "comparison with a number, such as `queue_depth{name=\"a\"} < 5`, for every matching series of every pod; or for their "
                    "`sum(...)`, `min`, `max`, `avg` or `count`. A missing series fails"},
              it.query, any_text());
  visit.field(
      Field{"selector", Need::required, "label selector of the pods. All must answer, except those that have ended or are being deleted"},
      it.selector, one_line());
  visit.field(Field{"namespace", Need::optional, "namespace of the pods; every namespace when absent"}, it.namespace_name, host_name());
  visit.field(Field{"port", Need::optional, "number or name of the port; when absent, the pod's only port or the one named `metrics`"},
              it.port, port());
  visit.field(Field{"path", Need::optional, "path of the request; /metrics when absent"}, it.metrics_path, url_path());
  describe_access(visit, it);
}

}  // namespace probe_keys

template <class Visitor>
void describe(Visitor& visit, SecretSource& it) {
  using namespace probe_keys;
  visit.field(Field{"file", Need::optional, "file with the secret, relative to the scenario and up to 64 KiB; read again for each probe"},
              it.file, one_line());
  visit.field(Field{"env", Need::optional, "name of the environment variable with the secret"}, it.env, any_text());
}

template <class Visitor>
void describe(Visitor& visit, ProbeTls& it) {
  using namespace probe_keys;
  visit.field(Field{"ca", Need::optional, "PEM file of the authorities to trust; this machine's when absent"}, it.ca, one_line());
  visit.field(Field{"certificate", Need::optional, "PEM file of the client certificate"}, it.certificate, one_line());
  visit.field(Field{"key", Need::optional, "PEM file of its key"}, it.key, any_text());
  visit.field(Field{"server_name", Need::optional,
                    "name in the server's certificate; when absent, the URL's host, SERVICE.NAMESPACE.svc or the pod's address"},
              it.server_name, host_name());
  visit.field(Field{"insecure", Need::optional, "accept any certificate"}, it.insecure, Plain{});
}

template <class Visitor>
void describe(Visitor& visit, EndCommand& it) {
  using namespace probe_keys;
  describe_command(visit, it.probe);
  visit.field(Field{"timeout", Need::optional, "time after which the command is ended, and its result is unknown; 1m when absent"},
              it.timeout, SpanRule{});
}

template <class Visitor>
void describe(Visitor& visit, Probe& it) {
  using namespace probe_keys;
  visit.field(Field{"name", Need::required, "name of the probe in reports"}, it.name, name_rule());
  visit.field(Field{"kind", Need::required, "the type of request"}, it.kind, Plain{});
  if (it.kind == ProbeKind::http) describe_http(visit, it);
  if (it.kind == ProbeKind::tcp) {
    describe_service(visit, it);
    visit.field(Field{"host", Need::optional, "name or address to connect to from this machine, instead of `service`; not on `sim`"},
                it.host, host_name());
  }
  if (it.kind == ProbeKind::dns) {
    visit.field(Field{"host", Need::required, "name to look up, such as db.shop.svc.cluster.local"}, it.host, host_name());
    describe_match(visit, it);
  }
  if (it.kind == ProbeKind::command) describe_command(visit, it);
  if (it.kind == ProbeKind::promql) describe_promql(visit, it);
  if (it.kind == ProbeKind::metrics) describe_metrics(visit, it);
  visit.field(Field{"interval", Need::derived,
                    "time between two probes; 500ms by default, or 1s for `command`, `promql` and `metrics`. A probe of your own things "
                    "that has failed is repeated after at most 5s"},
              it.interval, SpanRule{});
  visit.field(Field{"timeout", Need::derived,
                    "time after which a probe without a response has failed; 2s by default, or 10s for `command`, `promql` and `metrics`. "
                    "At most 5m, except for the API and a plain GET on the workload"},
              it.timeout, SpanRule{});
}

}  // namespace skidpad::scenario
