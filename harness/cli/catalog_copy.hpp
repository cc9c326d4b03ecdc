/// @file catalog_copy.hpp
/// For `skidpad up --catalog`: catalogs from elsewhere as folders of this machine, because the cluster's machines have a network of their
/// own. Promise: whoever reads the copy finds one state of the catalog, never parts of two folders; a process of this machine keeps it up
/// to date and ends with the cluster. Names and passwords stay in a file that only its owner reads.
#pragma once

#include <string>

#include "harness/catalog/location.hpp"

namespace skidpad::cli {

/// As people name a catalog on the command line: a folder, also a relative one, a git repository or a web address.
/// @param option  named in errors: "--catalog"
/// Throws UsageError.
catalog::Location locate_catalog(const std::string& text, const std::string& branch, const std::string& option);

class CatalogCopy {
 public:
  /// @param cluster  directory of the cluster's state; the copy lies beside it
  explicit CatalogCopy(const std::string& cluster);

  /// Reads the catalog for the first time. Throws UsageError if that fails.
  void make(const catalog::Location& location) const;
  /// Has the copy kept up to date by a process of its own, until the cluster's supervisor ends.
  /// Before the driver starts: afterwards this process, and whatever it starts, is in the cluster's network.
  void follow(const std::string& executable) const;
  /// What that process does; returns its exit code.
  int keep_up_to_date() const;
  void remove() const;

  const std::string& directory() const { return directory_; }
  /// What the cluster reads.
  std::string folder() const { return directory_ + "/current"; }
  /// For people: where the catalog comes from, and since when it is out of reach; "" if there is no copy.
  std::string state() const;

 private:
  std::string cluster_;
  std::string directory_;
};

/// The hidden verb under which this program follows a catalog.
inline constexpr char follow_verb[] = "follow-catalog";

}  // namespace skidpad::cli
