#include "harness/client/prometheus.hpp"

#include <algorithm>

#include "harness/client/url.hpp"
#include "harness/runtime/http/http_client.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::client {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::text_at;

namespace {

constexpr runtime::Duration alerts_answer_time = std::chrono::seconds(5);

bool counts(const Json& alert, const AlertSource& source) {
  if (text_at(alert, {"state"}) != "firing") return false;
  const std::string name = text_at(alert, {"labels", "alertname"});
  if (source.alerts.empty()) return text_at(alert, {"labels", "severity"}) == source.severity;
  return std::find(source.alerts.begin(), source.alerts.end(), name) != source.alerts.end();
}

/// The alert's name, and the first of the labels instance, node, pod and namespace that it has.
std::string title_of(const Json& alert) {
  std::string title = text_at(alert, {"labels", "alertname"}, "an alert without a name");
  for (const char* where : {"instance", "node", "pod", "namespace"}) {
    const std::string value = text_at(alert, {"labels", where});
    if (!value.empty()) return title + " (" + where + " " + value + ")";
  }
  return title;
}

}  // namespace

Result<std::vector<std::string>> firing_alerts_in(std::string_view body, const AlertSource& source) {
  const auto answer = runtime::parse_json(body);
  if (!answer || text_at(answer.value(), {"status"}) != "success") {
    return Error(ErrorCode::corrupt, "its answer is not Prometheus': " + std::string(body.substr(0, 100)));
  }
  std::vector<std::string> firing;
  for (const Json& alert : runtime::list_at(answer.value(), {"data", "alerts"})) {
    if (counts(alert, source)) firing.push_back(title_of(alert));
  }
  std::sort(firing.begin(), firing.end());
  return firing;
}

runtime::Task<Result<std::vector<std::string>>> firing_alerts(runtime::Runtime& runtime, AlertSource source) {
  CO_TRY(const Url url, parse_url(source.url));
  runtime::HttpClientOptions options;
  options.servers = {url.at};
  options.connect_timeout = options.request_timeout = alerts_answer_time;
  if (url.tls) {
    runtime::TlsClientOptions tls;
    if (!source.ca_file.empty()) {
      CO_TRY(tls.ca_pem, runtime.disk().read(source.ca_file));
    }
    tls.server_name = url.at.address;
    options.tls = std::move(tls);
  }
  runtime::HttpRequest request;
  std::string path = url.target;
  while (!path.empty() && path.back() == '/') path.pop_back();
  request.target = path + "/api/v1/alerts";
  request.headers.set("Host", url.host);
  if (!source.token_file.empty()) {
    CO_TRY(std::string token, runtime.disk().read(source.token_file));
    while (!token.empty() && (token.back() == '\n' || token.back() == '\r' || token.back() == ' ')) token.pop_back();
    request.headers.set("Authorization", "Bearer " + token);
  }
  runtime::HttpClient http(runtime, std::move(options));
  auto answer = co_await http.request(std::move(request));
  if (!answer) co_return wrap(answer.error(), source.url);
  if (answer.value().status != 200) {
    co_return Error(ErrorCode::unavailable, source.url + ": status " + std::to_string(answer.value().status));
  }
  auto firing = firing_alerts_in(answer.value().body, source);
  if (!firing) co_return wrap(firing.error(), source.url);
  co_return firing;
}

}  // namespace skidpad::client
