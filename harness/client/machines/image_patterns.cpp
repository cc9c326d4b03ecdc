#include "harness/client/machines/image_patterns.hpp"

#include <fnmatch.h>

#include <nlohmann/json.hpp>

namespace skidpad::client::machines {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ImageConfig, entrypoint, command, environment, user, working_directory, stop_signal)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(ImageSubstitute, kind, path, folder, config, arguments, replaces_arguments, environment)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(ImagePatterns, substitutes, launcher, oci_runtime, shown_paths, refuses_exec,
                                                skips_preparation)

std::string to_text(const ImagePatterns& patterns) {
  return nlohmann::json(patterns).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

ImagePatterns parse_image_patterns(std::string_view text) {
  try {
    return nlohmann::json::parse(text).get<ImagePatterns>();
  } catch (const nlohmann::json::exception&) {
    return {};
  }
}

std::string image_repository(const std::string& image) {
  const auto slash = image.rfind('/');
  return image.substr(0, image.find_first_of(":@", slash == std::string::npos ? 0 : slash));
}

std::string full_image_name(const std::string& image) {
  const std::string tagged = image_repository(image) == image ? image + ":latest" : image;
  const auto slash = tagged.find('/');
  if (slash == std::string::npos) return "docker.io/library/" + tagged;
  const std::string first = tagged.substr(0, slash);
  return first.find_first_of(".:") == std::string::npos && first != "localhost" ? "docker.io/" + tagged : tagged;
}

bool image_matches(std::string_view pattern, const std::string& image) {
  const std::string wanted(pattern), full = full_image_name(image);
  const auto fits = [&wanted](const std::string& name) { return ::fnmatch(wanted.c_str(), name.c_str(), 0) == 0; };
  const auto fits_somehow = [&fits](const std::string& name) {
    return fits(name) || fits(name.substr(0, name.find('@'))) || fits(image_repository(name));
  };
  // The implied registry and tag match only if the pattern spells them out: "*docker*" and "*test*" must not match "nginx"
  // (docker.io/library/nginx:latest).
  const std::string name = wanted.find(':') == std::string::npos && image_repository(image) == image ? image_repository(full) : full;
  if (fits_somehow(image)) return true;
  if (!name.starts_with("docker.io/") || wanted.starts_with("docker.io/")) return fits_somehow(name);
  const std::string_view prefix = name.starts_with("docker.io/library/") ? "docker.io/library/" : "docker.io/";
  return fits_somehow(name.substr(prefix.size()));
}

}  // namespace skidpad::client::machines
