/// @file definition_upkeep.hpp
/// Establishes new CustomResourceDefinitions. For a terminating one, deletes its objects and then the definition. Every server does this;
/// the slower ones find nothing left to do.
#pragma once

#include "fakes/kube_apiserver/server/system_objects.hpp"

namespace skidpad::fakes::kube_apiserver {

class DefinitionUpkeep {
 public:
  DefinitionUpkeep(ServerContext& context, SystemObjects& objects) : context_(context), objects_(objects) {}
  /// Runs until stopped.
  Task<void> keep();

 private:
  Task<void> settle(ObjectPtr definition);
  Task<bool> clear(const Json& definition);

  ServerContext& context_;
  SystemObjects& objects_;
  bool awaits_objects_ = false;  ///< a terminating definition still has objects
};

}  // namespace skidpad::fakes::kube_apiserver
