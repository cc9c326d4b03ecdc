#include "harness/client/redfish.hpp"

#include <algorithm>

#include "harness/client/url.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/http/http_client.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::client {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::Task;
using runtime::text_at;
using namespace std::chrono_literals;

namespace {

constexpr char systems[] = "/redfish/v1/Systems";
constexpr runtime::Duration controller_answer_time = 20s;  // management controllers are slow
constexpr runtime::Duration change_time = 45s;
constexpr runtime::Duration power_look_interval = 500ms;
constexpr int controller_redirects_max = 5;

/// The first message in the controller's error response.
std::string said(const runtime::HttpResponse& answer) {
  const auto body = runtime::parse_json(answer.body);
  std::string text = "status " + std::to_string(answer.status);
  if (answer.status == 401) text += ": it does not accept user and password";
  if (!body) return text;
  for (const Json& one : runtime::list_at(body.value(), {"error", "@Message.ExtendedInfo"})) {
    if (const std::string message = text_at(one, {"Message"}); !message.empty()) return text + ": " + message;
  }
  const std::string message = text_at(body.value(), {"error", "message"});
  return message.empty() ? text : text + ": " + message;
}

class Controller {
 public:
  Controller(runtime::Runtime& runtime, RedfishAccess access) : runtime_(runtime), access_(std::move(access)) {}

  /// Sets up the HTTP client, and finds the computer's path.
  Task<Result<void>> begin() {
    CO_TRY(const Url url, parse_url(access_.url));
    runtime::HttpClientOptions options;
    options.servers = {url.at};
    options.connect_timeout = options.request_timeout = controller_answer_time;
    if (url.tls) {
      runtime::TlsClientOptions tls;
      tls.insecure = access_.insecure;
      tls.server_name = url.at.address;
      if (!access_.ca_file.empty()) {
        CO_TRY(tls.ca_pem, runtime_.disk().read(access_.ca_file));
      }
      options.tls = std::move(tls);
    }
    url_ = url;
    if (!access_.user.empty()) {
      CO_TRY(std::string password, runtime_.disk().read(access_.password_file));
      password.resize(std::min(password.size(), password.find_first_of("\r\n")));
      runtime::append_base64(credentials_, access_.user + ":" + password);
    }
    http_ = std::make_unique<runtime::HttpClient>(runtime_, std::move(options));
    if (!access_.system.empty()) co_return runtime::success();
    CO_TRY(const Json all, co_await get(systems));
    const Json& members = runtime::list_at(all, {"Members"});
    if (members.size() != 1) {
      co_return error("it manages " + std::to_string(members.size()) +
                      " computers; expected `system` to name one, such as /redfish/v1/Systems/1");
    }
    access_.system = text_at(members[0], {"@odata.id"});
    co_return runtime::success();
  }

  Task<Result<Json>> computer() { return get(access_.system); }

  Task<Result<void>> reset(Json computer, bool on) {
    const Json& action = runtime::find(computer, {"Actions", "#ComputerSystem.Reset"});
    std::string target = text_at(action, {"target"});
    if (target.empty()) target = access_.system + (access_.system.ends_with('/') ? "" : "/") + "Actions/ComputerSystem.Reset";
    std::vector<std::string> allowed;
    for (const Json& one : runtime::list_at(action, {"ResetType@Redfish.AllowableValues"})) {
      if (one.is_string()) allowed.push_back(one.get<std::string>());
    }
    std::string type = on ? "On" : "ForceOff";
    // Some controllers do not support "On", only "ForceOn", which also starts a hung computer.
    if (on && !allowed.empty() && std::find(allowed.begin(), allowed.end(), type) == allowed.end()) type = "ForceOn";
    std::string body = Json{{"ResetType", type}}.dump();
    auto answer = co_await send("POST", std::move(target), std::move(body));
    if (!answer) co_return answer.error();
    co_return runtime::success();
  }

