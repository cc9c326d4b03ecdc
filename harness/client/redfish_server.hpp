/// @file redfish_server.hpp
/// The machine provider as a Redfish service (DMTF DSP0266), for stock fence agents. Each machine is /redfish/v1/Systems/NAME.
/// Promise: it can do no more than the token of its provider client allows, and a reset is answered once it has taken effect.
/// Limits: power only. A graceful shutdown cuts the power like a forced one. Sessions do not expire; beyond 64, the oldest is dropped.
#pragma once

#include <set>

#include "harness/client/machines/machine_provider_client.hpp"
#include "harness/runtime/http/http_server.hpp"

namespace skidpad::client {

struct RedfishServerOptions {
  machines::MachineProviderClientOptions provider;
  std::string user, password;
  std::size_t switched_off_max = SIZE_MAX;  ///< counts the machines that this server has ever switched off, plus those already off
  /// Called after each reset, including a failed one.
  std::function<void(const std::string& machine, const std::string& type, const runtime::Result<void>&)> on_reset = [](const auto&...) {};
};

class RedfishServer {
 public:
  RedfishServer(runtime::Runtime& runtime, RedfishServerOptions options)
      : options_(std::move(options)), machines_(runtime, options_.provider) {}

  /// For HttpServer.
  runtime::Task<void> handle(const runtime::HttpRequest& request, runtime::HttpResponder& responder);

 private:
  runtime::Task<runtime::HttpResponse> respond(const runtime::HttpRequest& request);
  bool is_logged_in(const runtime::HttpRequest& request) const;
  runtime::HttpResponse log_in(const runtime::HttpRequest& request);
  runtime::HttpResponse respond_sessions(const runtime::HttpRequest& request, const std::string& path);
  runtime::Task<runtime::HttpResponse> list_systems();
  runtime::Task<runtime::HttpResponse> respond_system(const runtime::HttpRequest& request, std::string below_systems);
  runtime::Task<runtime::Result<void>> reset(machines::Machine machine, std::string type);
  runtime::Task<runtime::Result<void>> switch_off(std::string name);

  RedfishServerOptions options_;
  machines::MachineProviderClient machines_;
  std::map<std::uint64_t, std::string> sessions_;  ///< tokens by number
  std::uint64_t session_count_ = 0;
  std::set<std::string> switched_off_;
};

}  // namespace skidpad::client
