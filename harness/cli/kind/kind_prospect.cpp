#include "harness/cli/kind/kind_prospect.hpp"

#include <algorithm>
#include <set>

#include "harness/cli/fault_list.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::cli {

cluster::ExistingCluster kind_cluster_to_be(const Installation& installation, const KindOptions& options) {
  const Json config = kind_config(installation, options.shape, 0);
  cluster::ExistingCluster cluster;
  cluster.name = "kind";
  cluster.workload_image = options.workload_image.empty() ? own_image() : options.workload_image;
  cluster.controller_image = own_image();
  cluster.makes_machines = cluster.is_disposable = true;
  cluster::ClusterSpec& spec = cluster.spec;
  // kind has no role for etcd.
  spec.topology =
      options.shape.topology == cluster::TopologyType::standalone ? options.shape.topology : cluster::TopologyType::overlapping_planes;
  spec.timers = kind_timers(options.shape.profile);
  spec.provider_token = "drawn for each run";
  spec.control_plane_count = spec.worker_count = 0;
  std::set<std::string> zones;
  for (const Json& node : runtime::list_at(config, {"nodes"})) {
    const bool is_worker = runtime::text_at(node, {"role"}) == "worker";
    ++(is_worker ? spec.worker_count : spec.control_plane_count);
    const std::string zone = runtime::text_at(node, {"labels", "topology.kubernetes.io/zone"});
    if (!zone.empty()) zones.insert(zone);
  }
  spec.etcd_count = spec.control_plane_count;
  spec.zone_count = zones.size();
  cluster.touched_max = spec.control_plane_count + spec.worker_count;
  return cluster;
}

std::string never_on_kind(const scenario::Scenario& scenario) {
  const std::vector<FaultSupport> cells = fault_support();
  for (const scenario::Fault& fault : scenario.faults) {
    const auto cell = std::find_if(cells.begin(), cells.end(),
                                   [&](const FaultSupport& one) { return one.driver == "kind" && one.fault == fault.kind->word; });
    if (cell != cells.end() && cell->support == Support::no) {
      return "fault " + cell->fault + " cannot be made by driver kind: " + runtime::joined(cell->reasons, ", ");
    }
  }
  return "";
}

}  // namespace skidpad::cli
