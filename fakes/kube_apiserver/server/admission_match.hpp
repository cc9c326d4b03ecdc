/// @file admission_match.hpp
/// Which requests an admission policy or a webhook is about: rules, selectors and match conditions, and how the request looks to it.
#pragma once

#include "fakes/kube_apiserver/access/authorizer.hpp"
#include "fakes/kube_apiserver/server/request.hpp"
#include "fakes/kube_apiserver/storage/store.hpp"
#include "harness/client/cel/cel_program.hpp"

namespace skidpad::fakes::kube_apiserver {

/// One write on its way through admission.
struct AdmissionAttributes {
  AdmissionAttributes(const Request& request, const char* operation, const Json& object, const Json& old, const Json& home)
      : request(request), resource(request.resource), operation(operation), object(object), old(old), home(home) {}
  const Request& request;
  const Resource* resource;  ///< the version that the objects are in: the request's, unless somebody wants to see another one
  const char* operation;     ///< CREATE, UPDATE, DELETE, CONNECT
  const Json& object;     ///< null on deletion
  const Json& old;        ///< null on creation
  const Json& home;       ///< the namespace it lies in, or null
  std::string name() const;  ///< "" for one of many that are deleted together
};

/// A version of a resource; built-in ones live for ever.
using ServedVersion = std::shared_ptr<const Resource>;

/// The configuration of admission itself is never held up by it.
bool is_exempt(const Resource& resource);
/// The version in which any of these rules (operations, apiGroups, apiVersions, resources, scope, resourceNames) names the request: its own, or
/// another one unless the holder's matchPolicy is Exact. Null if there is none.
ServedVersion matched_version(Store& store, const Json& holder, const char* rules, const AdmissionAttributes& admission);
/// namespaceSelector and objectSelector of a holder.
bool matches_selectors(const Json& holder, const AdmissionAttributes& admission);
/// The same of a MatchResources, with its exclusions and selectors.
ServedVersion matches_resources(Store& store, const Json& match, const AdmissionAttributes& admission);
/// An object of the request, or null, as one of another version. What is asked of a subresource has a version of its own, and keeps it.
Json seen_in(const Request& request, Json object, const Resource& from, const Resource& to);
/// AdmissionRequest without its objects.
Json admission_request(const AdmissionAttributes& admission, const std::string& uid);
/// object, oldObject, request, namespaceObject and authorizer, for expressions. The authorizer outlives them, as the request does.
client::cel::Variables admission_variables(const AdmissionAttributes& admission, Authorizer& authorizer);
/// All conditions hold. Throws client::cel::CelError if one fails and none is false.
bool meets_conditions(const Json& conditions, const client::cel::Variables& variables);

}  // namespace skidpad::fakes::kube_apiserver
