/// @file bundle_format.hpp
/// The fields of a bundle's manifest, for the reference.
#pragma once

#include "harness/runtime/format_table.hpp"

namespace skidpad::bundle {

inline constexpr std::uint64_t unpacked_bytes_max = 1ULL << 30;

inline runtime::FormatTable manifest_format() {
  return {.title = "Bundle",
          .about =
              "`skidpad bundle` writes a .tar.gz with one folder. It holds the run directory as `run/`, the scenario, a README and "
              "`bundle.json`, but no programs. These are the fields of `bundle.json`:",
          .rows = {
              {"format, format_version", "`skidpad-bundle` and 1"},
              {"scenario, driver, seed, verdict, repeat_command, versions.*, binaries.*", "as in result.json"},
              {"skidpad_version, skidpad_sha256, machine", "the program and the machine that packed it"},
              {"skidpad_is_later", "that program was built after the run"},
              {"scenario_is_later", "the run kept no copy of its scenario, so the current file was packed"},
              {"scenario_files.*", "the SHA-256 of the files that the scenario names, as `files` in run.json"},
              {"files.*", "the SHA-256 of each file; `skidpad replay` refuses a bundle that was altered"},
          }};
}

}  // namespace skidpad::bundle
