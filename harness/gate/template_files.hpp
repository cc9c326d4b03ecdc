/// @file template_files.hpp
/// The files of one version of a catalog template, and the one digest that stands for all of them.
/// Promise: equal files have equal digests, wherever they lie; one changed byte, name or file gives another digest.
/// The digest is in-toto's `dirHash`, which coreutils compute, too:
///     find . -type f | cut -c3- | LC_ALL=C sort | xargs -r sha256sum | sha256sum
/// Left out are the two files that the gate itself puts into a published version.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "harness/runtime/sha256.hpp"

namespace skidpad::gate {

inline constexpr char statement_file[] = "verdict.dsse.json";
inline constexpr char withdrawal_file[] = "withdrawn.json";

/// in-toto's `dirHash` over files by name, in lower-case hexadecimal.
std::string directory_digest(const std::map<std::string, runtime::Sha256>& files);

struct Template {
  std::string directory;                      ///< as the user gave it
  /// "Kubernetes v1.12.10-rancher1-1", for people; the folder's name where the template has none.
  std::string name;
  std::string title;                          ///< "Kubernetes"; may be empty
  std::string version;                        ///< "v1.12.10-rancher1-1"; may be empty
  std::map<std::string, std::string> files;   ///< the path of each file, by its name in the template
  std::string digest;

  /// Whether it is a catalog's template, and not a plain folder such as a controller's release.
  bool has_description() const;
};

/// @param flag  the option that named the folder, for errors
/// Throws UsageError if the folder does not exist, holds several versions or no files, or has a symlink that leads out of it.
Template read_template(const std::string& directory, std::string_view flag = "--template");

}  // namespace skidpad::gate
