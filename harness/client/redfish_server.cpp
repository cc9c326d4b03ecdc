#include "harness/client/redfish_server.hpp"

#include "harness/runtime/base64.hpp"
#include "harness/runtime/json_text.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::client {

using runtime::ErrorCode;
using runtime::HttpRequest;
using runtime::HttpResponse;
using runtime::Result;
using runtime::Task;

namespace redfish {
namespace {

constexpr char root[] = "/redfish/v1", all_systems[] = "/redfish/v1/Systems", reset_action[] = "/Actions/ComputerSystem.Reset";
constexpr char session_service[] = "/redfish/v1/SessionService", all_sessions[] = "/redfish/v1/SessionService/Sessions";
constexpr std::array<std::string_view, 8> reset_types{"On",           "ForceOn",         "ForceOff",   "GracefulShutdown",
                                                      "ForceRestart", "GracefulRestart", "PowerCycle", "PushPowerButton"};
constexpr std::size_t sessions_max = 64;

HttpResponse answer(int status, const Json& body = nullptr) {
  HttpResponse response{.status = status, .headers = {{"OData-Version", "4.0"}}, .body = ""};
  if (body.is_null()) return response;
  response.headers.set("Content-Type", "application/json");
  response.body = runtime::json_text(body);
  return response;
}

/// @param code  of the Base message registry
HttpResponse failure(int status, const std::string& code, const std::string& message) {
  const Json detail = {{"MessageId", "Base.1.8." + code}, {"Message", message}};
  HttpResponse response =
      answer(status, {{"error", {{"code", detail["MessageId"]}, {"message", message}, {"@Message.ExtendedInfo", Json::array({detail})}}}});
  if (status == 401) response.headers.set("WWW-Authenticate", "Basic realm=\"Redfish\"");
  return response;
}

HttpResponse missing() { return failure(404, "ResourceMissingAtURI", std::string("there is nothing here; see ") + all_systems); }
HttpResponse unauthorized() { return failure(401, "NoValidSession", "expected user and password, or the token of a session"); }

HttpResponse failure(const runtime::Error& error) {
  if (error.code == ErrorCode::not_found) return missing();
  return error.code == ErrorCode::forbidden ? failure(403, "InsufficientPrivilege", error.message)
                                            : failure(503, "GeneralError", error.message);
}

HttpResponse allows_only(const std::string& methods) {
  HttpResponse response = failure(405, "GeneralError", "expected " + methods);
  response.headers.set("Allow", methods);
  return response;
}

HttpResponse readable(const HttpRequest& request, const Json& body) {
  return request.method == "GET" ? answer(200, body) : allows_only("GET");
}

Json link(const std::string& path) { return {{"@odata.id", path}}; }

Json resource(const std::string& path, const std::string& type, Json members) {
  const std::string id = path.substr(path.rfind('/') + 1);
  members.update({{"@odata.id", path}, {"@odata.type", "#" + type + ".v1_0_0." + type}, {"Id", id}, {"Name", id}});
  return members;
}

Json collection(const std::string& path, const std::string& type, const Json& members) {
  return {{"@odata.id", path},
          {"@odata.type", "#" + type + "." + type},
          {"Name", type},
          {"Members@odata.count", members.size()},
          {"Members", members}};
}

Json service_root() {
  return resource(root, "ServiceRoot",
                  {{"RedfishVersion", "1.6.0"},
                   {"Systems", link(all_systems)},
                   {"SessionService", link(session_service)},
                   {"Links", {{"Sessions", link(all_sessions)}}}});
}

std::string system_path(const machines::Machine& machine) { return std::string(all_systems) + "/" + machine.spec.name; }
std::string session_path(std::uint64_t number) { return std::string(all_sessions) + "/" + std::to_string(number); }

std::string_view power_state(machines::MachineState state) {
  switch (state) {
    case machines::MachineState::provisioning: return "PoweringOn";
    case machines::MachineState::deleting: return "PoweringOff";
    case machines::MachineState::off: return "Off";
    default: return "On";
  }
}

Json computer_system(const machines::Machine& machine) {
  const Json reset = {{"target", system_path(machine) + reset_action}, {"ResetType@Redfish.AllowableValues", reset_types}};
  return resource(system_path(machine), "ComputerSystem",
                  {{"HostName", machine.spec.name},
                   {"SystemType", "Virtual"},
                   {"Manufacturer", "skidpad"},
                   {"PowerState", power_state(machine.state)},
                   {"Status", {{"State", "Enabled"}, {"Health", "OK"}}},
                   {"Actions", {{"#ComputerSystem.Reset", reset}}}});
}

std::string text_in_body(const HttpRequest& request, std::string_view key) {
  constexpr std::size_t depth_max = 16;
  const auto body = runtime::parse_json(request.body, depth_max);
  return body ? runtime::text_at(body.value(), {key}) : "";
}

/// The duration of the comparison reveals nothing about the secret.
bool is_same_secret(std::string_view one, std::string_view other) { return runtime::sha256(one) == runtime::sha256(other); }

}  // namespace
}  // namespace redfish

Task<void> RedfishServer::handle(const HttpRequest& request, runtime::HttpResponder& responder) {
  HttpResponse response = co_await respond(request);
  (void)co_await responder.send(std::move(response));
}

