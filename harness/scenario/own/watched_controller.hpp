/// @file watched_controller.hpp
/// One controller behind its proxy: the record of its calls, its pods, and which of them leads.
/// Promise: any of its pods that runs without the proxy, or bypasses it, is reported as a gap in the record.
#pragma once

#include "harness/client/kubernetes/selector.hpp"
#include "harness/cluster/proxy_routing.hpp"
#include "harness/driver/proxy/call_proxy.hpp"
#include "harness/fault/proxied_controller.hpp"
#include "harness/scenario/own/call_reader.hpp"
#include "harness/scenario/own/proxy_bypass.hpp"

namespace skidpad::scenario {

class WatchedController final : public fault::ProxiedController {
 public:
  enum class Calls {
    recorded,
    unrecorded
  };

  /// The run's view of the cluster must exist.
  WatchedController(RunContext& run, OwnDeployment named, Calls calls, driver::proxy::CallProxyOptions options);

  const OwnDeployment& named() const { return named_; }
  cluster::ProxyAccess access() const;
  /// Call this before the controller's pods are routed through the proxy. May be repeated.
  void follow(const Json& deployment);
  bool is_followed() const { return !deployment_.empty(); }
  void serve_by_name_at(std::string address) { service_address_ = std::move(address); }
  void note_direct_calls(const std::optional<DirectCalls>& calls);
  void end_record();
  void defer_writes_for(std::string fault_id) const { proxy_->defer_writes_for(std::move(fault_id)); }

  /// The pods that have a node and are not terminating: first the leader, then the Ready ones.
  std::vector<client::ObjectPointer> pods() const;
  /// A pod that may call the API directly; null if there is none.
  client::ObjectPointer unrouted_pod() const;
  /// From now on, such a pod is a gap.
  void demand_route() { demands_route_ = true; }
  bool has_called() const { return calls_ > 0; }
  /// Whether the controller has no running pod, or uses leader election and has no leader.
  bool lacks_leader() const;
  /// Fixes the Lease that the controller holds now as its election Lease, whatever other Leases it takes later.
  void settle_lease();
  /// The condition that a running process holds that Lease. Pods are Ready long before one of them leads again. None without such a Lease,
  /// or without pods.
  std::optional<Condition> leadership() const;
  struct HeldLease {
    std::string key, holder;
  };
  /// Call this when the pod's process is dead. Returns the Lease that it held; none if it did not lead.
  std::optional<HeldLease> forget_lease_of(const std::string& pod);

  const client::Kubeconfig& proxy() const override { return proxy_->for_faults(); }
  client::ObjectPointer find_pod(const std::string& name) const override;
  Duration own_delay() const override;
  Duration lease_duration() const override { return lease_duration_; }

 private:
  bool owns(const Json& pod) const;
  bool is_unrouted(const Json& pod) const;
  void note_pod(const Json& pod);
  driver::proxy::Caller identify(driver::proxy::Caller caller, const std::string& source_address) const;
  void note_call(history::ControllerCall call, std::string_view request, std::string_view answer);
  bool is_led() const;
  void note_election(const history::ControllerCall& call);

  RunContext& run_;
  OwnDeployment named_;
  bool is_recorded_;
  CallReader reader_;
  std::string namespace_, deployment_;
  client::Selector selector_ = client::Selector::nothing();
  bool demands_route_ = false;
  std::string service_address_;
  /// For the pods behind the proxy. Init containers do not use the proxy, so a direct call counts only if it came after this time.
  std::map<std::string, runtime::WallTime> initialized_at_;
  std::set<std::string> gaps_;
  std::int64_t calls_ = 0;
  bool elects_ = false;
  std::string leader_;  ///< the leader's pod
  std::string lease_;  ///< NAMESPACE/NAME
  std::string holder_;  ///< as the Lease names the leader
  bool is_lease_settled_ = false;
  Duration lease_duration_{};
  Instant renewed_at_{};
  std::string renewed_by_;  ///< the state of the leader's containers at that renewal
  std::unique_ptr<driver::proxy::CallProxy> proxy_;
};

}  // namespace skidpad::scenario
