/// @file stored_work.hpp
/// Results that take a run time to prepare, kept for later runs in the folder of `--stored`.
/// Promise: a result is seen whole or not at all, and only by the build that made it. Of runs that want it at once, one does the work.
#pragma once

#include <filesystem>

#include "harness/runtime/json.hpp"
#include "harness/runtime/real/file_descriptor.hpp"

namespace skidpad::runtime {

/// For this process from now on; "" = nowhere. Throws UsageError unless the folder is, or can be made as, one that only this user can
/// change.
void store_work_in(const std::filesystem::path& folder);

/// The path, with what changes when the file is written, replaced or removed.
std::string file_stamp(const std::filesystem::path& file);

/// One result. Other runs that want it wait while this object lives. Without a store it finds nothing and keeps nothing.
class StoredWork {
 public:
  /// @param key  all that the result depends on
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

/// So that work which depends on the time of day comes out differently when it is repeated.
void wait_for_another_second();

}  // namespace skidpad::runtime