Task<HttpResponse> RedfishServer::respond(const HttpRequest& request) {
  std::string path(request.path());
  if (path.ends_with('/')) path.pop_back();
  if (path == "/redfish") co_return redfish::readable(request, Json{{"v1", "/redfish/v1/"}});
  if (path == redfish::root) co_return redfish::readable(request, redfish::service_root());
  if (path == redfish::all_sessions && request.method == "POST") co_return log_in(request);
  if (!is_logged_in(request)) co_return redfish::unauthorized();
  if (path.starts_with(redfish::session_service)) co_return respond_sessions(request, path);
  if (const std::string prefix = std::string(redfish::all_systems) + "/"; path.starts_with(prefix)) {
    co_return co_await respond_system(request, path.substr(prefix.size()));
  }
  if (path != redfish::all_systems) co_return redfish::missing();
  if (request.method != "GET") co_return redfish::allows_only("GET");
  co_return co_await list_systems();
}

bool RedfishServer::is_logged_in(const HttpRequest& request) const {
  if (redfish::is_same_secret(request.headers.get("Authorization"),
                              "Basic " + runtime::base64_encode(options_.user + ":" + options_.password))) {
    return true;
  }
  return std::ranges::any_of(
      sessions_, [&request](const auto& session) { return redfish::is_same_secret(request.headers.get("X-Auth-Token"), session.second); });
}

HttpResponse RedfishServer::log_in(const HttpRequest& request) {
  if (redfish::text_in_body(request, "UserName") != options_.user ||
      !redfish::is_same_secret(redfish::text_in_body(request, "Password"), options_.password)) {
    return redfish::unauthorized();
  }
  if (sessions_.size() == redfish::sessions_max) sessions_.erase(sessions_.begin());
  const std::string path = redfish::session_path(++session_count_);
  sessions_[session_count_] = runtime::to_hex(runtime::hmac_sha256(options_.password, path));
  HttpResponse response = redfish::answer(201, redfish::resource(path, "Session", {{"UserName", options_.user}}));
  response.headers.set("Location", path);
  response.headers.set("X-Auth-Token", sessions_[session_count_]);
  return response;
}

HttpResponse RedfishServer::respond_sessions(const HttpRequest& request, const std::string& path) {
  if (path == redfish::session_service) {
    return redfish::readable(
        request, redfish::resource(path, "SessionService", {{"ServiceEnabled", true}, {"Sessions", redfish::link(redfish::all_sessions)}}));
  }
  if (path == redfish::all_sessions) {
    Json members = Json::array();
    for (const auto& [number, token] : sessions_) members.push_back(redfish::link(redfish::session_path(number)));
    return redfish::readable(request, redfish::collection(path, "SessionCollection", members));
  }
  const auto session = std::ranges::find_if(sessions_, [&path](const auto& one) { return redfish::session_path(one.first) == path; });
  if (session == sessions_.end()) return redfish::missing();
  if (request.method != "DELETE") return redfish::readable(request, redfish::resource(path, "Session", {{"UserName", options_.user}}));
  sessions_.erase(session);
  return redfish::answer(204);
}

Task<HttpResponse> RedfishServer::list_systems() {
  const auto all = co_await machines_.list();
  if (!all) co_return redfish::failure(all.error());
  Json members = Json::array();
  for (const machines::Machine& machine : all.value()) members.push_back(redfish::link(redfish::system_path(machine)));
  co_return redfish::answer(200, redfish::collection(redfish::all_systems, "ComputerSystemCollection", members));
}

Task<HttpResponse> RedfishServer::respond_system(const HttpRequest& request, std::string below_systems) {
  const std::string name = below_systems.substr(0, below_systems.find('/')), action = below_systems.substr(name.size());
  if (name.empty() || name != runtime::percent_encode(name) || (!action.empty() && action != redfish::reset_action)) {
    co_return redfish::missing();
  }
  const auto machine = co_await machines_.get(name);
  if (!machine) co_return redfish::failure(machine.error());
  if (action.empty()) co_return redfish::readable(request, redfish::computer_system(machine.value()));
  if (request.method != "POST") co_return redfish::allows_only("POST");
  const std::string type = redfish::text_in_body(request, "ResetType");
  if (std::ranges::count(redfish::reset_types, type) == 0) {
    co_return redfish::failure(400, "ActionParameterNotSupported", "expected a ResetType out of " + Json(redfish::reset_types).dump());
  }
  const auto done = co_await reset(machine.value(), type);
  options_.on_reset(name, type, done);
  co_return done ? redfish::answer(204) : redfish::failure(done.error());
}

Task<Result<void>> RedfishServer::reset(machines::Machine machine, std::string type) {
  const bool is_on = machine.state != machines::MachineState::off;
  const bool restarts = type.ends_with("Restart") || type == "PowerCycle";
  const bool ends_on = restarts || type.ends_with("On") || (type == "PushPowerButton" && !is_on);
  if (is_on && (restarts || !ends_on)) {
    CO_TRY(co_await switch_off(machine.spec.name));
  }
  if (ends_on && (restarts || !is_on)) {
    CO_TRY(co_await machines_.set_power(machine.spec.name, true));
  }
  co_return runtime::success();
}

Task<Result<void>> RedfishServer::switch_off(std::string name) {
  CO_TRY(const auto all, co_await machines_.list());
  std::set<std::string> touched = switched_off_;
  touched.insert(name);
  for (const machines::Machine& machine : all) {
    if (machine.state == machines::MachineState::off) touched.insert(machine.spec.name);
  }
  if (touched.size() > options_.switched_off_max) {
    co_return runtime::Error(ErrorCode::forbidden, "the inventory's nodes_max allows one run to switch off only " +
                                                       std::to_string(options_.switched_off_max) + " of the nodes");
  }
  switched_off_.insert(name);
  CO_TRY(co_await machines_.set_power(name, false));
  co_return runtime::success();
}

}  // namespace skidpad::client
