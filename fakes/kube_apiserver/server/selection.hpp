/// @file selection.hpp
/// Selects the objects of a list or deletecollection request, by selectors, pagination and resourceVersion.
#pragma once

#include "fakes/kube_apiserver/server/context.hpp"
#include "fakes/kube_apiserver/server/list_options.hpp"

namespace skidpad::fakes::kube_apiserver {

struct Selection {
  std::vector<ObjectPtr> objects;
  Json metadata;  ///< the list's resourceVersion and continue token
};

/// The node's name, if the options select only that Node or only its pods; otherwise "".
std::string selected_node(const Resource& resource, const ListOptions& options);

/// Throws ApiError. The request and its options outlive the task.
Task<Selection> select_objects(ServerContext& context, const Request& request, const ListOptions& options);

}  // namespace skidpad::fakes::kube_apiserver
