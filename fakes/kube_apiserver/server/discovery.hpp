/// @file discovery.hpp
/// Discovery: /api, /apis, one group, one version, and all at once (aggregated).
#pragma once

#include "fakes/kube_apiserver/server/aggregation.hpp"

namespace skidpad::fakes::kube_apiserver {

class Discovery {
 public:
  Discovery(ServerContext& context, const Aggregation& aggregation) : context_(context), aggregation_(aggregation) {}
  /// None if the path is not a discovery path.
  std::optional<Answer> answer(Request& request) const;

 private:
  ServerContext& context_;
  const Aggregation& aggregation_;
};

}  // namespace skidpad::fakes::kube_apiserver
