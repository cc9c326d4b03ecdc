/// @file troubled_servers.hpp
/// Instructs each API server to inject a fault into the calls of a program: see harness/calls/orders.hpp. A server that is down has no
/// calls to disturb. For a controller behind a proxy, the proxy gets the order instead, and pod names take the place of addresses.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

inline constexpr std::string_view only_ours_troubles_calls =
    "errors cannot be injected into the real kube-apiserver, and this process does not call it through skidpad's proxy";
std::optional<Objection> needs_a_caller(const Circumstances& it);

class TroubledServers {
 public:
  TroubledServers(const Order& fault, Json order);

  /// Sends or renews the order. Servers forget it after some seconds, and when they restart.
  /// @return  the addresses of the callers whose write is held back
  Task<Result<std::set<std::string>>> tell();
  /// Sends the order for the first time. For a bootstrapper, waits for its temporary API server.
  Task<Result<void>> begin();
  bool was_told_within(Duration time) const { return runtime_.now() - last_told_ < time; }
  Task<void> keep_telling();
  Task<void> call_off();
  /// Releases the held-back writes that came from this address.
  Task<void> release(std::string address);
  /// One client for each server. The server treats its calls as calls of the program.
  const std::vector<std::unique_ptr<client::KubernetesClient>>& callers() const { return callers_; }
  /// The counts that the servers have reported. Calls that a server hit in the last second before it stopped are missing.
  const CallCounts& calls_hit() const { return hit_; }

 private:
  void count(const Json& answer);

  runtime::Runtime& runtime_;
  std::string path_;
  Json order_;
  bool are_temporary_;
  std::vector<std::unique_ptr<client::KubernetesClient>> callers_;
  runtime::Instant last_told_{};
  CallCounts hit_;
};

/// A fault that lasts for as long as its order to the servers is renewed.
class ServersFault : public Fault {
 public:
  Task<Result<void>> inject() override;
  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override;
  bool wears_off() const override { return true; }
  std::optional<CallCounts> calls_hit() const override { return servers_.calls_hit(); }

 protected:
  explicit ServersFault(TroubledServers servers) : servers_(std::move(servers)) {}
  TroubledServers& servers() { return servers_; }

 private:
  TroubledServers servers_;
};

/// Sends a write that changes nothing.
/// @return  how it failed; "" if it did not
Task<std::string> see_refused_change(client::KubernetesClient& caller);

}  // namespace skidpad::fault
