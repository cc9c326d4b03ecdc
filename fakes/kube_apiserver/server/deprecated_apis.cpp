#include "fakes/kube_apiserver/server/deprecated_apis.hpp"

#include "fakes/kube_apiserver/crd/custom_definition.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

struct DeprecatedApi {
  const char* group;
  const char* version;
  const char* plural;
  int since_minor;
  const char* removed_release;
  const char* warning;
};

/// Only APIs that this server serves.
constexpr DeprecatedApi deprecated_apis[] = {
    {"", "v1", "componentstatuses", 19, "", ""},  // its own handler adds the warning
    {"", "v1", "endpoints", 33, "", "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice"},
};

}  // namespace

std::optional<Deprecation> deprecation_of(const Resource& resource, const runtime::Version& release) {
  if (resource.custom && !resource.custom->deprecation.empty()) return Deprecation{resource.custom->deprecation, ""};
  for (const DeprecatedApi& api : deprecated_apis) {
    const bool is_meant = resource.group == api.group && resource.version == api.version && resource.plural == api.plural;
    if (is_meant && release.minor >= api.since_minor) return Deprecation{api.warning, api.removed_release};
  }
  return std::nullopt;
}

}  // namespace skidpad::fakes::kube_apiserver
