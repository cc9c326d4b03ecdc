/// @file bundle.hpp
/// One run in one file: its run directory, its scenario as it ran, and a description of the programs. The programs themselves are not
/// included.
/// Promise: read_bundle() returns what make_bundle() was given, byte for byte, or throws one UsageError that names the file.
#pragma once

#include <string>

#include "harness/history/record.hpp"
#include "harness/runtime/archive.hpp"

namespace skidpad::bundle {

using Files = runtime::ArchivedFiles;

inline constexpr int format_version = 1;

/// The program that packs or repeats a run, and the machine it is on.
struct Place {
  std::string skidpad_version;
  std::string skidpad_sha256;
  std::string machine;  ///< for people: "x86_64, 2 processors, 23 GiB, Linux 6.1.0"
};

struct Bundle {
  history::Header header;  ///< of the run
  std::string verdict;  ///< "" if the run was never judged
  std::string scenario;  ///< the text of its file
  bool scenario_is_later = false;  ///< the run kept no copy, so `scenario` is the file at the time of packing
  bool skidpad_is_later = false;  ///< this skidpad was built after the run
  Place place;
  Files run;  ///< the run directory
};

/// Reads a run directory, without the files that only the running cluster needed.
Bundle make_bundle(const std::string& directory, Place place);
/// The bytes of the archive, with everything in one folder named after the run.
std::string encode(const Bundle& bundle);
Bundle read_bundle(const std::string& file);
/// "node-loss-sim-7"
std::string name_of(const history::Header& header);

}  // namespace skidpad::bundle
