/// @file described_call.hpp
/// A request to an API server, as the rules of an interceptor see it.
#pragma once

#include "fakes/kube_apiserver/server/request_info.hpp"
#include "harness/calls/call.hpp"

namespace skidpad::fakes::kube_apiserver {

/// The Call points to the request, which must outlive it.
inline calls::Call described_call(const runtime::HttpRequest& request) {
  RequestInfo info = parse_request_info(request.method, std::string(request.path()), runtime::parse_query(request.query()));
  const bool is_routine = info.resource == "leases" || info.resource == "events";
  return {.address = request.remote.address,
          .verb = std::move(info.verb),
          .group = std::move(info.group),
          .resource = std::move(info.resource),
          .subresource = std::move(info.subresource),
          .namespace_name = std::move(info.object_namespace),
          .name = std::move(info.name),
          .is_routine = is_routine,
          .request = &request};
}

}  // namespace skidpad::fakes::kube_apiserver
