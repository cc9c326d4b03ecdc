/// @file troubled_servers.hpp
/// The API servers, told one by one what the calls of a program meet: see harness/calls/orders.hpp. One that is down has no calls to
/// trouble. For a controller behind a proxy, that proxy is told instead, and the names of pods stand for addresses.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

inline constexpr std::string_view only_ours_troubles_calls =
    "errors cannot be injected into the real kube-apiserver, and this process does not call it through skidpad's proxy";
std::optional<Objection> needs_a_caller(const Circumstances& it);

class TroubledServers {
 public:
  TroubledServers(const Order& fault, Json order);

  /// Begins it, and keeps it up: servers forget it after some seconds, and when they start anew.
  /// @return  the addresses of those whose write is held back
  Task<Result<std::set<std::string>>> tell();
  /// Tells them for the first time. The temporary API server of a bootstrapper is waited for.
  Task<Result<void>> begin();
  bool was_told_within(Duration time) const { return runtime_.now() - last_told_ < time; }
  Task<void> keep_telling();
  Task<void> call_off();
  /// Lets go of the writes that are held back from this address.
  Task<void> release(std::string address);
  /// One for each server, which takes it for the program.
  const std::vector<std::unique_ptr<client::KubernetesClient>>& callers() const { return callers_; }
  /// As far as the servers have told: what one hit in the second before its end is missing.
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

/// A fault that lasts for as long as the servers are told of it.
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

/// A write that changes nothing. @return  how it failed; "" if it did not
Task<std::string> see_refused_change(client::KubernetesClient& caller);

}  // namespace skidpad::fault
