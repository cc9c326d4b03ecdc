/// @file quorum_events.hpp
/// What is recorded about repairs of the quorum of the cluster's own etcd.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::suites::control_plane_healing {

/// The members that say that they lead.
struct EtcdLeaders : history::TypedEvent {
  static constexpr std::string_view kind = "etcd_leaders";
  std::map<std::string, std::vector<std::string>> voters;  ///< by leader: the voters that it lists
  void fields(history::EventFields& f) { f.required("voters", voters); }
};

/// The machine provider has begun to stop the members.
struct QuorumRepairBegan : history::TypedEvent {
  static constexpr std::string_view kind = "quorum_repair_began";
  std::vector<std::string> machines;              ///< all existing etcd machines, in any state
  std::map<std::string, std::int64_t> revisions;  ///< the last revision of each member, including destroyed ones
  std::int64_t snapshot_revision = 0;             ///< of the provider's newest snapshot
  void fields(history::EventFields& f) {
    f.required("machines", machines), f.required("revisions", revisions), f.required("snapshot_revision", snapshot_revision);
  }
};

/// The first observation of a member that serves after its repair. Subject: its machine.
struct RepairedMember : history::TypedEvent {
  static constexpr std::string_view kind = "repaired_member";
  bool compacted = false;  ///< past every revision that was seen before
  bool forced = false;     ///< its manifest still has --force-new-cluster
  void fields(history::EventFields& f) { f.required("compacted", compacted), f.required("forced", forced); }
};

}  // namespace skidpad::suites::control_plane_healing
