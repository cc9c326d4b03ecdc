/// @file scale_policy.hpp
/// The ScalePolicy object: what a user may write there, and what its status remembers for the next leader.
#pragma once

#include "controllers/common/scale_rule.hpp"
#include "harness/client/kubernetes/object.hpp"

namespace skidpad::controllers::scaling {

inline const client::ResourceType scale_policies{"skidpad.dev", "v1", "scalepolicies", "ScalePolicy", client::Scope::namespaced};

/// The last step up, until all its pods have a node.
struct Attempt {
  std::int64_t from = 0;  ///< once locked, the size for which there are hosts
  std::int64_t to = 0;
  std::string placement;  ///< a digest of what decided where pods could go when it began
  bool locked = false;
  friend bool operator==(const Attempt&, const Attempt&) = default;
};

ScaleRule rule_of(const Json& policy);
const client::ResourceType& target_type_of(const Json& policy);
/// "Deployment/web"
std::string target_title_of(const Json& policy);
std::optional<Attempt> attempt_of(const Json& policy);
Json to_json(const Attempt& attempt);

Json scale_policy_definition();

}  // namespace skidpad::controllers::scaling
