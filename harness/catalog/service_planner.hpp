/// @file service_planner.hpp
/// Decides what a cluster takes from one service of a template. Pure.
#pragma once

#include "harness/catalog/component_command.hpp"

namespace skidpad::catalog {

/// A service on its way into a Blueprint.
struct ServiceDraft {
  Service written;
  ServiceFields fields;
  ComponentCommand command;
  PlannedService planned;
  std::string template_release = {};  ///< the release that the template claims, whatever its images are; may be empty
};

/// Plans everything except the service's plane. The Blueprint must already have its release, and receives the service's flaws.
void plan_service(ServiceDraft& draft, const BlueprintOptions& options, Blueprint& blueprint);

/// Reads the planes from the affinities of etcd, the API server and the kubelets, and puts each service into one.
void plan_planes(std::vector<ServiceDraft>& drafts, Blueprint& blueprint);

/// Null if there is none.
ServiceDraft* find_draft(std::vector<ServiceDraft>& drafts, std::string_view component);

}  // namespace skidpad::catalog
