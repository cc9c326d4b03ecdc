/// @file source.hpp
/// Follows a catalog where it is kept. What was read last stays good while its source is away.
/// Promise: a catalog is replaced as a whole or not at all; names and passwords appear in no message, no argument and no environment of a
/// process.
#pragma once

#include <memory>

#include "harness/catalog/catalog.hpp"
#include "harness/catalog/location.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::catalog {

struct SourceOptions {
  Location location;
  std::string cache;      ///< a folder of its own for copies of what is elsewhere
  std::string ca_pem;     ///< trusted for https; "": whom this machine trusts
  runtime::Duration time_max = std::chrono::minutes(5);  ///< of one look
};

struct SourceState {
  std::optional<runtime::WallTime> read;        ///< when the catalog was there last
  std::optional<runtime::WallTime> away_since;  ///< none while it is there
  std::string why;                              ///< it is away
};

class CatalogSource {
 public:
  CatalogSource(runtime::Runtime& runtime, SourceOptions options);

  /// Looks once. Afterwards state() says how that went.
  runtime::Task<void> look();
  /// As last read; null if it never was.
  const std::shared_ptr<const Catalog>& catalog() const { return catalog_; }
  const SourceState& state() const { return state_; }
  /// Where it lies on this machine; what it held when state().read was set.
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

/// The work for each kind. Errors are told without credentials.
runtime::Task<runtime::Result<std::string>> fetch_by_git(runtime::Runtime& runtime, SourceOptions options);
runtime::Task<runtime::Result<std::string>> fetch_by_http(runtime::Runtime& runtime, SourceOptions options);

}  // namespace skidpad::catalog
