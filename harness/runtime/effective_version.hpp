/// @file effective_version.hpp
/// The minor version that a Kubernetes component emulates. The flags --emulated-version and --emulation-forward-compatible are parsed and
/// validated as in the real components. Source: KEP 4330; k8s.io/component-base/compatibility of 1.34.
#pragma once

#include <string>
#include <vector>

#include "harness/runtime/result.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::runtime {

struct MinorVersion {
  int major = 1;
  int minor = 0;
  std::string text() const { return std::to_string(major) + "." + std::to_string(minor); }
  friend auto operator<=>(const MinorVersion&, const MinorVersion&) = default;
};

struct EffectiveVersion {
  MinorVersion binary;
  MinorVersion emulation;  ///< the version whose APIs, features and storage formats it uses
  MinorVersion compatibility_min;  ///< the oldest version that can work beside it
  bool emulates() const { return emulation < binary; }
  /// Releases before 1.33 do not report which version they emulate.
  bool is_told() const { return binary >= MinorVersion{1, 33}; }
};

/// @param release   the version of the binary: "v1.33.12"
/// @param emulated  values of --emulated-version: "1.32", "kube=1.32"
Result<EffectiveVersion> effective_version(const std::string& release, const std::vector<std::string>& emulated);

}  // namespace skidpad::runtime
