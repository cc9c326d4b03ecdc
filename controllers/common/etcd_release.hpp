/// @file etcd_release.hpp
/// Which rolling upgrades between releases of etcd are allowed. Pure.
/// Source: etcd's upgrade guides: patches of one minor version, and one minor version up, from a late enough patch.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "harness/runtime/version.hpp"

namespace skidpad::controllers {

struct EtcdVersion {
  int major = 0;
  int minor = 0;
  int patch = 0;
  friend auto operator<=>(const EtcdVersion&, const EtcdVersion&) = default;
  std::string text() const { return std::to_string(major) + "." + std::to_string(minor) + "." + std::to_string(patch); }
  bool is_same_minor(const EtcdVersion& other) const { return major == other.major && minor == other.minor; }
  /// Accepts only the form "3.4.23"; none for anything else.
  static std::optional<EtcdVersion> parse(std::string_view text) {
    const auto read = runtime::parse_version(text);
    if (!read) return std::nullopt;
    const EtcdVersion version{read.value().major, read.value().minor, read.value().patch};
    return version.text() == text ? std::optional(version) : std::nullopt;
  }
};

/// Why members may not be upgraded one at a time between these versions; "" if they may.
inline std::string why_no_upgrade(const EtcdVersion& from, const EtcdVersion& to) {
  if (to < from) return "a downgrade is refused: etcd may not read the newer data";
  if (to.major != from.major || to.minor > from.minor + 1) return "more than one minor version in one step is refused";
  for (const EtcdVersion& oldest : {EtcdVersion{3, 5, 32}, EtcdVersion{3, 6, 11}}) {
    if (from.is_same_minor(oldest) && from < oldest && to.minor > from.minor) {
      return "3." + std::to_string(to.minor) + " can only follow " + oldest.text() + " or later";
    }
  }
  return "";
}

/// The next version on the way to `goal`, using as few intermediate versions as the offered releases allow; none: there is no path.
inline std::optional<EtcdVersion> next_stop(const EtcdVersion& from, const EtcdVersion& goal, std::vector<EtcdVersion> offered) {
  std::sort(offered.rbegin(), offered.rend());
  for (const EtcdVersion& stop : offered) {
    if (stop <= from || stop > goal || !why_no_upgrade(from, stop).empty()) continue;
    if (stop == goal || next_stop(stop, goal, offered)) return stop;
  }
  return std::nullopt;
}

}  // namespace skidpad::controllers
