/// @file blueprint_objects.hpp
/// The API objects that a Blueprint puts into a cluster. Pure.
#pragma once

#include "harness/catalog/blueprint.hpp"

namespace skidpad::catalog {

inline constexpr char services_namespace[] = "kube-system";
/// On every object of a service, with object_name() for a value.
inline constexpr char service_label[] = "skidpad.dev/template-service";
/// On its pods. It changes whenever they must be replaced.
inline constexpr char service_digest_annotation[] = "skidpad.dev/service-digest";
/// Put before the image of a service that is a stand-in.
inline constexpr char stand_in_prefix[] = "stand-in.invalid/";

/// Of its HealthCheck, ScalePolicy and workload: the service's name as a DNS label, after "template-" unless it is a component.
std::string object_name(const PlannedService& service);

/// Its Deployment or DaemonSet, HealthCheck and ScalePolicy, as far as it has them.
std::vector<Json> objects_of(const PlannedService& service);
/// Those of all services, in the order of creation.
std::vector<Json> objects_of(const Blueprint& blueprint);

/// The labels of its pods. Not for a kubelet.
Json pod_labels_of(const PlannedService& service);
/// The label that Nodes of a plane have; those of not_compute lack it. Not for Plane::any.
std::string role_label_of(Plane plane);

}  // namespace skidpad::catalog
