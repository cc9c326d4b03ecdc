/// @file object_requests.hpp
/// Get, create, replace and patch of single objects, and of subresources that are written in the same way, such as status.
#pragma once

#include "fakes/kube_apiserver/server/object_writer.hpp"

namespace skidpad::fakes::kube_apiserver {

class ObjectRequests {
 public:
  ObjectRequests(ServerContext& context, ObjectWriter& writer) : context_(context), writer_(writer) {}
  Task<Answer> get(Request& request);
  Task<Answer> create(Request& request);
  Task<Answer> replace(Request& request);
  Task<Answer> patch(Request& request);

 private:
  Task<Answer> apply(Request& request);

  ServerContext& context_;
  ObjectWriter& writer_;
};

}  // namespace skidpad::fakes::kube_apiserver
