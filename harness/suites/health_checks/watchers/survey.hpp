/// @file survey.hpp
/// What should be checked and by whom, worked out from specs, pods and Nodes. It reads no status of a HealthCheck.
#pragma once

#include "harness/client/kubernetes/informer.hpp"
#include "harness/suites/health_checks/events.hpp"

namespace skidpad::suites::health_checks {

struct SurveyedStores {
  const client::Store &checks, &pods, &nodes, &deployments, &stateful_sets;
};

/// Each map is keyed by subject.
struct Survey {
  std::map<std::string, CheckSeen> checks;
  std::map<std::string, MemberSeen> members;
  std::map<std::string, HostSeen> hosts;
  std::map<std::string, AnnotationsSeen> annotations;  ///< only of pods with something to say
};

Survey take_survey(const SurveyedStores& stores, runtime::WallTime now);

}  // namespace skidpad::suites::health_checks
