#include "harness/cluster/moving_planes.hpp"

#include "harness/client/kubernetes/cluster_topology.hpp"

namespace skidpad::cluster {

bool planes_can_move(const ClusterSpec& spec) { return spec.controllers.contains(word_for(Duty::moves_planes)); }

runtime::Duration balancer_refresh_interval(const history::Timers& timers) { return timers.healer_poll_interval; }

void roll_without_surge(Json& object) {
  if (runtime::text_at(object, {"kind"}) != "Deployment" || runtime::integer_at(object, {"spec", "replicas"}) < 2) return;
  object["spec"].emplace("strategy", Json{{"type", "RollingUpdate"}, {"rollingUpdate", {{"maxSurge", 0}, {"maxUnavailable", 1}}}});
}

void add_aliases(const ClusterSpec& spec, ClusterAssets& assets) {
  const auto unused_address = [&spec](int last) { return spec.address_prefix + ".0." + std::to_string(last); };
  // Enough aliases that one still works when a minority of the largest plane is lost.
  for (int index = 0; index <= client::plane_size_max / 2; ++index) {
    assets.etcd_aliases.push_back(unused_address(210 + index));
    assets.api_aliases.push_back(unused_address(200 + index));
    assets.admin.servers.push_back("https://" + assets.api_aliases.back() + ":" + std::to_string(assets.plan.apiserver_port));
  }
}

Json etcd_scale_policy_of(const language::Settings& settings) {
  Json policy;
  for (const std::string field : {"min", "max", "increment"}) {
    if (const auto count = settings.count("etcd_" + field)) policy[field] = *count;
  }
  return policy;
}

std::vector<language::Key> etcd_scale_policy_keys() {
  const language::CountRule size{1, client::plane_size_max};
  return {{"etcd_min", language::Need::optional,
           "etcd's scale policy: the fewest members; 1 when absent. Without any of its three keys there is no policy", size},
          {"etcd_max", language::Need::optional,
           "the most members; 7 when absent. etcd ends at the largest odd number that this and its hosts allow", size},
          {"etcd_increment", language::Need::optional, "so many machines are added before their members join, one by one; 1 when absent",
           size}};
}

Json topology_spec_of(const language::Settings& settings) {
  Json spec = {{"type", settings.text("to")}};
  for (const auto& [key, field] :
       {std::pair("etcd", "etcd"), std::pair("control_plane", "controlPlane"), std::pair("workers", "workers")}) {
    if (const auto count = settings.count(key)) spec[field] = *count;
  }
  if (Json policy = etcd_scale_policy_of(settings); !policy.is_null()) spec["etcdScalePolicy"] = std::move(policy);
  return spec;
}

}  // namespace skidpad::cluster
