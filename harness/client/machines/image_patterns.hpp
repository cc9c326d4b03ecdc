/// @file image_patterns.hpp
/// What runs in place of users' images. A run passes this to the kubelets of its machines.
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
  std::string path;  ///< path of the program, or of the archive's unpacked files
  std::string folder;  ///< folder of programs that the container runs by name; `path` is then the entrypoint, or ""
  ImageConfig config;
  std::vector<std::string> arguments;  ///< appended to the container's arguments
  bool replaces_arguments = false;
  std::map<std::string, std::string> environment;  ///< overrides the container's variables
};

struct ImagePatterns {
  std::map<std::string, ImageSubstitute> substitutes;  ///< by pattern
  std::string launcher;                                ///< the program that has the verb container-init
  std::string oci_runtime;                             ///< crun or runc
  std::vector<std::string> shown_paths;                ///< host paths that programs can see despite their private /tmp and /var/lib
  bool refuses_exec = false;                           ///< exec in a stand-in fails; by default it succeeds
  bool skips_preparation = false;                      ///< in a pod of stand-ins, programs do not run as init containers
};

std::string to_text(const ImagePatterns& patterns);
/// Returns no patterns unless the text comes from to_text().
ImagePatterns parse_image_patterns(std::string_view text);

/// "docker.io/library/nginx:1" for "nginx:1", as container runtimes spell it out in messages.
std::string full_image_name(const std::string& image);
/// Without tag and digest.
std::string image_repository(const std::string& image);

/// `*` matches any text. A pattern may omit the digest, the tag and Docker Hub's prefix, or spell out parts that the image name omits.
bool image_matches(std::string_view pattern, const std::string& image);

/// The matching entry with the most characters other than `*`; on a tie, the last in alphabetical order. Null if none matches.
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
