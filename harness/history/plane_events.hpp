/// @file plane_events.hpp
/// What a run records about a cluster whose planes can move. The suite `planes` writes it; others read it to distinguish a move from a
/// loss.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::history {

/// The ClusterTopology, at each change.
struct DesiredTopology : TypedEvent {
  static constexpr std::string_view kind = "cluster_topology";
  std::int64_t generation = 0;
  bool invalid = false;  ///< its spec is invalid; the next four fields are then from the last valid spec
  std::string type;
  std::int64_t etcd = 0, control_plane = 0;
  std::optional<std::int64_t> workers;
  bool paused = false;
  std::string phase;  ///< "" while the status is of an earlier generation
  std::string step, slot;

  void fields(EventFields& f) {
    f.required("generation", generation), f.sparse("invalid", invalid), f.required("type", type), f.required("etcd", etcd),
        f.required("control_plane", control_plane);
    f.sparse("workers", workers), f.sparse("paused", paused), f.sparse("phase", phase), f.sparse("step", step), f.sparse("seat", slot);
  }
};

/// One observation: the provider's machines, then the member list of etcd's leader, then Nodes and pods. Recorded when anything changes.
struct PlanesLook : TypedEvent {
  static constexpr std::string_view kind = "planes";
  struct Machine {
    std::string role, address;  ///< "" if only its Node is left
    bool healthy = false;       ///< it runs, and its Node and any API server are Ready
    bool added = false, standby = false, leaving = false;
    bool tainted = false;
    std::vector<std::string> planes;        ///< by its Node's labels
    std::vector<std::string> etcd_servers;  ///< the etcd addresses that its API server uses
    std::vector<std::string> controllers;   ///< bundled controllers, one entry per pod
    std::int64_t pods = 0;                  ///< ordinary pods that have a controller

    void fields(EventFields& f) {
      f.sparse("role", role), f.sparse("address", address), f.sparse("healthy", healthy), f.sparse("added", added),
          f.sparse("standby", standby), f.sparse("leaving", leaving);
      f.sparse("tainted", tainted), f.sparse("planes", planes), f.sparse("etcd_servers", etcd_servers),
          f.sparse("controllers", controllers), f.sparse("pods", pods);
    }
    bool operator==(const Machine&) const = default;
  };
  std::map<std::string, Machine> machines;
  std::map<std::string, std::string> members;  ///< voter, learner or unstarted_voter, by address; empty if no leader answered
  std::string leader;                          ///< its address
  Duration gap{};                              ///< since the previous observation, recorded or not

  void fields(EventFields& f) {
    f.required("machines", machines), f.sparse("members", members), f.sparse("leader", leader), f.milliseconds("gap_ms", gap);
  }
};

}  // namespace skidpad::history
