/// @file host_features.hpp
/// What driver `process` can use on this host, found by trying, and how to fix what is missing.
/// Promise: trying leaves nothing behind and takes a few milliseconds.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/driver/process/machine_boot.hpp"

namespace skidpad::driver::process {

enum class HostFeature {
  namespaces,
  links,
  overlayfs,
  strace
};
std::string_view name(HostFeature feature);

struct FeatureCheck {
  HostFeature feature = HostFeature::namespaces;
  bool available = false;
  std::string reason;   ///< what was tried and what came back
  std::string fix;      ///< a command or an advice; "" if available
  std::string loses;    ///< what cannot be done without it
};

struct HostFeatures {
  std::vector<FeatureCheck> all;
  bool is_rootless = false;  ///< machines would run in a user namespace
  bool has(HostFeature feature) const;
  /// namespaces if everything it needs is there; else loopback.
  Isolation best_isolation() const;
  /// "REASON; fix: REMEDY" if machines cannot have namespaces here, not even in a user namespace; else "".
  std::string why_not_isolated() const;
  /// What the isolation cannot do, one line each, for reports.
  std::vector<std::string> limits(Isolation isolation) const;
};
HostFeatures detect();

/// Why not even machines on loopback addresses can run here; "" if they can.
std::string why_no_cluster_starts();

}  // namespace skidpad::driver::process
