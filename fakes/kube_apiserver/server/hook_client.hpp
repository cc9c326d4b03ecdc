/// @file hook_client.hpp
/// Calls an admission or conversion webhook.
#pragma once

#include "fakes/kube_apiserver/server/context.hpp"

namespace skidpad::fakes::kube_apiserver {

/// "v1" or "v1beta1", whichever is named first; "" if neither is.
std::string known_review_version(const Json& versions);

/// The error for a response to a v1 review that lacks apiVersion or kind; "" if it has both.
/// @param group  of the review: "admission.k8s.io"
std::string label_problem(const Json& answer, const std::string& group, const std::string& kind);

/// @param configuration  the clientConfig: a URL or a Service, and the CA to trust
/// @param review         an AdmissionReview or a ConversionReview
/// @return the same kind of review with a well-formed response, or an error in the real server's words
Task<runtime::Result<Json>> ask_hook(ServerContext& context, Json configuration, std::int64_t timeout_seconds, Json review);

}  // namespace skidpad::fakes::kube_apiserver
