/// @file release.hpp
/// Which release of Kubernetes a program of ours stands for. Its image or its unit says so; every answer that names a version then names
/// that one.
#pragma once

#include <string>

#include "harness/runtime/runtime.hpp"

namespace skidpad::runtime {

/// The environment variable that holds it: "v1.33.12".
inline constexpr char release_variable[] = "SKIDPAD_RELEASE";
inline constexpr char release_default[] = "v1.32.13";

/// What is wrong with that release on purpose: the word for it, such as "never_ready". kube-apiserver looks at it.
inline constexpr char flaw_variable[] = "SKIDPAD_FLAW";

inline std::string release_of(const Runtime& runtime) {
  std::string release = runtime.environment(release_variable);
  return release.empty() ? release_default : release;
}

}  // namespace skidpad::runtime
