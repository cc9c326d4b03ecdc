/// @file volume_binding.hpp
/// What a pod's claims mean for where it can run: bound ones tie it to nodes that reach their volumes; those that wait for their first
/// consumer are bound, or provisioned, on the node that is chosen.
/// Not modelled: limits of a node's drivers, storage capacity, allowed topologies.
#pragma once

#include "fakes/kube_scheduler/filters.hpp"
#include "harness/client/kubernetes/informer.hpp"

namespace skidpad::fakes::kube_scheduler {

struct VolumeStores {
  const client::Store& claims;
  const client::Store& volumes;
  const client::Store& classes;
};

class VolumeBinding {
 public:
  /// A claim that waits, and the volume it gets; none if one is to be provisioned.
  struct Step {
    client::ObjectPointer claim;
    client::ObjectPointer volume;
  };

  VolumeBinding(const PodFacts& pod, const VolumeStores& stores, const ClusterState& cluster);
  /// "" or why no node at all can do.
  const std::string& problem() const { return problem_; }
  std::optional<Refusal> check(const Json& node) const;
  /// For a node that check() lets pass.
  std::vector<Step> steps_on(const Json& node) const { return find_steps(node).value_or(std::vector<Step>()); }

 private:
  std::optional<std::vector<Step>> find_steps(const Json& node) const;

  VolumeStores stores_;
  std::string problem_;
  std::vector<client::ObjectPointer> bound_;
  std::vector<client::ObjectPointer> waiting_;
};

bool is_claim_bound(const Json& claim);

}  // namespace skidpad::fakes::kube_scheduler
