/// @file skew.hpp
/// Kubernetes' version skew policy: what may run beside what.
/// Source: kubernetes.io/releases/version-skew-policy, as of v1.34. A component that emulates a version counts as that version (KEP 4330).
#pragma once

#include "controllers/version_operator/observation.hpp"

namespace skidpad::controllers::version_operator {

/// What breaks the policy now, in words; "" if nothing does. Instances without a version are left out.
std::string skew_trouble(const std::vector<Component>& components);
/// The same for every state on the way to `goal`, in the order of plan.hpp.
std::string skew_trouble_on_the_way(std::vector<Component> components, const Version& goal);

}  // namespace skidpad::controllers::version_operator
