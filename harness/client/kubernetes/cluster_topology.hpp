/// @file cluster_topology.hpp
/// The ClusterTopology object: which deployment type, and how many machines, a cluster is to have (docs/controllers/planes.md). Pure.
#pragma once

#include "harness/client/kubernetes/object.hpp"

namespace skidpad::client {

extern const ResourceType cluster_topologies;
inline constexpr char cluster_topology_name[] = "cluster";
inline constexpr std::int64_t plane_size_max = 7;
inline constexpr std::int64_t topology_workers_max = 200;

namespace topology_type {
inline constexpr char standalone[] = "standalone";
inline constexpr char overlapping[] = "overlapping-planes";
inline constexpr char separated[] = "separated-planes";
}  // namespace topology_type

/// A spec with its defaults filled in.
struct TopologyGoal {
  std::string type;
  std::int64_t etcd = 1;  ///< the final number of members
  std::int64_t control_plane = 1;
  std::optional<std::int64_t> workers{};  ///< none: as many as there are
  std::int64_t etcd_min = 1;              ///< the scale policy's minimum; equals `etcd` if there is no policy
  std::int64_t etcd_increment = 1;
  bool lacks_etcd_hosts = false;  ///< the scale policy would add members if there were more hosts

  /// Members on machines that run nothing else.
  std::int64_t dedicated_etcd() const { return type == topology_type::separated ? etcd : std::max<std::int64_t>(0, etcd - control_plane); }
  std::int64_t workers_given(std::int64_t present) const {
    return workers.value_or(std::max<std::int64_t>(present, type == topology_type::separated ? 1 : 0));
  }
  bool control_plane_takes_workload(std::int64_t workers_present) const {
    return type == topology_type::standalone || workers_given(workers_present) == 0;
  }
};

/// Errors: `invalid`, with a message like "spec.FIELD: ...; expected ...".
runtime::Result<TopologyGoal> topology_goal(const Json& spec);

/// Whether the cluster has become what the present spec asks for.
bool is_topology_settled(const Json& object);
/// Why the present spec is refused; "" if it is not, or not yet.
std::string topology_refusal(const Json& object);

/// A slot for one machine. It is named after its first machine, and persists when the machine is replaced.
struct TopologySlot {
  std::string name;
  std::string address;
  std::string role;       ///< control-plane, etcd or worker; it never changes
  bool etcd = false;      ///< it has a voting member
  bool workload = false;  ///< it takes ordinary pods
  bool operator==(const TopologySlot&) const = default;

  bool runs_api() const { return role == "control-plane"; }
};
Json to_json(const TopologySlot& slot);
TopologySlot topology_slot_from(const Json& json);
/// The control-plane and etcd slots, oldest first. Empty until the object has a status.
std::vector<TopologySlot> topology_slots(const Json& object);

}  // namespace skidpad::client
