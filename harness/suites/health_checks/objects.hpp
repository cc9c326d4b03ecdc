/// @file objects.hpp
/// Reads HealthChecks, and the pods and Nodes that they select, as the manual describes them.
/// Promise: it shares no code with the health checker, so that a mistake there is not repeated here.
#pragma once

#include "harness/client/kubernetes/object.hpp"
#include "harness/suites/health_checks/events.hpp"

namespace skidpad::suites::health_checks {

inline const client::ResourceType health_check_type{"skidpad.dev", "v1", "healthchecks", "HealthCheck", client::Scope::namespaced};
inline constexpr std::uint16_t agent_port = 9142;
/// On a pod that stands in for its node's agent.
inline constexpr char false_reports_label[] = "skidpad.dev/false-reports";

/// Sets `scale` only if the spec gives one.
CheckSeen read_spec(const Json& check);
CheckStatus read_status(const Json& check);
MemberStatus read_member_status(const Json& member);

MemberSeen member_of_node(const Json& node, runtime::WallTime now);
/// @param node  null if it has none
MemberSeen member_of_pod(const Json& pod, const Json& node, const Json& spec, runtime::WallTime now);
/// "Deployment/web"
std::string owning_workload(const Json& pod);

/// The annotations that stand for fields of a spec, without their prefix.
using CheckAnnotations = std::map<std::string, std::string>;
CheckAnnotations check_annotations(const Json& pod);
/// The name of an annotation that must be refused; "" if the harness knows of none.
std::string invalid_annotation(const CheckAnnotations& annotations);
/// The names of the annotations that the spec does not reflect.
std::vector<std::string> unheeded_annotations(const CheckAnnotations& annotations, const CheckSeen& spec);

}  // namespace skidpad::suites::health_checks
