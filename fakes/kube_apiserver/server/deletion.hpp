/// @file deletion.hpp
/// Deletion of objects: finalizers, grace periods of pods, and instructions for the garbage collector.
#pragma once

#include "fakes/kube_apiserver/server/admission.hpp"
#include "fakes/kube_apiserver/server/service_addresses.hpp"

namespace skidpad::fakes::kube_apiserver {

struct DeleteOptions {
  std::optional<std::int64_t> grace_seconds;
  std::string propagation;
  std::string uid;
  std::string resource_version;
  bool dry_run = false;
};
/// From the JSON form. Throws ApiError 422.
DeleteOptions delete_options_of(const Json& body);
/// Throws ApiError 409 if the object's UID or resourceVersion differs from the client's preconditions.
void check_preconditions(const ObjectPtr& present, const Resource& resource, const DeleteOptions& options);

class Deletion {
 public:
  explicit Deletion(ServerContext& context) : context_(context), admission_(context), services_(context) {}
  Task<Answer> remove(Request& request);
  Task<Answer> remove_collection(Request& request);
  /// Deletes one object, or marks it for deletion if it cannot be removed yet. Returns the response body; `removed` says whether the object
  /// is gone.
  Task<Json> remove_object(Request& request, const std::string& key, const DeleteOptions& options, bool& removed);

 private:
  Task<void> remove_endpoints(std::string service_key);

  ServerContext& context_;
  Admission admission_;
  ServiceAddresses services_;
};

}  // namespace skidpad::fakes::kube_apiserver
