/// @file object_writer.hpp
/// The write path of every object: defaulting, validation for its kind, admission, and the write to the store.
/// Promise: a refused or failed write changes nothing.
#pragma once

#include "fakes/kube_apiserver/server/admission.hpp"
#include "fakes/kube_apiserver/server/service_addresses.hpp"

namespace skidpad::fakes::kube_apiserver {

/// A client's change to an object. Its functions run again if the object has changed in the meantime.
struct Edit {
  /// The object as the client wants it, before any check. Throws if there is none.
  std::function<Json(const ObjectPtr& present)> wanted;
  std::function<Change(const ObjectPtr& present, Json wanted)> checked;  ///< the write that results from `wanted`
  std::function<Json(const Json& stored)> shown;                         ///< how admission sees an object
};

class ObjectWriter {
 public:
  explicit ObjectWriter(ServerContext& context) : context_(context), admission_(context), webhooks_(context), services_(context) {}
  /// Throws ApiError 409 if an object of this name exists.
  Task<ObjectPtr> create(Request& request, Json object);
  /// Updates an object of the request's resource with the result of a PUT, a patch or an applied configuration.
  Task<ObjectPtr> change(Request& request, std::function<Json(const ObjectPtr& present)> wanted);
  Task<ObjectPtr> write(Request& request, Edit edit);

 private:
  Task<ObjectPtr> write_directly(Request& request, Mutation mutation);
  Task<ObjectPtr> write_with_others(Request& request, Edit edit);
  void identify(Request& request, Json& object);
  Json prepared(Request& request, const ObjectPtr& present, Json object);
  Change changed(Request& request, const ObjectPtr& present, Json object);
  Task<client::EtcdLeaseId> event_lease();

  ServerContext& context_;
  Admission admission_;
  Webhooks webhooks_;
  ServiceAddresses services_;
  struct {
    client::EtcdLeaseId id = client::no_etcd_lease;
    runtime::Instant until;
    std::size_t uses = 0;
  } event_lease_;
};

}  // namespace skidpad::fakes::kube_apiserver
