#include "fakes/kube_apiserver/server/owned_versions.hpp"

#include "fakes/kube_apiserver/api/conversion.hpp"
#include "fakes/kube_apiserver/crd/conversions.hpp"
#include "fakes/kube_apiserver/crd/schema_type.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

/// The resource in another version; none if it has no such version.
std::optional<Resource> resource_in(const Resource& resource, const std::string& api_version) {
  const std::size_t slash = api_version.find('/');
  const std::string group = slash == std::string::npos ? "" : api_version.substr(0, slash);
  const std::string version = slash == std::string::npos ? api_version : api_version.substr(slash + 1);
  if (group != resource.group) return std::nullopt;
  if (!resource.custom) {
    const Resource* const found = find_built_in(group, version, resource.plural);
    return found != nullptr ? std::optional<Resource>(*found) : std::nullopt;
  }
  const auto schema = resource.custom->schemas->find(version);
  if (schema == resource.custom->schemas->end()) return std::nullopt;
  auto definition = std::make_shared<CustomDefinition>(*resource.custom);
  definition->schema = schema->second;
  Resource other = resource;
  other.version = version;
  other.custom = std::move(definition);
  return other;
}

Json converted(Json object, const Resource& from, const Resource& to) {
  if (from.custom) {
    change_version(object, to.api_version(), *from.custom);
    return object;
  }
  to_storage(object, from);
  from_storage(object, to);
  return object;
}

}  // namespace

const FieldDifference* OwnedVersions::difference(const std::string& api_version) {
  const auto [place, is_new] = differences_.try_emplace(api_version);
  if (is_new) {
    if (const std::optional<Resource> other = resource_in(resource_, api_version)) {
      const std::shared_ptr<const Type> type = type_for(*other);
      const Json old = converted(old_, resource_, *other);
      const Json now = converted(now_, resource_, *other);
      if (resource_.custom) {
        for (const Json* each : {&old, &now}) (void)field_set_of(*each, *type, "");
      }
      place->second = compare_fields(old, now, *type);
    }
  }
  return place->second ? &*place->second : nullptr;
}

void check_fits_version(const Json& object, const Resource& resource, const std::string& api_version, const std::string& prefix) {
  const std::optional<Resource> other = resource.custom ? resource_in(resource, api_version) : std::nullopt;
  if (other) (void)field_set_of(converted(object, resource, *other), *type_for(*other), prefix);
}

}  // namespace skidpad::fakes::kube_apiserver
