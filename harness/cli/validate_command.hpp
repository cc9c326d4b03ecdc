/// @file validate_command.hpp
/// `skidpad validate`: checks scenarios, matrices, policies and inventories with the readers of the commands that use them.
/// Promise: nothing is written, no cluster is contacted, and no credential plugin is run. Each file gets one line that names its kind.
/// Limit: a policy is checked without a template; the default release stands in for the template's.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/cli/input_kind.hpp"
#include "harness/cli/installation.hpp"

namespace skidpad::cli {

struct ValidateCommand {
  std::vector<std::string> files;
  std::optional<InputKind> kind;  ///< none: recognise each file
};

/// Exit code: 0 if all files are valid, otherwise 64.
int validate(const Installation& installation, const ValidateCommand& command);

}  // namespace skidpad::cli
