/// @file subresources.hpp
/// status, scale, binding, eviction, token and the like.
#pragma once

#include "fakes/kube_apiserver/server/deletion.hpp"
#include "fakes/kube_apiserver/server/object_requests.hpp"

namespace skidpad::fakes::kube_apiserver {

class Subresources {
 public:
  Subresources(ServerContext& context, ObjectWriter& writer, ObjectRequests& objects)
      : context_(context), writer_(writer), objects_(objects), deletion_(context) {}
  Task<Answer> answer(Request& request);
  /// Puts a pod on a node. Bindings can also be created as if they were objects.
  Task<Answer> bind(Request& request);

 private:
  Task<Answer> evict(Request& request);
  Task<Answer> scale(Request& request);
  Task<Answer> create_token(Request& request);

  ServerContext& context_;
  ObjectWriter& writer_;
  ObjectRequests& objects_;
  Deletion deletion_;
};

}  // namespace skidpad::fakes::kube_apiserver
