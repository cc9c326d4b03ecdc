/// @file image_store.hpp
/// What this node has instead of a container registry: DIR/images.json maps an image's name to an executable.
///
///     {"registry.k8s.io/kube-apiserver:v1.32.13": {"executable": "/opt/fakes/kube-apiserver",
///                                                  "arguments": ["--prepended"], "environment": {"NAME": "value"}}}
///
/// The tag "*" stands for all that have no entry of their own; see any_tag.hpp. With "sha256", the executable must have that checksum; otherwise the image cannot be pulled, as one whose registry delivers something else.
/// A container's command replaces the entry point as in Kubernetes, with one rule on top: a command that names the image's own
/// program (base name of the executable, or the last part of the image's repository) runs the image's executable.
/// The file is read again whenever it has changed, so images can be added to a running node.
/// DIR/patterns.json says what stands for all other images; see image_patterns.hpp.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/client/machines/image_patterns.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::fakes::kubelet {

using client::machines::full_image_name;
using client::machines::ImageKind;

struct Image {
  std::string name;
  std::string executable;
  std::vector<std::string> arguments;
  std::map<std::string, std::string> environment;
  std::string sha256;  ///< that was published for the executable; "" = it is not compared
  ImageKind kind = ImageKind::bundled;
  const client::machines::ImageSubstitute* substitute = nullptr;  ///< unless it is bundled; lives as long as the store
};

struct CommandLine {
  std::string executable;
  std::vector<std::string> arguments;
};

/// @param command  the container's command, empty where it has none
CommandLine command_line(const Image& image, const std::vector<std::string>& command, const std::vector<std::string>& arguments);
/// Where a container's commands are looked up: the host's usual folders, and that of the image's own program.
std::string search_path(const Image& image);
/// Reads images.json. Errors name the image and the field.
runtime::Result<std::map<std::string, Image>> parse_images(std::string_view text);

class ImageStore {
 public:
  /// @param directory  "" = a store without images
  ImageStore(runtime::Disk& disk, runtime::Log& log, std::string directory);
  /// The image, or none. "name" alone means "name:latest".
  std::optional<Image> find(const std::string& name);
  const std::map<std::string, Image>& images();
  /// Why an image is not what was published, as a container runtime says it; "" if it is.
  std::string alteration_of(const Image& image);

  /// None unless the cluster was made for users' applications.
  const std::optional<client::machines::ImagePatterns>& patterns() const { return patterns_; }

 private:
  std::optional<Image> find_bundled(const std::string& name) const;
  std::optional<Image> find_substitute(const std::string& name) const;
  void refresh();
  runtime::Disk& disk_;
  runtime::Log& log_;
  std::string path_;
  std::string text_;
  std::optional<client::machines::ImagePatterns> patterns_;
  std::map<std::string, Image> images_;
};

}  // namespace skidpad::fakes::kubelet
