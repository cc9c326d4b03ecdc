/// @file gate_command.hpp
/// `skidpad gate`: whether a chart or a version of a template may be published.
#pragma once

#include <string>
#include <vector>

#include "harness/cli/installation.hpp"
#include "harness/gate/decision.hpp"

namespace skidpad::cli {

struct GateCommand {
  std::string subject;                ///< --template: folder of one version
  std::string policy;
  std::vector<std::string> results;
  std::string key;                    ///< for `gate`, the private key that signs the verdict; for `verify`, the public key
  std::string statement;              ///< written by `gate`, as --out, and read by `verify`
  bool make_missing = false;          ///< --run
  std::size_t jobs = 0;               ///< parallel simulated runs; 0 = one for each processor
  std::string run_key;                ///< --sign-with: for the runs that it makes
  std::string assets;                 ///< --assets: real binaries for those runs
  std::size_t repeat_count = 0;       ///< how many simulated runs `verify` repeats
  std::string catalog = {};           ///< holds the versions that upgrades start from; "": the template's own catalog
  bool json = false;
  std::string chart = {};             ///< in place of `subject`
  std::string repository = {};        ///< --repo
  std::vector<std::string> images = {};
};

/// Exit code: 0 pass, 1 fail, 2 not enough evidence.
int gate(const Installation& installation, GateCommand command);

}  // namespace skidpad::cli
