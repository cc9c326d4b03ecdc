#include "harness/scenario/asked_guarantees.hpp"

#include <algorithm>

#include "harness/check/guarantee_type.hpp"
#include "harness/scenario/own/users_pods.hpp"

namespace skidpad::scenario {
namespace {

bool is_met(const Scenario& it, check::Requirement requirement) {
  const auto& traffic = it.workload.traffic;
  const auto& deployments = it.workload.deployments;
  switch (requirement) {
    case check::Requirement::nothing: return true;
    case check::Requirement::recorded_writes:
      return std::any_of(traffic.begin(), traffic.end(), [](const Traffic& one) { return one.kind != TrafficKind::http; });
    case check::Requirement::self_hosting: return it.topology.hosting == Hosting::self_hosted;
    case check::Requirement::etcd_in_pods: return it.topology.etcd_in_pods;
    case check::Requirement::certificates_that_end: return it.topology.certificate_lifetime.has_value();
    case check::Requirement::disruption_budget:
      return brings_applications(it) ||
             std::any_of(deployments.begin(), deployments.end(), [](const auto& one) { return one.available_min.has_value(); });
  }
  return true;
}

/// Says what is missing, and what is expected instead.
std::string_view lack_of(check::Requirement requirement) {
  switch (requirement) {
    case check::Requirement::nothing: break;
    case check::Requirement::recorded_writes: return "no client writes anything; expected workload.traffic of kind api, kv or etcd";
    case check::Requirement::self_hosting: return "the control plane is not self-hosted; expected topology.hosting to be self_hosted";
    case check::Requirement::etcd_in_pods: return "etcd does not move into pods; expected topology.etcd_in_pods";
    case check::Requirement::certificates_that_end:
      return "no certificate is renewed within a year; expected topology.certificate_lifetime";
    case check::Requirement::disruption_budget:
      return "no deployment has a disruption budget; expected available_min in workload.deployments";
  }
  return "";
}

}  // namespace

std::vector<std::string> drop_unjudgeable(Scenario& scenario) {
  std::vector<std::string> dropped;
  for (const check::GuaranteeType* type : check::guarantee_types()) {
    const bool judges_own_healer =
        !scenario.controllers.own.empty() && (type->name == "fuse_respected" || type->name == "one_remediation_at_a_time");
    const bool lacks_healer =
        !judges_own_healer && type->has(check::Trait::about_node_repair) && !scenario.controllers.have(cluster::Duty::replaces_nodes);
    if (is_met(scenario, type->needs) && !lacks_healer) continue;
    if (std::erase(scenario.expect.guarantees, std::string(type->name)) > 0) dropped.emplace_back(type->name);
  }
  return dropped;
}

std::optional<Problem> find_unjudgeable(const Scenario& scenario) {
  const auto& asked = scenario.expect.guarantees;
  for (const check::GuaranteeType* type : check::guarantee_types()) {
    if (is_met(scenario, type->needs) || std::find(asked.begin(), asked.end(), type->name) == asked.end()) continue;
    return Problem{"expect.guarantees", std::string(lack_of(type->needs)) + " for " + std::string(type->name)};
  }
  return std::nullopt;
}

}  // namespace skidpad::scenario
