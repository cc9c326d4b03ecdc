/// @file offline_api.hpp
/// What skidpad's API server would answer, without a cluster. Webhooks and admission policies are not applied.
#pragma once

#include "harness/client/kubernetes/resource_type.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::driver {

std::vector<client::ResourceType> built_in_types();

/// The custom resource with its defaults, or why its schema and CEL rules refuse it. A null schema accepts anything.
/// @param old  null if it is created
runtime::Result<Json> admit_custom_resource(Json object, const Json& old, const Json& schema);

}  // namespace skidpad::driver
