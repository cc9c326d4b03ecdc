/// @file template_gate.hpp
/// What changes in an upgrade when the cluster runs a template (behaviours U12, H15).
/// Promise: an instance gets the flags of a release together with its image, so no program runs with another release's flags. Nothing that
/// serves is replaced until all new instances are healthy by their HealthChecks, and have been so for the template's interval.
#pragma once

#include "controllers/common/batch_gate.hpp"
#include "controllers/version_operator/exchange.hpp"
#include "controllers/version_operator/plan.hpp"

namespace skidpad::controllers::version_operator {

class TemplateGate {
 public:
  /// @param scales  of the first version
  TemplateGate(client::KubernetesClient& client, std::map<std::string, std::int64_t> scales)
      : client_(client), scales_(std::move(scales)) {}

  /// Sets Observation::closed_gate, and allows for the template's scales and times. Makes no request in a cluster without a template.
  Task<Result<void>> look(Json cluster_version, Nodes nodes, Observation& seen);
  /// None if the template says nothing about that release.
  std::optional<std::vector<std::string>> flags_for(const Step& step) const;

 private:
  const ComponentGate* find_gate(const Version& release, const std::string& component, const std::string& node) const;
  std::string why_closed(const Observation& seen, std::map<std::string, Json> checks);

  client::KubernetesClient& client_;
  std::map<std::string, std::int64_t> scales_;
  TemplateOrder order_;
  std::map<std::string, client::ObjectPointer> nodes_;
  std::map<std::string, runtime::Instant> healthy_since_;  ///< by UID; a new leader waits the whole interval again
};

}  // namespace skidpad::controllers::version_operator
