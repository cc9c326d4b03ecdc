/// @file objects.hpp
/// The API objects through which faults reach the catalog controller and the watcher.
#pragma once

#include "harness/client/kubernetes/resource_type.hpp"

namespace skidpad::suites::catalog {

inline const client::ResourceType catalogs{"skidpad.dev", "v1", "catalogs", "Catalog", client::Scope::cluster};
inline const client::ResourceType cluster_templates{"skidpad.dev", "v1", "clustertemplates", "ClusterTemplate", client::Scope::cluster};
inline constexpr char cluster_template_name[] = "cluster";

/// The controller writes the spec too. So each request also leaves its TemplateRequest in an annotation: this prefix, and the fault's ID.
inline constexpr std::string_view request_annotation = "request.skidpad.dev/";

/// The ConfigMap from which the harness serves the catalog: a TemplatePublished for each version. The controller does not read it.
inline constexpr char source_namespace[] = "default", source_name[] = "catalog-source";

}  // namespace skidpad::suites::catalog
