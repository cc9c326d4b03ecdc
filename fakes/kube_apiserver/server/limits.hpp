/// @file limits.hpp
/// Applies a namespace's LimitRanges to new pods and claims, and its ResourceQuotas to new objects.
#pragma once

#include "fakes/kube_apiserver/server/context.hpp"
#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

/// Fills in a new pod's requests and limits from the defaults of LimitRanges.
void fill_in_limits(ServerContext& context, const Request& request, Json& object);
/// Throws ApiError 403 if the requests or limits of a pod or claim are outside a LimitRange's bounds.
void admit_limits(ServerContext& context, const Request& request, const Json& object);
/// Charges the object to the namespace's quotas. Throws ApiError 403 if that would exceed one of them.
Task<void> admit_quota(ServerContext& context, const Request& request, const Json& object);
/// Whether an update may increase quota usage, as that of a Service or a claim can.
bool may_need_more(const ServerContext& context, const Request& request);
/// Charges an update's additional usage to the quotas.
Task<void> admit_further_usage(ServerContext& context, const Request& request, const Json& object, const Json& old);

}  // namespace skidpad::fakes::kube_apiserver
