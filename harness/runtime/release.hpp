/// @file release.hpp
/// The Kubernetes release that one of skidpad's programs stands in for. Its image or its unit sets the release, and every response that
/// contains a version reports that one.
#pragma once

#include <string>

#include "harness/runtime/runtime.hpp"

namespace skidpad::runtime {

/// The environment variable that holds it: "v1.33.12".
inline constexpr char release_variable[] = "SKIDPAD_RELEASE";
inline constexpr char release_default[] = "v1.32.13";

/// The variable that names a deliberate flaw of that release, such as "never_ready". kube-apiserver reads it.
inline constexpr char flaw_variable[] = "SKIDPAD_FLAW";

inline std::string release_of(const Runtime& runtime) {
  std::string release = runtime.environment(release_variable);
  return release.empty() ? release_default : release;
}

}  // namespace skidpad::runtime
