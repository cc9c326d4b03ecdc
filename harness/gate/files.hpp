/// @file files.hpp
/// Reads files as raw bytes, for digests. Unlike history::read_file(), it normalizes nothing.
#pragma once

#include <filesystem>
#include <string>

#include "harness/runtime/sha256.hpp"

namespace skidpad::gate {

/// Throws UsageError.
std::string read_bytes(const std::filesystem::path& file);
/// Does not load the whole file into memory: a night has hundreds of megabytes. Throws UsageError.
runtime::Sha256 digest_of_file(const std::filesystem::path& file);
/// Whether `path` is inside `folder`. Neither may contain symlinks.
bool is_below(const std::filesystem::path& path, const std::filesystem::path& folder);

}  // namespace skidpad::gate
