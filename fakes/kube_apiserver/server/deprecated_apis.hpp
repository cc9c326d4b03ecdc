/// @file deprecated_apis.hpp
/// The APIs that are deprecated in the release that this server emulates. Clients get a warning, and the metric
/// apiserver_requested_deprecated_apis records every use, including reads.
/// Source: APILifecycleDeprecated and APILifecycleRemoved in k8s.io/api; for custom resources, `deprecated` in their definitions.
#pragma once

#include <optional>

#include "fakes/kube_apiserver/api/resource_table.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::fakes::kube_apiserver {

struct Deprecation {
  std::string warning;          ///< "" if other code adds the warning
  std::string removed_release;  ///< "1.32"; "" if no removal is planned
};

/// None for an API that is not deprecated in that release.
std::optional<Deprecation> deprecation_of(const Resource& resource, const runtime::Version& release);

}  // namespace skidpad::fakes::kube_apiserver
