/// @file tested_release.hpp
/// Which Kubernetes release a run tested and whose components ran, in the same words for every report.
/// Promise: a component is called real only if the run recorded a binary for it that is not skidpad's.
#pragma once

#include <string>
#include <vector>

#include "harness/history/record.hpp"

namespace skidpad::reports {

struct TestedRelease {
  std::string version;                       ///< the release that the cluster started with: "v1.32.13"; "" if the run did not record it
  std::string components;                    ///< of Kubernetes: skidpad, mixed, cluster (an existing cluster's own) or unknown
  std::vector<std::string> real_components;  ///< real binaries that skidpad started, including etcd
  std::string description;                   ///< "skidpad's own components, with real etcd 3.4.23"

  /// Human-readable.
  std::string version_text() const { return version.empty() ? "(release not recorded)" : version; }
};

TestedRelease tested_release(const history::Header& header);

}  // namespace skidpad::reports
