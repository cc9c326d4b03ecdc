/// @file decision.hpp
/// Decides which template versions a cluster is offered, and how an upgrade proceeds, is cancelled, rolled back or finished. Pure.
/// Promise: only an upgrade to an offered version begins, and only one at a time. A version that was rolled back in this cluster is not
/// taken automatically again.
#pragma once

#include <set>

#include "controllers/catalog/cluster_template.hpp"

namespace skidpad::controllers::catalog {

/// The cluster as its version operator shows it.
struct ClusterView {
  std::string version;    ///< the Kubernetes release that runs; "": not known yet
  std::string desired;
  bool is_settled = false;  ///< nothing is under way, and the operator has read what is desired
  std::string failed;     ///< the release that was rolled back last
  std::string failure;
  std::string progress;
};
ClusterView cluster_view_of(const Json& cluster_version);

/// The state of a cluster that was made from a template, and so applies all of each version: see rollout/rollout.hpp.
struct WholeView {
  std::string running;                      ///< the last version that was rolled out completely
  std::optional<RolloutProgress> progress;  ///< after this reconcile
  bool is_done = false;
  std::string waits_for, failure;
  std::vector<std::string> not_taken;
};

struct Observation {
  DesiredState desired;
  Status status;
  ClusterView cluster;
  std::optional<WholeView> whole;               ///< none: the cluster takes only the Kubernetes release
  const templates::Template* source = nullptr;  ///< null: there is no catalog yet
  std::string why_not;                          ///< why `source` is null
  bool is_source_awaited = false;               ///< this leader has not tried to read the catalog yet
  templates::OfferPolicy policy;
  std::set<std::string> releases;               ///< the releases that the cluster can get
  WallTime now{};
};

struct PendingEvent {
  std::string reason;
  std::string message;
  bool is_warning = false;
};

struct Decision {
  Status status;
  std::string desired;   ///< to be written into the ClusterVersion; "": leave it
  Json spec_patch;       ///< of the ClusterTemplate; null: none
  std::vector<PendingEvent> events;
};
Decision decide(const Observation& seen);

}  // namespace skidpad::controllers::catalog
