#include "harness/driver/offline_api.hpp"

#include "fakes/kube_apiserver/crd/cel_rules.hpp"
#include "fakes/kube_apiserver/crd/custom_resources.hpp"
#include "fakes/kube_apiserver/crd/structural_schema.hpp"

namespace skidpad::driver {

std::vector<client::ResourceType> built_in_types() {
  std::vector<client::ResourceType> types;
  for (const auto& it : fakes::kube_apiserver::built_in_resources()) {
    types.push_back({it.group, it.version, it.plural, it.kind, it.namespaced ? client::Scope::namespaced : client::Scope::cluster});
  }
  return types;
}

runtime::Result<Json> admit_custom_resource(Json object, const Json& old, const Json& schema) {
  namespace server = fakes::kube_apiserver;
  if (!schema.is_object()) return object;
  server::FieldComplaints complaints;
  try {
    server::FieldErrors errors;
    object.erase("status");
    server::shape_by_schema(object, schema, true, &complaints);
    server::validate_value(object, schema, "", errors);
    if (errors.empty()) server::check_rules(object, old, schema, "", errors);
    for (const server::FieldError& error : errors) complaints.push_back(error.field + ": " + error.message);
  } catch (const std::exception& error) {  // no server has checked this schema
    complaints.emplace_back(error.what());
  }
  if (!complaints.empty()) return runtime::Error(runtime::ErrorCode::invalid, complaints.front());
  return object;
}

}  // namespace skidpad::driver
