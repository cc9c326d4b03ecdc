/// @file granted_writes.hpp
/// Which writes the roles in some manifests allow their pods. This shows which operators create their own certificates or definitions.
#pragma once

#include <map>

#include "harness/runtime/json.hpp"

namespace skidpad::scenario {

class GrantedWrites {
 public:
  /// Any object, with its namespace; only roles and bindings are kept.
  void add(const Json& object);
  bool allows(const Json& workload, const std::string& group, const std::string& resource) const;
  /// Whether any role is bound to the workload's ServiceAccount.
  bool has_role(const Json& workload) const;

 private:
  std::map<std::string, Json> rules_;             ///< by key of the role
  std::multimap<std::string, std::string> roles_;  ///< the keys of roles, by key of the ServiceAccount
};

}  // namespace skidpad::scenario
