/// @file quorum.hpp
/// The part of the machine provider's API that repairs the quorum of the cluster's own etcd. It takes the user's token.
///
///   GET  /v1/quorum                                   -> QuorumState, as do all others
///   POST /v1/quorum/voters                            QuorumReport: what a healthy etcd looks like
///   POST /v1/quorum/snapshot?revision=N&version=V     a snapshot as the body
///   POST /v1/quorum/begin                             QuorumReport with survivors
///   POST /v1/quorum/advance                           takes the steps that are possible now
///   POST /v1/quorum/finish                            RepairOutcome
///
/// Promise: every request may be repeated, and several controllers may send them at once. One that is out of date gets `conflict`.
#pragma once

#include "harness/client/machines/machine_provider_client.hpp"

namespace skidpad::client::machines {

/// A member under repair serves clients on this port, which no API server uses.
inline constexpr std::uint16_t repair_client_port = 2378;

enum class RepairStage {
  none,      ///< no repair is in progress
  stopping,  ///< all members are being stopped
  isolated,  ///< one member is starting or running alone, on repair_client_port
  resuming,  ///< that member is getting its own manifest back
};

struct QuorumReport {
  std::int64_t attempt = 0;            ///< from the QuorumState that the sender read before it queried etcd
  std::vector<std::string> voters;     ///< by the names of their machines
  std::int64_t revision = 0;           ///< the highest that was seen
  std::vector<std::string> survivors;  ///< for `begin`; the most up-to-date member first
};

struct RepairOutcome {
  std::int64_t attempt = 0;
  std::int64_t restored_revision = 0;  ///< the newest that was kept
  std::int64_t raised_to = 0;
};

struct QuorumState {
  std::vector<std::string> voters;
  std::int64_t revision = 0;           ///< the highest that was reported; does not change during a repair
  std::int64_t snapshot_revision = 0;  ///< of the newest snapshot; 0 if there is none
  Duration snapshot_age{};

  // The current or last attempt to repair.
  std::int64_t attempt = 0;  ///< counts from 1, across repairs
  RepairStage stage = RepairStage::none;
  std::string machine;
  bool from_snapshot = false;
  std::int64_t restored_revision = 0, raised_to = 0;  ///< from the stage `resuming` on
};

bool runs_etcd(const Machine& machine);
/// Why a new cluster must not be forced; "" if these voters can never have a quorum again, and the remaining ones can be compared.
std::string why_no_repair(const std::vector<std::string>& voters, const std::vector<Machine>& machines);

Json to_json(const QuorumReport& report);
Json to_json(const RepairOutcome& outcome);
Json to_json(const QuorumState& state);
Result<QuorumReport> quorum_report_from_json(const Json& json);
Result<RepairOutcome> repair_outcome_from_json(const Json& json);
Result<QuorumState> quorum_state_from_json(const Json& json);

class QuorumClient {
 public:
  explicit QuorumClient(MachineProviderClient& provider) : provider_(provider) {}

  Task<Result<QuorumState>> state() { return ask("GET", "", ""); }
  Task<Result<QuorumState>> report(const QuorumReport& report) { return ask("POST", "/voters", to_json(report).dump()); }
  /// @param revision  the snapshot holds at least this one
  Task<Result<QuorumState>> store_snapshot(std::string bytes, std::int64_t revision, const std::string& etcd_version);
  Task<Result<QuorumState>> begin(const QuorumReport& report) { return ask("POST", "/begin", to_json(report).dump()); }
  Task<Result<QuorumState>> advance() { return ask("POST", "/advance", ""); }
  Task<Result<QuorumState>> finish(const RepairOutcome& outcome) { return ask("POST", "/finish", to_json(outcome).dump()); }

 private:
  Task<Result<QuorumState>> ask(std::string method, std::string path, std::string body);
  MachineProviderClient& provider_;
};

}  // namespace skidpad::client::machines
