/// @file decision.hpp
/// What becomes of a cluster's template: which versions it is offered, and how an upgrade goes on, is cancelled, rolled back or finished.
/// Pure. Promise: only what is offered is begun; one upgrade at a time; and a version that was taken back here is not taken automatically
/// again.
#pragma once

#include <set>

#include "controllers/catalog/cluster_template.hpp"

namespace skidpad::controllers::catalog {

/// The cluster as its version operator shows it.
struct ClusterView {
  std::string version;    ///< the Kubernetes release that runs; "": not known yet
  std::string desired;
  bool is_settled = false;  ///< nothing is under way, and the operator has read what is desired
  std::string failed;     ///< the release that was taken back last
  std::string failure;
  std::string progress;
};
ClusterView cluster_view_of(const Json& cluster_version);

/// Of a cluster that was made from a template, and takes all of each version: see rollout/rollout.hpp.
struct WholeView {
  std::string running;                      ///< the version that it last had whole
  std::optional<RolloutProgress> progress;  ///< after this look
  bool is_done = false;
  std::string waits_for, failure;
  std::vector<std::string> not_taken;
};

struct Observation {
  Wish wish;
  Status status;
  ClusterView cluster;
  std::optional<WholeView> whole;               ///< none: it takes only the release
  const templates::Template* source = nullptr;  ///< null: there is no catalog yet
  std::string why_not;                          ///< there is none
  bool is_source_awaited = false;               ///< this leader has not tried to read it yet
  templates::OfferPolicy policy;
  std::set<std::string> releases;               ///< that the cluster can get
  WallTime now{};
};

struct Tale {
  std::string reason;
  std::string message;
  bool is_warning = false;
};

struct Decision {
  Status status;
  std::string desired;   ///< to be written into the ClusterVersion; "": leave it
  Json spec_patch;       ///< of the ClusterTemplate; null: none
  std::vector<Tale> tales;
};
Decision decide(const Observation& seen);

}  // namespace skidpad::controllers::catalog
