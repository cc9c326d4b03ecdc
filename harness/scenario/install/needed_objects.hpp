/// @file needed_objects.hpp
/// The objects that another one names and cannot work without. Pure.
#pragma once

#include <string>
#include <vector>

#include "harness/runtime/json.hpp"

namespace skidpad::scenario {

struct NeededObject {
  Json object;         ///< its apiVersion, kind, namespace and name
  std::string part{};  ///< "key NAME" of a Secret or ConfigMap, "port NAME" or "port NUMBER" of a Service, or ""
  std::string key() const { return part.substr(part.find(' ') + 1); }
  /// @param live  the needed object, as the API has it
  bool is_met_by(const Json& live) const;
};

/// For the pods of a template, the backends of an Ingress, and the target of a HorizontalPodAutoscaler. Optional references do not count.
std::vector<NeededObject> objects_needed_by(const Json& object);

/// The ports that a workload's probes and hooks name, although their own container does not declare them.
/// @return  for example "port http in the readinessProbe of container web"
std::vector<std::string> undeclared_ports_in(const Json& object);

}  // namespace skidpad::scenario
