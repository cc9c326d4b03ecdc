#include "harness/fault/troubled_servers.hpp"

#include "harness/cluster/addon.hpp"
#include "harness/cluster/self_hosted.hpp"
#include "harness/driver/proxy/call_proxy.hpp"
#include "harness/fault/processes.hpp"
#include "harness/fault/proxied_controller.hpp"

namespace skidpad::fault {

using client::KubernetesClient;
using namespace std::chrono_literals;

namespace {

/// The name by which API servers identify a program.
std::string caller_name(const std::string& program) {
  const cluster::Addon* const addon = cluster::find_addon(program);
  return addon == nullptr || addon->tells_as.empty() ? program : std::string(addon->tells_as);
}

/// Until the pivot, the bootstrapper calls the API server that it has started itself. Its handover of the Leases goes to the other API
/// servers, and is not hit.
std::vector<std::string> temporary_servers(const std::vector<TargetMachine>& targets) {
  std::vector<std::string> servers;
  servers.reserve(targets.size());
  for (const TargetMachine& target : targets) servers.push_back(cluster::temporary_api_url(target.address));
  return servers;
}

/// Another pod may be the leader by the time the call arrives. If the order has `others`, a leader is hit only on those nodes.
std::vector<std::string> addresses_of_callers(const Order& fault) {
  if (fault.scene.follows_leader && fault.others.empty()) return {driver::proxy::leading_pod};
  std::vector<std::string> addresses;
  if (fault.scene.follows_leader) {
    for (const TargetMachine& node : fault.others) addresses.push_back(std::string(driver::proxy::leading_pod) + "@" + node.address);
  } else if (fault.scene.proxied != nullptr && !fault.pods.empty()) {
    for (const client::ObjectPointer& pod : fault.pods) addresses.push_back(client::name_of(*pod));
  } else {
    for (const TargetMachine& target : fault.targets) addresses.push_back(target.address);
  }
  return addresses;
}

}  // namespace

std::optional<Objection> needs_a_caller(const Circumstances& it) {
  if (it.process != "etcd" && it.process != "workload" && it.process != "kube_apiserver") return std::nullopt;
  return Objection{"process", std::string(it.process) +
                                  " does not call the API; expected a controller, kube_scheduler, kube_controller_manager or kubelet"};
}

TroubledServers::TroubledServers(const Order& fault, Json order)
    : runtime_(fault.scene.driver.runtime()),
      path_("/debug/call-trouble/" + fault.id),
      order_(std::move(order)),
      are_temporary_(fault.scene.proxied == nullptr && fault.program == program_of(bootstrapping_process())) {
  order_["program"] = caller_name(fault.program);
  order_["addresses"] = addresses_of_callers(fault);
  client::ClientOptions as_program;
  as_program.user_agent = caller_name(fault.program) + "/" + fault.id;
  as_program.request_timeout = as_program.connect_timeout = 2s;
  const client::Kubeconfig& access = fault.scene.proxied != nullptr ? fault.scene.proxied->proxy() : fault.scene.admin.config();
  for (const std::string& server : are_temporary_ ? temporary_servers(fault.targets) : access.servers) {
    client::Kubeconfig config = access;
    config.servers = {server};
    callers_.push_back(std::make_unique<KubernetesClient>(runtime_, std::move(config), as_program));
  }
}

Task<Result<std::set<std::string>>> TroubledServers::tell() {
  std::optional<runtime::Error> refused;
  std::set<std::string> held;
  bool told = false;
  for (const auto& caller : callers_) {
    auto answer = co_await caller->raw("PUT", path_, order_.dump());
    if (!answer) {
      refused = answer.error();
      continue;
    }
    told = true;
    const auto status = runtime::parse_json(answer.value());
    if (!status) continue;
    count(status.value());
    for (const Json& address : runtime::list_at(status.value(), {"held"})) held.insert(address.get<std::string>());
  }
  last_told_ = runtime_.now();
  if (!told && refused) co_return *refused;
  co_return held;
}

Task<Result<void>> TroubledServers::begin() {
  const runtime::Instant due = runtime_.now() + (are_temporary_ ? 2min : 0min);
  for (;;) {
    const auto told = co_await tell();
    if (told) co_return runtime::success();
    if (runtime_.now() >= due) co_return are_temporary_ ? runtime::wrap(told.error(), "waiting for a temporary API server") : told.error();
    co_await runtime_.sleep_for(10ms);  // less than the bootstrapper's polling interval
  }
}

Task<void> TroubledServers::keep_telling() {
  if (!was_told_within(1s)) (void)co_await tell();
}

Task<void> TroubledServers::call_off() {
  for (const auto& caller : callers_) {
    const auto answer = co_await caller->raw("DELETE", path_);
    if (!answer) continue;
    if (const auto status = runtime::parse_json(answer.value())) count(status.value());
  }
}

Task<void> TroubledServers::release(std::string address) {
  order_["release"].push_back(std::move(address));
  (void)co_await tell();
  order_.erase("release");
}

void TroubledServers::count(const Json& answer) {
  if (const std::int64_t met = runtime::integer_at(answer, {"met"}); met > 0) {
    order_["counted"] = runtime::integer_at(order_, {"counted"}) + met;
  }
  if (!answer.contains("hit")) return;
  for (const auto& [call, count] : answer["hit"].items()) hit_[call] += count.get<std::size_t>();
}

Task<Result<void>> ServersFault::inject() { return servers_.begin(); }

Task<Result<void>> ServersFault::heal() {
  co_await servers_.call_off();  // a server that misses this lets the order expire
  co_return runtime::success();
}

Task<std::string> see_refused_change(KubernetesClient& caller) {
  client::WriteOptions nothing;
  nothing.dry_run = true;
  auto changed =
      co_await caller.patch(client::types::namespaces, "", "default", client::PatchType::merge, Json::object(), "", std::move(nothing));
  co_return changed ? "" : changed.error().message;
}

}  // namespace skidpad::fault
