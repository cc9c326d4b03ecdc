/// @file version.hpp
/// Versions X.Y.Z, as Kubernetes and etcd have them: read and compared.
#pragma once

#include <compare>
#include <string>
#include <string_view>

#include "harness/runtime/result.hpp"

namespace skidpad::runtime {

struct Version {
  int major = 0;
  int minor = 0;
  int patch = 0;
  std::string text;  ///< as it was written: "v1.32.13", "3.5.21", "v1.33.0-rc.1"
  friend bool operator==(const Version&, const Version&) = default;
};

/// "v1.32.13", "1.32.13", "3.5.21-0". invalid for anything else.
Result<Version> parse_version(std::string_view text);
/// Compares only the three numbers, and ignores a suffix such as "-rc.1" or "+k3s1".
std::strong_ordering compare(const Version& one, const Version& other);

}  // namespace skidpad::runtime
