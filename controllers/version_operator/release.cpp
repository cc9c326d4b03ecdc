#include "controllers/version_operator/release.hpp"

#include "controllers/version_operator/release_extras.hpp"

namespace skidpad::controllers::version_operator {

using runtime::Error;
using runtime::ErrorCode;
using runtime::text_at;

std::string Release::image_of(const std::string& component) const {
  const auto found = images.find(component);
  return found == images.end() ? "" : found->second;
}

Result<Release> release_of(const Json& config_map) {
  const std::string name = "ConfigMap " + client::key_of(config_map) + ": ";
  auto parsed = runtime::parse_json(text_at(config_map, {"data", "release.json"}));
  if (!parsed) return Error(ErrorCode::invalid, name + "release.json: " + parsed.error().message);
  const Json& json = parsed.value();
  const auto version = Version::parse(text_at(json, {"version"}));
  if (!version) return Error(ErrorCode::invalid, name + "release.json has no version such as \"v1.33.12\"");
  Release release;
  release.version = *version;
  release.channel = text_at(json, {"channel"});
  if (const Json& images = runtime::find(json, {"images"}); images.is_object()) {
    for (const auto& [component, image] : images.items()) {
      if (image.is_string()) release.images[component] = image.get<std::string>();
    }
  }
  release.storage_version = runtime::integer_at(json, {"storage_version"}, 1);
  release.etcd = EtcdVersion::parse(text_at(json, {"etcd"}));
  for (const Json& stop : runtime::list_at(json, {"etcd_stops"})) {
    if (const auto version = EtcdVersion::parse(stop.is_string() ? stop.get_ref<const std::string&>() : "")) {
      release.etcd_stops.push_back(*version);
    }
  }
  release.emulates = runtime::bool_at(json, {"emulates"});
  for (const Json& removed : runtime::list_at(json, {"removed_apis"})) {
    RemovedApi api;
    api.group = text_at(removed, {"group"});
    api.version = text_at(removed, {"version"});
    api.resource = text_at(removed, {"resource"});
    if (!api.version.empty() && !api.resource.empty()) release.removed_apis.push_back(std::move(api));
  }
  release.problem = extras_problem(json);
  if (release.problem.empty()) {
    release.objects = runtime::find(json, {"objects"});
    release.migration = runtime::find(json, {"migration"});
  }
  release.appeared = client::created_at(config_map).value_or(WallTime());
  return release;
}

}  // namespace skidpad::controllers::version_operator
