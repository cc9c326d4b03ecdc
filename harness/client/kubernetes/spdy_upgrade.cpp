#include "harness/client/kubernetes/spdy_upgrade.hpp"

#include "harness/client/kubernetes/api_access.hpp"

namespace skidpad::client {

Task<Result<std::unique_ptr<runtime::SpdySession>>> upgrade_to_spdy(Runtime& runtime, Kubeconfig config, std::string path,
                                                                    std::string protocol, std::string doing) {
  CO_TRY(const Kubeconfig current, co_await with_current_credentials(runtime, std::move(config)));
  runtime::HttpClientOptions options = api_http_options(runtime, current, ClientOptions());
  options.http2 = false;
  runtime::HttpClient http(runtime, std::move(options));
  runtime::HttpRequest request;
  request.method = "POST";
  request.target = api_path_prefix(current) + path;
  request.headers = {
      {"Connection", "Upgrade"}, {"Upgrade", "SPDY/3.1"}, {"X-Stream-Protocol-Version", protocol}, {"User-Agent", "skidpad-probe"}};
  if (!current.token.empty()) request.headers.add("Authorization", "Bearer " + current.token);
  CO_TRY(runtime::HttpStream answer, co_await http.open_stream(std::move(request)));
  if (answer.status() != 101) {
    CO_TRY(const std::string body, co_await answer.read_some());
    co_return error_from_status(answer.status(), body, doing);
  }
  std::string early;
  auto connection = answer.take_connection(early);
  co_return std::make_unique<runtime::SpdySession>(std::move(connection), std::move(early), runtime::SpdyRole::client);
}

}  // namespace skidpad::client