  Error error(const std::string& what) const { return Error(ErrorCode::unavailable, "Redfish at " + access_.url + ": " + what); }

 private:
  Task<Result<Json>> get(std::string path) {
    CO_TRY(const std::string body, co_await send("GET", path, ""));
    auto json = runtime::parse_json(body);
    if (!json) co_return error(path + ": its answer is no JSON");
    co_return std::move(json.value());
  }

  Task<Result<std::string>> send(std::string method, std::string path, std::string body) {
    runtime::HttpRequest request;
    request.method = std::move(method);
    request.target = path;
    request.headers.set("Host", url_.host);
    request.headers.set("Accept", "application/json");
    if (!credentials_.empty()) request.headers.set("Authorization", "Basic " + credentials_);
    if (!body.empty()) request.headers.set("Content-Type", "application/json");
    request.body = std::move(body);
    // Some controllers redirect paths without a final slash.
    for (int redirects = 0; redirects <= controller_redirects_max; ++redirects) {
      auto answer = co_await http_->request(request);
      if (!answer) co_return wrap(answer.error(), "Redfish at " + access_.url);
      const int status = answer.value().status;
      if (status / 100 == 2) co_return std::move(answer.value().body);
      const std::string location(answer.value().headers.get("Location"));
      if (status / 100 != 3 || location.empty()) co_return error(path + ": " + said(answer.value()));
      CO_TRY(request.target, redirected(request.target, location));
      if (status == 303) {  // the action is done, and must not be repeated
        request.method = "GET";
        request.body.clear();
      }
    }
    co_return error(path + ": more than " + std::to_string(controller_redirects_max) + " redirects");
  }

  /// The password goes only to the scheme, host and port that the user named.
  Result<std::string> redirected(const std::string& from, std::string location) const {
    if (location.starts_with("//")) location.insert(0, url_.tls ? "https:" : "http:");
    if (location.starts_with('/')) return location;
    if (location.find("://") == std::string::npos) return from.substr(0, from.rfind('/') + 1) + location;
    const auto to = parse_url(location);
    const auto same_letter = [](unsigned char a, unsigned char b) { return std::tolower(a) == std::tolower(b); };
    if (!to || to.value().tls != url_.tls || to.value().at.port != url_.at.port ||
        !std::ranges::equal(to.value().at.address, url_.at.address, same_letter)) {
      return error(from + " redirects to another server, " + location + "; if you trust it with the password, use its URL");
    }
    return to.value().target.starts_with('/') ? to.value().target : "/" + to.value().target;
  }

  runtime::Runtime& runtime_;
  RedfishAccess access_;
  Url url_;
  std::string credentials_;
  std::unique_ptr<runtime::HttpClient> http_;
};

}  // namespace

Task<Result<std::string>> power_by_redfish(runtime::Runtime& runtime, RedfishAccess access) {
  Controller controller(runtime, std::move(access));
  CO_TRY(co_await controller.begin());
  CO_TRY(const Json computer, co_await controller.computer());
  co_return text_at(computer, {"PowerState"});
}

Task<Result<void>> set_power_by_redfish(runtime::Runtime& runtime, RedfishAccess access, bool on) {
  Controller controller(runtime, std::move(access));
  CO_TRY(co_await controller.begin());
  const std::string wanted = on ? "On" : "Off";
  const runtime::Instant due = runtime.now() + change_time;
  for (bool asked = false;; asked = true) {
    CO_TRY(Json computer, co_await controller.computer());
    const std::string state = text_at(computer, {"PowerState"});
    if (state == wanted) co_return runtime::success();
    if (runtime.now() >= due) {
      co_return controller.error("the computer was to be " + wanted + ", and is " + (state.empty() ? "in no known state" : state));
    }
    if (!asked) {
      CO_TRY(co_await controller.reset(std::move(computer), on));
    }
    co_await runtime.sleep_for(power_look_interval);
  }
}

}  // namespace skidpad::client
