/// @file quorum_keeper.hpp
/// Takes snapshots of the cluster's own etcd, and restarts it from one member when its quorum is destroyed. The healer then grows it back.
/// Promise: a repair needs neither the API nor the Lease. Every replica runs this loop, and the machine provider lets only one repair
/// happen. API servers see the repaired etcd only after its revision is raised and compacted, so every watch lists again. Limit: a kubelet
/// cannot start this pod without the API, so one replica has to outlive the loss.
#pragma once

#include "controllers/control_plane_healer/quorum_decision.hpp"
#include "harness/client/controller_host.hpp"
#include "harness/client/etcd/etcd_client.hpp"

namespace skidpad::controllers::control_plane_healer {

struct QuorumSettings {
  bool repair = false;
  runtime::Duration snapshot_every = std::chrono::minutes(5);
  std::string snapshot_directory = "/tmp";
  std::int64_t revision_margin = 5000;
  // The same values as in the healer's settings.
  runtime::Duration poll_interval{}, unhealthy_after{};
  bool paused = false;

  void add_to(runtime::Flags& flags);
  runtime::Result<void> check() const;
};

class QuorumKeeper {
 public:
  QuorumKeeper(client::ControllerHost& host, client::machines::MachineProviderClientOptions provider, runtime::TlsClientOptions etcd_tls,
               QuorumSettings settings);
  runtime::Task<void> run();

 private:
  using QuorumState = client::machines::QuorumState;
  using Machines = std::vector<client::machines::Machine>;
  using Done = runtime::Task<runtime::Result<void>>;

  Done reconcile();
  runtime::Task<void> ask_voter(const client::machines::Machine& machine, const Machines& machines, VoterAnswers& answers);
  Done prepare_for_loss(QuorumState state, std::string leader_address, VoterAnswer leader);
  Done take_snapshot(std::string address, client::EtcdStatus status);
  Done announce(QuorumState state);
  Done begin_repair(QuorumState state, Machines machines, VoterAnswers answers);
  Done continue_repair();
  client::EtcdClientOptions member_options(const std::string& address, std::uint16_t port) const;

  client::ControllerHost& host_;
  runtime::Runtime& runtime_;
  client::machines::MachineProviderClient provider_;
  client::machines::QuorumClient quorum_;
  runtime::TlsClientOptions etcd_tls_;
  QuorumSettings settings_;
  std::optional<runtime::Instant> lost_since_;
  bool is_repairing_ = false;
  std::int64_t announced_attempt_ = 0;
};

}  // namespace skidpad::controllers::control_plane_healer
