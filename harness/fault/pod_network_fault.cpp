#include "harness/fault/pod_network_fault.hpp"

#include "harness/fault/pod_trouble_fault.hpp"

namespace skidpad::fault {
namespace {

using client::ObjectPointer;
using runtime::text_at;
using Addresses = std::set<std::string>;

std::string pod_address(const Json& pod) { return text_at(pod, {"status", "podIP"}); }

Addresses addresses_of_pods(const std::vector<ObjectPointer>& pods) {
  Addresses addresses;
  for (const ObjectPointer& pod : pods) addresses.insert(pod_address(*pod));
  addresses.erase("");
  return addresses;
}

/// The cluster IPs that lead to each address.
Task<Result<std::map<std::string, Addresses>>> read_services_by_endpoint(client::KubernetesClient& api) {
  CO_TRY(const auto services, co_await api.list_all(client::types::services));
  CO_TRY(const auto slices, co_await api.list_all(client::types::endpoint_slices));
  std::map<std::string, std::string> cluster_ips;
  for (const ObjectPointer& service : services.items) cluster_ips[client::key_of(*service)] = text_at(*service, {"spec", "clusterIP"});
  std::map<std::string, Addresses> leading;
  for (const ObjectPointer& slice : slices.items) {
    const std::string& ip =
        cluster_ips[client::make_key(client::namespace_of(*slice), text_at(client::labels_of(*slice), {"kubernetes.io/service-name"}))];
    if (!runtime::is_ipv4(ip)) continue;
    for (const Json& endpoint : runtime::list_at(*slice, {"endpoints"})) {
      for (const Json& address : runtime::list_at(endpoint, {"addresses"})) leading[address.get<std::string>()].insert(ip);
    }
  }
  co_return leading;
}

class PodNetworkFault final : public PodTroubleFault {
 public:
  PodNetworkFault(const Order& order, PodNetworkOptions options)
      : PodTroubleFault(order, "packet counters", Proof::any), options_(options), other_end_(order.other_end) {}

 private:
  Task<Result<PlacedTroubles>> wanted(std::vector<ObjectPointer> pods) override {
    std::erase_if(pods, [](const ObjectPointer& pod) { return pod_address(*pod).empty(); });
    for (const ObjectPointer& pod : pods) {
      const bool has_one_family = runtime::is_ipv4(pod_address(*pod)) && runtime::list_at(*pod, {"status", "podIPs"}).size() <= 1;
      const char* const why = runtime::bool_at(*pod, {"spec", "hostNetwork"}) ? " uses its node's network"
                              : has_one_family                                ? nullptr
                                                                              : " uses IPv6";
      if (why != nullptr) co_return runtime::Error(runtime::ErrorCode::unsupported, "pod " + client::key_of(*pod) + why);
    }
    if (other_end_.pods) co_return co_await wanted_with_other_end(std::move(pods));
    PlacedTroubles troubles;
    for (const ObjectPointer& pod : pods) add_both_ways(troubles, *pod, {}, addresses_of_pods(pods));
    co_return troubles;
  }

  Task<Result<PlacedTroubles>> wanted_with_other_end(std::vector<ObjectPointer> pods) {
    CO_TRY(co_await follow_services());
    const std::vector<ObjectPointer> others = other_end_.pods();
    const Addresses targets = addresses_of_pods(pods), target_services = services_of(targets);
    Addresses all_peers = addresses_of_pods(others);
    all_peers.insert(other_end_.node_addresses.begin(), other_end_.node_addresses.end());
    std::erase_if(all_peers, [](const std::string& address) { return !runtime::is_ipv4(address); });
    PlacedTroubles troubles;
    // skidpad's kube-proxy connects from its node's address, so traffic that the other pods send through a Service is caught at those pods.
    for (const ObjectPointer& other : other_end_.node_addresses.empty() ? others : std::vector<ObjectPointer>()) {
      if (!has_our_kubelet(*other) || pod_address(*other).empty()) continue;
      const bool is_apart = co_await has_own_network(other);
      if (!is_apart) all_peers.insert(text_at(*other, {"status", "hostIP"}));
      if (!is_apart || target_services.empty() || targets.contains(pod_address(*other))) continue;
      if (options_.inbound) troubles.push_back(one_way(*other, false, target_services, {}));
      if (options_.outbound) troubles.push_back(one_way(*other, true, target_services, {}));
    }
    for (const ObjectPointer& pod : pods) {
      Addresses peers = all_peers;
      const bool is_peer_too = peers.erase(pod_address(*pod)) > 0;
      peers.merge(services_of(peers));
      if (!peers.empty()) add_both_ways(troubles, *pod, peers, is_peer_too ? targets : Addresses());
    }
    co_return troubles;
  }

  /// @param senders  addresses whose packets have already passed through their own outbound rule
  void add_both_ways(PlacedTroubles& troubles, const Json& pod, const Addresses& peers, const Addresses& senders) const {
    if (options_.outbound) troubles.push_back(one_way(pod, false, peers, {}));
    if (options_.inbound) troubles.push_back(one_way(pod, true, peers, options_.outbound && !options_.rule.cut ? senders : Addresses()));
  }

  PlacedTrouble one_way(const Json& pod, bool inbound, const Addresses& peers, const Addresses& spared) const {
    const client::machines::PodPackets packets{
        pod_address(pod), inbound, {peers.begin(), peers.end()}, {spared.begin(), spared.end()}, options_.port};
    return placed(pod, packets.address + (inbound ? "/in" : "/out"), {.packets = packets, .rule = options_.rule});
  }

  Task<bool> has_own_network(ObjectPointer pod) {
    if (are_apart_.contains(client::uid_of(*pod))) co_return true;
    const PlacedTrouble trial = one_way(*pod, false, {}, {});
    const auto checked = co_await scene_.driver.machines().trouble_pod(trial.machine, PodTroubleStep::check, trial.trouble);
    if (checked) are_apart_.insert(client::uid_of(*pod));
    co_return checked.has_value();
  }

  /// While the API is unavailable, the Services that were read last stay in use.
  Task<Result<void>> follow_services() {
    runtime::Runtime& runtime = scene_.driver.runtime();
    if (services_read_ && runtime.now() < *services_read_ + std::chrono::seconds(1)) co_return runtime::success();
    auto read =
        co_await runtime::with_timeout(runtime, std::chrono::seconds(services_read_ ? 2 : 60), read_services_by_endpoint(scene_.admin));
    if (!read && !services_read_) co_return read.error();
    if (read) services_ = std::move(read.value());
    services_read_ = runtime.now();
    co_return runtime::success();
  }

  Addresses services_of(const Addresses& endpoints) const {
    Addresses found;
    for (const std::string& address : endpoints) {
      if (const auto leading = services_.find(address); leading != services_.end()) {
        found.insert(leading->second.begin(), leading->second.end());
      }
    }
    return found;
  }

  PodNetworkOptions options_;
  OtherEnd other_end_;
  std::map<std::string, Addresses> services_;
  std::optional<runtime::Instant> services_read_;
  std::set<std::string> are_apart_;  ///< pods with a network of their own, by UID
};

}  // namespace

std::unique_ptr<Fault> make_pod_network_fault(const Order& order, PodNetworkOptions options) {
  return std::make_unique<PodNetworkFault>(order, options);
}

}  // namespace skidpad::fault
