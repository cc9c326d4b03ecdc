/// @file effective_version.hpp
/// As which minor version a component of Kubernetes behaves: what the flags --emulated-version and --emulation-forward-compatible say, read
/// and refused as the real components do. Source: KEP 4330; k8s.io/component-base/compatibility of 1.34.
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
  MinorVersion emulation;  ///< whose APIs, features and storage formats it keeps to
  MinorVersion compatibility_min;  ///< the oldest that can work beside it
  bool emulates() const { return emulation < binary; }
  /// Releases before 1.33 tell nobody as which version they behave.
  bool is_told() const { return binary >= MinorVersion{1, 33}; }
};

/// @param release   "v1.33.12": what the program is
/// @param emulated  values of --emulated-version: "1.32", "kube=1.32"
Result<EffectiveVersion> effective_version(const std::string& release, const std::vector<std::string>& emulated);

}  // namespace skidpad::runtime
