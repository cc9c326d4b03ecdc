/// @file node_restriction.hpp
/// The admission plug-in NodeRestriction: a node changes only itself and its own pods. The Node authoriser decides which requests it may
/// make at all.
#pragma once

#include "fakes/kube_apiserver/server/context.hpp"
#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

enum class Operation {
  create,
  update,
  remove
};

/// Throws ApiError 403. Does nothing if the user is not a node, or if the plug-in is disabled.
/// @param object  null on removal
/// @param old     null on creation
void restrict_node(ServerContext& context, const Request& request, Operation operation, const Json& object, const Json& old);

}  // namespace skidpad::fakes::kube_apiserver
