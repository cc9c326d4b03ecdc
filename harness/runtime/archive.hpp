/// @file archive.hpp
/// Reads and writes tar archives, with or without gzip, that `tar` and any file manager can open.
/// Promise: equal files give equal bytes. Reading writes nothing, and memory stays within the limits whatever sizes an archive claims. No
/// path that is read leads out of the archive's folder. Not here: owners, times and permissions.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "harness/runtime/result.hpp"

namespace skidpad::runtime {

/// Bytes by path, such as "run/trace.jsonl".
using ArchivedFiles = std::map<std::string, std::string>;

std::string write_tar(const ArchivedFiles& files);
/// The same with gzip.
std::string pack_archive(const ArchivedFiles& files);

/// What becomes of links, devices, sparse files, and names that lead out of the archive's folder.
enum class OddEntries {
  refused,
  left_out
};

struct ArchiveRules {
  OddEntries odd_entries = OddEntries::refused;
  std::uint64_t bytes_max = 1ULL << 30;  ///< unpacked
  std::size_t files_max = 100'000;
};

/// Errors: corrupt, with a message that is meant to follow the archive's name: "is damaged: its end is missing".
Result<ArchivedFiles> read_archive(std::string_view bytes, ArchiveRules rules = {});

}  // namespace skidpad::runtime
