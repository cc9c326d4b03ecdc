/// @file paths.hpp
/// Non-resource paths: health, version, metrics, OpenAPI, discovery.
#pragma once

#include "fakes/kube_apiserver/server/discovery.hpp"

namespace skidpad::fakes::kube_apiserver {

class Paths {
 public:
  Paths(ServerContext& context, const Discovery& discovery) : context_(context), discovery_(discovery) {}
  Task<Answer> answer(Request& request);

 private:
  Answer health(const Request& request) const;

  ServerContext& context_;
  const Discovery& discovery_;
};

}  // namespace skidpad::fakes::kube_apiserver
