/// @file version.hpp
/// Versions of Kubernetes releases, and the images that carry them as their tags.
#pragma once

#include <compare>
#include <optional>
#include <string>
#include <string_view>

namespace skidpad::controllers::version_operator {

struct Version {
  Version() {}
  Version(int major, int minor, int patch, std::string suffix = "") : major(major), minor(minor), patch(patch), suffix(std::move(suffix)) {}

  /// "v1.33.12" or "v1.33.12-rc.1"; what a build adds after "+" is left out. none for anything else.
  static std::optional<Version> parse(std::string_view text);
  std::string text() const;
  /// "1.33", as --emulated-version takes it.
  std::string minor_text() const { return std::to_string(major) + "." + std::to_string(minor); }
  bool is_same_minor(const Version& other) const { return major == other.major && minor == other.minor; }

  int major = 0;
  int minor = 0;
  int patch = 0;
  std::string suffix;  ///< "rc.1"

  friend bool operator==(const Version&, const Version&) = default;
  /// As semver: one with a suffix comes before the release itself.
  friend std::strong_ordering operator<=>(const Version& a, const Version& b);
};

/// "host:5000/kube-apiserver:v1.33.12" -> "host:5000/kube-apiserver".
std::string repository_of(std::string_view image);
/// none where its tag is no version. A tag has "_" for the "+" of a build.
std::optional<Version> version_of_image(std::string_view image);

/// A three-way merge of one image. `before` is the old release's image, `now` is what the component runs, and `next` is the new release's
/// image. A repository that a user chose is kept.
std::string merged_image(std::string_view before, std::string_view now, std::string_view next);

}  // namespace skidpad::controllers::version_operator
