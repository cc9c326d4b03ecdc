/// @file selection.hpp
/// The objects that a list shows, or that are deleted together: chosen by selectors, in chunks, at a version.
#pragma once

#include "fakes/kube_apiserver/server/context.hpp"
#include "fakes/kube_apiserver/server/list_options.hpp"

namespace skidpad::fakes::kube_apiserver {

struct Selection {
  std::vector<ObjectPtr> objects;
  Json metadata;  ///< of the list: its version, and how to go on
};

/// The node whose pods or whose Node alone the options select; "" if there is none.
std::string selected_node(const Resource& resource, const ListOptions& options);

/// Throws ApiError. The request and its options outlive the task.
Task<Selection> select_objects(ServerContext& context, const Request& request, const ListOptions& options);

}  // namespace skidpad::fakes::kube_apiserver
