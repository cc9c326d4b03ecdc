/// @file conversion_webhook.hpp
/// Asks the webhooks that convert custom resources between their versions; see crd/conversions.hpp.
#pragma once

#include "fakes/kube_apiserver/crd/conversions.hpp"
#include "fakes/kube_apiserver/server/context.hpp"
#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

/// The resource with a cache for the webhook's answers during one request. A resource without a webhook is returned unchanged.
std::shared_ptr<const Resource> with_conversions(std::shared_ptr<const Resource> resource);
/// Calls the webhook, and caches its answers for the rest of the request. Throws ApiError.
Task<void> convert(ServerContext& context, const Request& request, ConversionNeeded needed);
/// Converts, in one webhook call, all objects that will be returned in the request's version.
Task<void> convert_ahead(ServerContext& context, const Request& request, const std::vector<ObjectPtr>& objects);

}  // namespace skidpad::fakes::kube_apiserver
