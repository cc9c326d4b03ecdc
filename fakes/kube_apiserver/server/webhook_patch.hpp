/// @file webhook_patch.hpp
/// Applies a mutating webhook's patch to an object.
#pragma once

#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

/// The operations in a webhook's response; empty if it wants no change. Throws ApiError 500.
Json patch_in(const Json& response);
/// Applies the operations, and returns the object in the form that the server stores. Throws ApiError 500 if they do not fit.
/// @param resource  the version that the object is in
Json patched_by_webhook(const Request& request, const Json& object, const Json& operations, const Resource& resource);

}  // namespace skidpad::fakes::kube_apiserver
