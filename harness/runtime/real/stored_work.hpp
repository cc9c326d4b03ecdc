/// @file stored_work.hpp
/// Results that are slow to prepare, kept for later runs in the folder of `--stored`.
/// Promise: a result is visible completely or not at all, and only to the build that made it. If several runs want it at once, only one
/// does the work.
#pragma once

#include <filesystem>

#include "harness/runtime/json.hpp"
#include "harness/runtime/real/file_descriptor.hpp"

namespace skidpad::runtime {

/// Sets the store's folder for this process; "" means no store. Throws UsageError unless only this user can change the folder, or it can be
/// created that way.
void store_work_in(const std::filesystem::path& folder);

/// The path, plus the metadata that changes when the file is written, replaced or removed.
std::string file_stamp(const std::filesystem::path& file);

/// One result. Other runs that want it wait while this object lives. Without a store it finds nothing and keeps nothing.
class StoredWork {
 public:
  /// @param key  everything that the result depends on
  explicit StoredWork(const std::string& key);
  /// Null if there is none.
  Json find() const;
  /// If it cannot be written, the next run does the work again.
  void keep(const Json& result) const;
  /// For files that belong to the result, to be written before keep(); "" without a store.
  const std::string& place() const { return place_; }

 private:
  std::string place_;
  FileDescriptor lock_;
};

/// Waits for the next second, so that work which depends on the time of day gives a different result when it is repeated.
void wait_for_another_second();

}  // namespace skidpad::runtime
