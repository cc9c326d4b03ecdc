#include "harness/driver/adopted/node_service.hpp"

#include <random>

#include "harness/machines/kubeadm_exchange.hpp"
#include "harness/machines/machine_provider.hpp"

namespace skidpad::driver::adopted {

using client::machines::MachineSpec;
using machines::NodeAbility;
using namespace std::chrono_literals;

namespace {

Lacking lacking_of(const machines::NodeBackend& backend, const std::vector<MachineSpec>& nodes) {
  constexpr std::pair<Capability, NodeAbility> needed[] = {
      {Capability::signal_processes, NodeAbility::signal_processes},
      {Capability::pause_machines, NodeAbility::pause},
      {Capability::cut_links, NodeAbility::cut_links},
      {Capability::lose_packets, NodeAbility::lose_frames},
      {Capability::delay_packets, NodeAbility::shape_links},
      {Capability::limit_bandwidth, NodeAbility::limit_links},
      {Capability::fill_disks, NodeAbility::fill_disk},
      {Capability::withhold_names, NodeAbility::silence_names},
      {Capability::withhold_processors, NodeAbility::take_processors},
      {Capability::withhold_memory, NodeAbility::take_memory},
      {Capability::withhold_registry, NodeAbility::hide_registry},
      {Capability::stop_container_runtime, NodeAbility::stop_runtime},
      {Capability::restore_quorum, NodeAbility::restore_quorum},
      {Capability::set_clocks, NodeAbility::set_clock},
      {Capability::power_machines, NodeAbility::switch_power},
  };
  Lacking lacking;
  for (const auto& [capability, ability] : needed) {
    for (const MachineSpec& node : nodes) {
      if (ability == NodeAbility::restore_quorum && node.labels.at("role") == "worker") continue;
      const std::string why = backend.lacks(node.name, ability);
      if (!why.empty()) lacking.emplace(capability, node.name + ": " + why);
    }
  }
  return lacking;
}

/// Does not use the runtime's random numbers, because a seed can reproduce them.
std::string secret_token() {
  std::random_device device;
  std::string token;
  for (int i = 0; i < 4; ++i) token += std::to_string(device());
  return token;
}

Task<void> serve_controller(machines::MachineProvider& provider, const std::string& token, const runtime::HttpRequest& request,
                            runtime::HttpResponder& responder) {
  if (request.headers.get("Authorization") == "Bearer " + token) co_return co_await provider.handle(request, responder);
  runtime::HttpResponse refusal;
  refusal.status = 401;
  (void)co_await responder.send(std::move(refusal));
}

}  // namespace

Result<std::unique_ptr<NodeService>> NodeService::start(MakeNodeBackend make, std::vector<MachineSpec> nodes, std::string for_pods) {
  std::unique_ptr<NodeService> service(new NodeService);
  service->controllers_.server.address = std::move(for_pods);
  std::promise<Result<void>> begun;
  auto beginning = begun.get_future();
  service->thread_ = std::thread([self = service.get(), make = std::move(make), nodes = std::move(nodes),
                                  begun = std::move(begun)]() mutable { self->serve(make, nodes, begun); });
  TRY(beginning.get());
  return service;
}

NodeService::~NodeService() {
  if (stop_ && end_.valid()) stop_();
  if (thread_.joinable()) thread_.join();
}

Task<Result<void>> NodeService::finish(runtime::Clock& clock, std::set<std::string> replaced) {
  ASSERT(end_.valid());
  replaced_ = std::move(replaced);
  stop_();
  while (end_.wait_for(0s) != std::future_status::ready) co_await clock.sleep_for(20ms);
  co_return end_.get();
}

void NodeService::serve(const MakeNodeBackend& make, const std::vector<MachineSpec>& nodes, std::promise<Result<void>>& begun) {
  runtime::RealRuntimeOptions own;
  own.program = "node-service";
  own.log_level = runtime::LogLevel::warning;
  runtime::RealRuntime runtime(own);
  const std::unique_ptr<machines::NodeBackend> backend = make(runtime);
  runtime::ListenOptions listen;
  listen.at = runtime::Endpoint{"127.0.0.1", 0};
  auto listener = runtime.network().listen(std::move(listen));
  Result<void> prepared = listener ? runtime.run_until_complete(backend->prepare()) : Result<void>(listener.error());
  if (!prepared) return begun.set_value(std::move(prepared));
  lacking_ = lacking_of(*backend, nodes);
  machines::KubeadmExchange kubeadm(std::bind_front(&machines::NodeBackend::run, backend.get()));
  machines::MachineProviderOptions options;
  options.kubeadm = &kubeadm;
  options.user_token = user_token_ = secret_token();
  options.admin_token = secret_token();
  client_.server = listener.value()->local();
  client_.token = options.admin_token;
  client_.request_timeout = machines::boot_timeout_max + 5min;  // a power change takes as long as the administrator's command
  // Separate from the runtime's stop state, because faults must still be reverted after this stop.
  runtime::StopState stop;
  stop_ = [&] { runtime.loop().post_from_any_thread([&stop] { stop.request_stop(); }); };
  {
    machines::MachineProvider provider(runtime, *backend, options);
    for (const MachineSpec& node : nodes) (void)provider.adopt(node);
    runtime::HttpServerLimits limits;
    limits.body_bytes_max = 64 << 20;
    runtime::HttpServer server(runtime, [&provider](const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
      return provider.handle(request, responder);
    }, limits, &stop);
    runtime::HttpServer for_pods(runtime, [&](const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
      return serve_controller(provider, options.user_token, request, responder);
    }, limits, &stop);
    runtime::TaskGroup serving_pods(stop);
    if (!controllers_.server.address.empty()) {
      runtime::ListenOptions outward;
      outward.at = controllers_.server;
      auto reached = runtime.network().listen(std::move(outward));
      if (!reached) {
        stop_ = nullptr;
        return begun.set_value(wrap(reached.error(), "serving the machine provider to the cluster"));
      }
      controllers_.server = reached.value()->local();
      controllers_.token = options.user_token;
      serving_pods.spawn("provider for pods", for_pods.serve(std::move(reached.value())));
    }
    begun.set_value(runtime::success());
    auto serving = server.serve(std::move(listener.value()));
    serving.use_stop_state(stop);
    try {
      runtime.run_until_complete(std::move(serving));
    } catch (const runtime::Cancelled&) {
      // The run is over.
    }
  }
  installed_ = backend->installed();
  for (const std::string& node : replaced_) (void)runtime.run_until_complete(backend->give_up(node));  // take_back() reports what is left
  ended_.set_value(runtime.run_until_complete(backend->take_back()));
}

}  // namespace skidpad::driver::adopted
