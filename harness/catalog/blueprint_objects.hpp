/// @file blueprint_objects.hpp
/// The API objects that a Blueprint puts into a cluster. Pure.
#pragma once

#include "harness/catalog/blueprint.hpp"

namespace skidpad::catalog {

inline constexpr char services_namespace[] = "kube-system";
/// Set on every object of a service. The value is object_name().
inline constexpr char service_label[] = "skidpad.dev/template-service";
/// Set on a service's pods. The value changes whenever they must be replaced.
inline constexpr char service_digest_annotation[] = "skidpad.dev/service-digest";
/// Put before the image of a service that is a stand-in.
inline constexpr char stand_in_prefix[] = "stand-in.invalid/";

/// The name of a service's HealthCheck, ScalePolicy and workload: its own name as a DNS label, prefixed with "template-" unless it is a
/// component.
std::string object_name(const PlannedService& service);

/// The service's Deployment or DaemonSet, HealthCheck and ScalePolicy, if it has them.
std::vector<Json> objects_of(const PlannedService& service);
/// The objects of all services, in the order of creation.
std::vector<Json> objects_of(const Blueprint& blueprint);

/// The labels of the service's pods. Do not call this for a kubelet.
Json pod_labels_of(const PlannedService& service);
/// The label that Nodes of a plane have; Nodes of not_compute lack it. Do not call this with Plane::any.
std::string role_label_of(Plane plane);

}  // namespace skidpad::catalog
