/// @file flow_schema_upkeep.hpp
/// Maintains the Dangling condition of FlowSchemas, which says whether their priority level is missing.
/// Promise: a FlowSchema that a client creates gets the condition within moments. The initial ones are created with it, without a second
/// write.
#pragma once

#include "fakes/kube_apiserver/server/context.hpp"

namespace skidpad::fakes::kube_apiserver {

/// Sets the condition. Returns false if it was already correct.
bool say_whether_dangling(Json& schema, bool level_exists, const std::string& now);

class FlowSchemaUpkeep {
 public:
  explicit FlowSchemaUpkeep(ServerContext& context) : context_(context) {}
  Task<void> keep();

 private:
  ServerContext& context_;
};

}  // namespace skidpad::fakes::kube_apiserver
