#include "harness/client/kubernetes/cluster_topology.hpp"

#include "harness/client/machines/json_reader.hpp"

namespace skidpad::client {
namespace {

std::int64_t odd_at_most(std::int64_t count) { return count - (count + 1) % 2; }

runtime::Error unfit_count(const std::string& field, std::int64_t count, const std::string& why) {
  return runtime::Error(runtime::ErrorCode::invalid, "spec." + field + ": is " + std::to_string(count) + ", " + why);
}

/// @param hosts  the number of hosts that may run an etcd member
runtime::Result<void> apply_etcd_policy(TopologyGoal& goal, const Json& policy, std::int64_t hosts) {
  machines::JsonReader reader(policy, "spec.etcdScalePolicy");
  goal.etcd_min = reader.integer("min", 1, 1, plane_size_max);
  const std::int64_t max = reader.integer("max", plane_size_max, 1, plane_size_max);
  goal.etcd_increment = reader.integer("increment", 1, 1, plane_size_max);
  TRY(reader.finish());
  if (odd_at_most(max) < goal.etcd_min) {
    return unfit_count("etcdScalePolicy.max", max,
                       "and min is " + std::to_string(goal.etcd_min) + "; expected room for an odd number from min to max");
  }
  goal.etcd = odd_at_most(std::min(max, hosts));
  goal.lacks_etcd_hosts = goal.etcd < odd_at_most(max);
  if (goal.etcd < goal.etcd_min) {
    return unfit_count("etcdScalePolicy.min", goal.etcd_min,
                       "but the hosts allow only " + std::to_string(goal.etcd) + "; expected a lower min or more machines");
  }
  return runtime::success();
}

bool is_in_topology_phase(const Json& object, std::string_view phase) {
  return runtime::text_at(object, {"status", "phase"}) == phase &&
         runtime::integer_at(object, {"status", "observedGeneration"}) == runtime::integer_at(object, {"metadata", "generation"});
}

}  // namespace

const ResourceType cluster_topologies{"skidpad.dev", "v1", "clustertopologies", "ClusterTopology", Scope::cluster};

runtime::Result<TopologyGoal> topology_goal(const Json& spec) {
  machines::JsonReader reader(spec, "spec");
  TopologyGoal goal{.type = reader.text("type", true)};
  const bool is_standalone = goal.type == topology_type::standalone, is_separated = goal.type == topology_type::separated;
  if (!is_standalone && !is_separated && goal.type != topology_type::overlapping) {
    reader.refuse("spec.type", "standalone, overlapping-planes or separated-planes");
  }
  const std::int64_t etcd = reader.integer("etcd", 0, 1, plane_size_max);
  const std::int64_t servers_by_default = is_separated ? 2 : std::max<std::int64_t>(3, etcd);
  goal.control_plane = reader.integer("controlPlane", is_standalone ? 1 : servers_by_default, 1, plane_size_max);
  if (const std::int64_t workers = reader.integer("workers", -1, 0, topology_workers_max); workers >= 0) goal.workers = workers;
  const Json& policy = reader.value("etcdScalePolicy");
  reader.boolean("paused", false);
  TRY(reader.finish());

  if (etcd > 0 && etcd % 2 == 0) {
    return unfit_count("etcd", etcd, "which tolerates no more failures than " + std::to_string(etcd - 1) + "; expected an odd number");
  }
  if (is_standalone && etcd > 1) return unfit_count("etcd", etcd, "but a standalone node has one member; expected 1 or none");
  if (is_standalone && goal.control_plane > 1) {
    return unfit_count("controlPlane", goal.control_plane, "but standalone is one node; expected 1 or none");
  }
  if (is_separated && goal.workers == 0) {
    return unfit_count("workers", 0, "but separated planes run the workload on workers; expected at least 1");
  }
  if (policy.is_null()) {
    goal.etcd_min = goal.etcd = etcd > 0 ? etcd : (is_standalone ? 1 : 3);
  } else {
    TRY(apply_etcd_policy(goal, policy, etcd > 0 ? etcd : (is_separated ? plane_size_max : goal.control_plane)));
  }
  return goal;
}

bool is_topology_settled(const Json& object) { return is_in_topology_phase(object, "Settled"); }

std::string topology_refusal(const Json& object) {
  return is_in_topology_phase(object, "Refused") ? runtime::text_at(object, {"status", "message"}) : "";
}

Json to_json(const TopologySlot& slot) {
  return {{"name", slot.name}, {"address", slot.address}, {"role", slot.role}, {"etcd", slot.etcd}, {"workload", slot.workload}};
}

TopologySlot topology_slot_from(const Json& json) {
  return {runtime::text_at(json, {"name"}), runtime::text_at(json, {"address"}), runtime::text_at(json, {"role"}),
          runtime::bool_at(json, {"etcd"}), runtime::bool_at(json, {"workload"})};
}

std::vector<TopologySlot> topology_slots(const Json& object) {
  std::vector<TopologySlot> slots;
  for (const Json& slot : runtime::list_at(object, {"status", "seats"})) slots.push_back(topology_slot_from(slot));
  return slots;
}

}  // namespace skidpad::client
