/// @file host_features.hpp
/// What driver `process` can use on this host, found by trying, and how to mend what is missing.
/// Promise: trying leaves nothing behind and takes a few milliseconds.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/driver/process/machine_boot.hpp"

namespace skidpad::driver::process {

enum class HostFeature {
  namespaces,
  tap,
  overlayfs,
  cgroup,
  strace
};
std::string_view name(HostFeature feature);

struct FeatureTrial {
  HostFeature feature = HostFeature::namespaces;
  bool available = false;
  std::string reason;   ///< what was tried and what came back
  std::string mend;     ///< a command or an advice; "" if available
  std::string loses;    ///< what cannot be done without it
};

struct HostFeatures {
  std::vector<FeatureTrial> all;
  bool has(HostFeature feature) const;
  /// namespaces if everything it needs is there; else loopback.
  Isolation best_isolation() const;
  /// Whether a machine can be stopped as a whole, as a hypervisor pauses a guest.
  bool pauses_machines(Isolation isolation) const { return isolation == Isolation::namespaces && has(HostFeature::cgroup); }
  /// What the isolation cannot do, one line each, for reports.
  std::vector<std::string> limits(Isolation isolation) const;
};
HostFeatures detect();

}  // namespace skidpad::driver::process
