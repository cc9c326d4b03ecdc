#include "controllers/catalog/new_release.hpp"

#include <tuple>

#include "harness/runtime/version.hpp"

namespace skidpad::controllers::catalog {

Json new_release(const Releases& known, const std::string& version) {
  const auto wanted = runtime::parse_version(version);
  if (!wanted || known.contains(version)) return nullptr;
  const auto is_of_same_minor = [&wanted](const runtime::Version& other) {
    return other.major == wanted.value().major && other.minor == wanted.value().minor;
  };
  const Json* closest = nullptr;
  std::optional<runtime::Version> version_of_closest;
  for (const auto& [text, release] : known) {
    const auto other = runtime::parse_version(text);
    if (!other || (!is_of_same_minor(other.value()) && runtime::compare(other.value(), wanted.value()) > 0)) continue;
    if (version_of_closest && runtime::compare(other.value(), *version_of_closest) < 0) continue;
    closest = &release;
    version_of_closest = other.value();
  }
  if (closest == nullptr) return nullptr;
  Json release = *closest;
  release["version"] = version;
  if (!is_of_same_minor(*version_of_closest)) release["removed_apis"] = Json::array();
  for (Json& image : release["images"]) {
    if (image.is_string()) image = image.get<std::string>().substr(0, image.get<std::string>().rfind(':') + 1) + version;
  }
  return release;
}

}  // namespace skidpad::controllers::catalog
