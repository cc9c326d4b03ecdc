/// @file automatic.hpp
/// Which release a cluster upgrades to automatically (behaviour U14). Pure.
/// Promise: only with spec.automatic, within the window, after the delay, in the channel; never one that failed here before.
#pragma once

#include "controllers/version_operator/observation.hpp"

namespace skidpad::controllers::version_operator {

/// The newest release that is allowed now; none if there is none, or if it is desired already.
std::optional<Version> find_automatic_target(const Observation& seen);

}  // namespace skidpad::controllers::version_operator
