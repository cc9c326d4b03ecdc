/// @file definition_upkeep.hpp
/// Establishes new custom resource definitions, and empties and removes those that go. Every server does so; who comes second finds nothing
/// to do.
#pragma once

#include "fakes/kube_apiserver/server/system_objects.hpp"

namespace skidpad::fakes::kube_apiserver {

class DefinitionUpkeep {
 public:
  DefinitionUpkeep(ServerContext& context, SystemObjects& objects) : context_(context), objects_(objects) {}
  /// Does not end by itself.
  Task<void> keep();

 private:
  Task<void> settle(ObjectPtr definition);
  Task<bool> clear(const Json& definition);

  ServerContext& context_;
  SystemObjects& objects_;
  bool awaits_objects_ = false;  ///< of a definition that goes
};

}  // namespace skidpad::fakes::kube_apiserver
