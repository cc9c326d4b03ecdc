/// @file list_options.hpp
/// The options of a list, watch or deletecollection request.
#pragma once

#include "fakes/kube_apiserver/api/selector.hpp"
#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

struct ListOptions {
  LabelSelector labels;
  FieldSelector fields;
  std::int64_t limit = 0;
  std::string continue_token;
  std::string version;
  std::string match;
  std::int64_t timeout_seconds = 0;
  bool bookmarks = false;
  std::optional<bool> send_initial_events;

  bool everything() const { return labels.everything() && fields.everything(); }
};

/// Throws ApiError.
ListOptions read_list_options(const Request& request, bool watch);
bool selected(const ListOptions& options, const Json& object, const Resource& resource);

}  // namespace skidpad::fakes::kube_apiserver
