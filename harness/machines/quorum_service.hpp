/// @file quorum_service.hpp
/// The machine provider's side of client/machines/quorum.hpp. It holds what controllers cannot keep in a cluster without a quorum: the
/// voters, snapshots, and the progress of a repair. Promise: one repair at a time, and only if why_no_repair() agrees. A member starts
/// alone only after all others have stopped. Limit: all of it is in memory, and ends with the provider.
#pragma once

#include <deque>

#include "harness/client/machines/quorum.hpp"
#include "harness/machines/static_member.hpp"

namespace skidpad::machines {

class QuorumService {
 public:
  QuorumService(Runtime& runtime, MachineBackend& backend, std::function<std::vector<Machine>()> machines)
      : runtime_(runtime), backend_(backend), machines_(std::move(machines)) {}

  /// For /v1/quorum and the paths below it.
  Task<Result<QuorumState>> respond(const runtime::HttpRequest& request);

 private:
  /// What an attempt starts from.
  struct Source {
    std::string machine;
    const EtcdSnapshot* snapshot = nullptr;  ///< null: the member's own data
  };

  Task<Result<void>> change(const runtime::HttpRequest& request);
  Result<void> expect(RepairStage stage, std::int64_t attempt) const;
  Result<void> note_voters(const QuorumReport& report);
  Result<void> store_snapshot(const runtime::HttpRequest& request);
  Task<Result<void>> begin(QuorumReport report);
  Result<void> finish(const RepairOutcome& outcome);

  Task<Result<void>> advance();
  Task<Result<void>> isolate();
  Task<Result<void>> resume();
  void start_attempt();
  void try_next_source(const std::string& reason);
  /// After the last source, the first is tried again, because the cause may be temporary, such as a full disk.
  const Source& source() const { return sources_[sources_tried_ % sources_.size()]; }
  StaticMember member_on(const std::string& machine) const;
  std::vector<Machine> running_control_plane() const;

  Runtime& runtime_;
  MachineBackend& backend_;
  std::function<std::vector<Machine>()> machines_;
  runtime::Mutex changing_;
  QuorumState state_;
  std::deque<EtcdSnapshot> snapshots_;  ///< newest first; unchanged during a repair
  std::vector<Source> sources_;         ///< best first
  std::size_t sources_tried_ = 0;
  std::uint64_t boot_count_ = 0;  ///< of the source's machine when its member started alone
};

}  // namespace skidpad::machines
