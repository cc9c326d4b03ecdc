/// @file deprecated_apis.hpp
/// Which APIs the release that this server stands for calls deprecated: clients are warned, and the metric
/// apiserver_requested_deprecated_apis says that somebody uses them, also who only reads. Source: APILifecycleDeprecated and
/// APILifecycleRemoved in k8s.io/api; for custom resources, `deprecated` in their definitions.
#pragma once

#include <optional>

#include "fakes/kube_apiserver/api/resource_table.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::fakes::kube_apiserver {

struct Deprecation {
  std::string warning;          ///< "" where others say it
  std::string removed_release;  ///< "1.32"; "" while it is not planned
};

/// None for an API that is not deprecated in that release.
std::optional<Deprecation> deprecation_of(const Resource& resource, const runtime::Version& release);

}  // namespace skidpad::fakes::kube_apiserver
