/// @file image_patterns.hpp
/// What runs in the place of users' images, as a run tells the kubelets of its machines.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <vector>

namespace skidpad::client::machines {

/// Beside the table of skidpad's own images.
inline constexpr char image_patterns_file[] = "patterns.json";

enum class ImageKind {
  bundled,
  stand_in,
  program,
  archive
};

/// What an image says about how it is run.
struct ImageConfig {
  std::vector<std::string> entrypoint, command;
  std::map<std::string, std::string> environment;
  std::string user;  ///< "", "65532", "nobody:nogroup"
  std::string working_directory;
  std::string stop_signal;
};

struct ImageSubstitute {
  ImageKind kind = ImageKind::stand_in;
  std::string path;  ///< of the program, or of the archive's unpacked files
  std::string folder;  ///< of programs, which run as the container names them; then `path` is the entrypoint, or ""
  ImageConfig config;
  std::vector<std::string> arguments;  ///< after the container's
  bool replaces_arguments = false;
  std::map<std::string, std::string> environment;  ///< over the container's
};

struct ImagePatterns {
  std::map<std::string, ImageSubstitute> substitutes;  ///< by pattern
  std::string launcher;                                ///< the program that has the verb container-init
  std::string oci_runtime;                             ///< crun or runc
  std::vector<std::string> shown_paths;                ///< of the host, which programs see although /tmp and /var/lib are their own
  bool refuses_exec = false;                           ///< in stand-ins, where it otherwise succeeds
  bool skips_preparation = false;                      ///< no program runs as an init container of a pod of stand-ins
};

std::string to_text(const ImagePatterns& patterns);
/// None from any other text.
ImagePatterns parse_image_patterns(std::string_view text);

/// "docker.io/library/nginx:1" for "nginx:1", as container runtimes spell it out in messages.
std::string full_image_name(const std::string& image);
/// Without tag and digest.
std::string image_repository(const std::string& image);

/// `*` stands for any text. A pattern may leave out the digest, the tag and Docker Hub's prefix, or name what the image leaves out.
bool image_matches(std::string_view pattern, const std::string& image);

/// The entry whose pattern matches with the most characters other than `*`, and of equals the last in the alphabet; null if none matches.
template <class Value>
const std::pair<const std::string, Value>* best_image_match(const std::map<std::string, Value>& by_pattern, const std::string& image) {
  const auto weight = [](const std::string& pattern) { return std::ssize(pattern) - std::ranges::count(pattern, '*'); };
  const std::pair<const std::string, Value>* best = nullptr;
  for (const auto& entry : by_pattern) {
    if ((best == nullptr || weight(entry.first) >= weight(best->first)) && image_matches(entry.first, image)) best = &entry;
  }
  return best;
}

}  // namespace skidpad::client::machines
