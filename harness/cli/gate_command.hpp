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
  std::string key;                    ///< of `gate`, private: to sign the verdict; of `verify`, public
  std::string statement;              ///< written by `gate`, as --out, and read by `verify`
  bool make_missing = false;          ///< --run
  std::size_t jobs = 0;               ///< parallel simulated runs; 0 = one for each processor
  std::string run_key;                ///< --sign-with: for the runs that it makes
  std::string assets;                 ///< --assets: real binaries for them
  std::size_t repeat_count = 0;       ///< of simulated runs that `verify` makes again
  std::string catalog = {};           ///< with the versions that upgrades begin with; "": the one in which the template lies
  bool json = false;
  std::string chart = {};             ///< in place of `subject`
  std::string repository = {};        ///< --repo
  std::vector<std::string> images = {};
};

/// Exit code: 0 pass, 1 fail, 2 not enough evidence.
int gate(const Installation& installation, GateCommand command);

}  // namespace skidpad::cli
