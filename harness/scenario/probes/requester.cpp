#include "harness/scenario/probes/requester.hpp"

#include "harness/runtime/base64.hpp"
#include "harness/scenario/probes/probe_fields.hpp"
#include "harness/scenario/probes/probe_files.hpp"

namespace skidpad::scenario::probes {

Result<void> Requester::add_secrets(runtime::HttpHeaders& headers) {
  const Probe& probe = setting_.probe;
  for (const auto& [name, source] : probe.secret_headers) {
    TRY(std::string value, setting_.secrets.read(source));
    headers.set(name, std::move(value));
  }
  if (probe.token) {
    TRY(const std::string token, setting_.secrets.read(*probe.token));
    headers.set("Authorization", token.starts_with("Bearer ") ? token : "Bearer " + token);
  }
  if (probe.password) {
    TRY(const std::string password, setting_.secrets.read(*probe.password));
    const std::string login = runtime::base64_encode(*probe.username + ":" + password);
    setting_.secrets.add(login);
    headers.set("Authorization", "Basic " + login);
  }
  for (const auto& [name, value] : headers.fields()) {
    if (!value.empty() && !probe_keys::one_line().matches(value)) {
      return Error(ErrorCode::invalid, "the value of the header " + name + " is not one line of text");
    }
  }
  return runtime::success();
}

Task<Result<std::string>> Requester::account_token(std::string namespace_name) {
  RunContext& run = setting_.run;
  Token& token = tokens_[namespace_name];
  if (!token.text.empty() && run.runtime.now() < token.renewal) co_return token.text;
  const std::string& account = *setting_.probe.service_account;
  const Json request = {{"apiVersion", "authentication.k8s.io/v1"}, {"kind", "TokenRequest"}, {"spec", {{"expirationSeconds", 3600}}}};
  const auto issued = co_await run.admin->subresource("POST", client::types::service_accounts, namespace_name, account, "token", request);
  if (issued) {
    token = {runtime::text_at(issued.value(), {"status", "token"}), run.runtime.now() + std::chrono::minutes(30)};
  } else if (issued.error().code == ErrorCode::not_found) {
    co_return setting_.blame(ErrorCode::not_found, "service_account",
                             "ServiceAccount " + client::make_key(namespace_name, account) + " does not exist");
  } else if (token.text.empty()) {
    co_return issued.error();
  }
  setting_.secrets.add(token.text);
  co_return token.text;
}

Task<Result<runtime::HttpResponse>> Requester::send(Destination to) {
  const Probe& probe = setting_.probe;
  runtime::HttpRequest request;
  request.method = probe.method.value_or("GET");
  request.target = to.target.starts_with('/') ? to.target : "/" + to.target;
  request.body = probe.body.value_or("");
  request.headers = {{"Host", to.host}, {"User-Agent", "skidpad-probe"}, {"Accept", "*/*"}};
  for (const auto& [name, value] : probe.headers) request.headers.set(name, value);
  CO_TRY(add_secrets(request.headers));
  if (probe.service_account) {
    CO_TRY(const std::string token, co_await account_token(to.namespace_name));
    request.headers.set("Authorization", "Bearer " + token);
  }
  std::optional<runtime::TlsClientOptions> tls;
  if (to.is_tls) {
    CO_TRY(tls, read_probe_tls(probe.tls.value_or(ProbeTls())));
    setting_.secrets.add(tls->key_pem);
    if (tls->server_name.empty()) tls->server_name = to.server_name;
  }
  auto response = co_await fetch(setting_, to.route, std::move(tls), std::move(request));
  if (response && response.value().status == 401) tokens_[to.namespace_name].renewal = {};  // the account may have been created anew
  co_return response;
}

Result<void> check_status(const Probe& probe, int status) {
  if (probe.status.empty() ? status / 100 == 2 : std::ranges::count(probe.status, static_cast<std::uint32_t>(status)) > 0) {
    return runtime::success();
  }
  std::string wanted;
  for (const std::uint32_t good : probe.status) wanted += (wanted.empty() ? ", not " : " or ") + std::to_string(good);
  return Error(ErrorCode::unavailable, "answered " + std::to_string(status) + wanted);
}

}  // namespace skidpad::scenario::probes
