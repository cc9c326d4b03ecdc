/// @file preflight.hpp
/// Whether a cluster may be taken to a version, checked before anything is changed (behaviour U2). Pure.
/// Promise: a refusal names the obstacle, and causes no write except the status and one Event.
#pragma once

#include "controllers/version_operator/observation.hpp"

namespace skidpad::controllers::version_operator {

struct Refusal {
  Refusal(std::string reason, std::string message) : reason(std::move(reason)), message(std::move(message)) {}
  std::string reason;   ///< of a condition: "UnknownRelease"
  std::string message;
};

/// Why this version is not a valid target from the current one, however healthy the cluster is; none if it is valid.
std::optional<Refusal> refuse_target(const Observation& seen, const Version& target);
/// What keeps the cluster from beginning any upgrade now. `force` skips the checks that are only precautions.
std::optional<Refusal> refuse_any(const Observation& seen);

}  // namespace skidpad::controllers::version_operator
