/// @file catalog_copy.hpp
/// For `skidpad up --catalog`: copies a remote catalog to a folder on this machine, because the cluster's machines have a network of their
/// own.
/// Promise: a reader of the copy sees one state of the catalog, never a mix of two. A process on this machine keeps the copy up to date,
/// and ends with the cluster. User names and passwords stay in a file that only its owner can read.
#pragma once

#include <string>

#include "harness/catalog/location.hpp"

namespace skidpad::cli {

/// Parses a catalog's location from the command line: a folder, which may be relative, a git repository or a web address. Throws
/// UsageError.
/// @param option  named in errors: "--catalog"
catalog::Location locate_catalog(const std::string& text, const std::string& branch, const std::string& option);

class CatalogCopy {
 public:
  /// @param cluster  directory of the cluster's state; the copy lies beside it
  explicit CatalogCopy(const std::string& cluster);

  /// Reads the catalog for the first time. Throws UsageError if that fails.
  void make(const catalog::Location& location) const;
  /// Starts a process that keeps the copy up to date until the cluster's supervisor ends.
  /// Call this before the driver starts. Afterwards this process and its children are in the cluster's network.
  void follow(const std::string& executable) const;
  /// The body of the process that follow() starts. Returns its exit code.
  int keep_up_to_date() const;
  void remove() const;

  const std::string& directory() const { return directory_; }
  /// The folder that the cluster reads.
  std::string folder() const { return directory_ + "/current"; }
  /// Describes where the catalog comes from, and since when it has been unreachable; "" if there is no copy.
  std::string state() const;

 private:
  std::string cluster_;
  std::string directory_;
};

/// The hidden verb under which this program follows a catalog.
inline constexpr char follow_verb[] = "follow-catalog";

}  // namespace skidpad::cli
