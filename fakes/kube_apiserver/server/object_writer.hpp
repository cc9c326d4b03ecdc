/// @file object_writer.hpp
/// The way of every object into the store: what the server fills in, the checks of its kind, admission, and the write itself.
/// Promise: a refused or failed write changes nothing.
#pragma once

#include "fakes/kube_apiserver/server/admission.hpp"
#include "fakes/kube_apiserver/server/service_addresses.hpp"

namespace skidpad::fakes::kube_apiserver {

/// A change that a client wants to make of an object. Its parts run again if the object has changed meanwhile.
struct Edit {
  /// What the client makes of it, before any check. Throws if there is none.
  std::function<Json(const ObjectPtr& present)> wanted;
  std::function<Change(const ObjectPtr& present, Json wanted)> checked;  ///< what is written of that
  std::function<Json(const Json& stored)> shown;                         ///< how admission sees an object
};

class ObjectWriter {
 public:
  explicit ObjectWriter(ServerContext& context) : context_(context), admission_(context), webhooks_(context), services_(context) {}
  /// Throws ApiError 409 if there is one of this name.
  Task<ObjectPtr> create(Request& request, Json object);
  /// An object of the request's resource becomes what a PUT, a patch or an applied configuration makes of it.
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
