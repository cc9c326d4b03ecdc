/// @file system_objects.hpp
/// The objects that every cluster starts with: namespaces, priority classes, roles, flow control, APIServices, the kubernetes Service.
#pragma once

#include "fakes/kube_apiserver/server/object_writer.hpp"

namespace skidpad::fakes::kube_apiserver {

class SystemObjects {
 public:
  SystemObjects(ServerContext& context, ObjectWriter& writer) : context_(context), writer_(writer) {}
  /// Creates an object through the same path as a client would, unless it is there. True if this call has made it.
  Task<bool> ensure(Json object);
  Task<void> make_all();
  /// Recreates deleted objects, and reverts changes to the flow control rules: some within seconds, others within a minute. Runs until
  /// stopped.
  Task<void> keep();

 private:
  Task<void> ensure_beside_others(Json object);
  Task<void> wait_for_another();
  Task<void> restore(Json object);

  ServerContext& context_;
  ObjectWriter& writer_;
};

}  // namespace skidpad::fakes::kube_apiserver
