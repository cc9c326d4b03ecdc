/// @file source.hpp
/// Keeps a catalog in sync with its source. The last good copy stays in use while the source is unavailable.
/// Promise: a catalog is replaced as a whole or not at all. User names and passwords never appear in a message, or in a process's arguments
/// or environment.
#pragma once

#include <memory>

#include "harness/catalog/catalog.hpp"
#include "harness/catalog/location.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::catalog {

struct SourceOptions {
  Location location;
  std::string cache;  ///< a dedicated folder for copies of remote catalogs
  std::string ca_pem;  ///< CAs to trust for https; "": those of this machine
  runtime::Duration time_max = std::chrono::minutes(5);  ///< of one fetch
};

struct SourceState {
  std::optional<runtime::WallTime> read;  ///< when the catalog was last read successfully
  std::optional<runtime::WallTime> away_since;  ///< none while the source is available
  std::string why;  ///< why the source is unavailable
};

class CatalogSource {
 public:
  CatalogSource(runtime::Runtime& runtime, SourceOptions options);

  /// Fetches and reads the catalog once. state() then has the outcome.
  runtime::Task<void> look();
  /// The catalog as last read; null if it has never been read.
  const std::shared_ptr<const Catalog>& catalog() const { return catalog_; }
  const SourceState& state() const { return state_; }
  /// The catalog's folder on this machine, with the content from the time in state().read.
  const std::string& folder() const { return folder_; }

 private:
  /// The folder in which the catalog lies once it is fetched.
  runtime::Task<runtime::Result<std::string>> fetch();

  runtime::Runtime& runtime_;
  SourceOptions options_;
  std::shared_ptr<const Catalog> catalog_;
  SourceState state_;
  std::string folder_;
};

/// Fetch functions for each kind of location. Their errors contain no credentials.
runtime::Task<runtime::Result<std::string>> fetch_by_git(runtime::Runtime& runtime, SourceOptions options);
runtime::Task<runtime::Result<std::string>> fetch_by_http(runtime::Runtime& runtime, SourceOptions options);

}  // namespace skidpad::catalog
