/// @file moving_planes.hpp
/// What is different in a cluster whose topology a controller can change.
#pragma once

#include "harness/cluster/addon.hpp"
#include "harness/cluster/cluster_assets.hpp"

namespace skidpad::cluster {

bool planes_can_move(const ClusterSpec& spec);
/// How often its balancers ask the provider for the API servers.
runtime::Duration balancer_refresh_interval(const history::Timers& timers);
/// A controller's Deployment must be able to roll when there is no spare control-plane node. Other objects stay as they are.
void roll_without_surge(Json& object);
/// Gives the clients of a run addresses by which they reach machines that do not exist yet, as they would through a load balancer.
void add_aliases(const ClusterSpec& spec, ClusterAssets& assets);

/// From the settings etcd_min, etcd_max and etcd_increment; null if there is none of them.
Json etcd_scale_policy_of(const language::Settings& settings);
/// The keys etcd_min, etcd_max and etcd_increment.
std::vector<language::Key> etcd_scale_policy_keys();
/// The spec of the ClusterTopology that a fault with the key `to` asks for.
Json topology_spec_of(const language::Settings& settings);

}  // namespace skidpad::cluster
