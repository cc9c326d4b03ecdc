/// @file chart_package.hpp
/// Helm charts on this machine, as folders or packages: their names, their contents, and which version came before.
/// Promise: nothing of a package is written to disk. Bad input is one UsageError that begins with the path.
#pragma once

#include <filesystem>
#include <optional>

#include "harness/runtime/archive.hpp"

namespace skidpad::scenario {

/// The limit for the unpacked chart. It is Helm's own limit.
inline constexpr std::uint64_t chart_bytes_max = 100 << 20;

struct ChartIdentity {
  std::string name, version;
  std::string title() const { return name + " " + version; }
  std::string package_name() const { return name + "-" + version + ".tgz"; }
};

struct ChartPackage {
  ChartIdentity identity;
  std::string bytes;
  runtime::ArchivedFiles files;  ///< by their paths in the chart

  /// in-toto's dirHash. Unlike the digest of `bytes`, it is the same each time that a chart is packed.
  std::string digest_of_files() const;
};

/// @param where  for errors
ChartPackage parse_package(std::string bytes, const std::string& where);
/// A folder is packed by `helm package`.
ChartPackage read_package(const std::filesystem::path& chart);
ChartIdentity identity_of_chart(const std::filesystem::path& chart);

/// By the precedence of Semantic Versioning 2.0.
bool is_earlier_version(const std::string& version, const std::string& than);

/// The newest version before this one. A pre-release counts only if there is no other.
/// @param published  a folder with packages or charts, up to three levels below it; or one chart
std::optional<std::filesystem::path> find_earlier_chart(const std::filesystem::path& published, const ChartIdentity& chart);

}  // namespace skidpad::scenario
