/// @file verify_command.hpp
/// `skidpad verify`: whether a signed verdict follows from its template, its policy and its recorded runs.
#pragma once

#include <optional>

#include "harness/cli/gate/gate_command.hpp"
#include "harness/cli/gate/gate_inputs.hpp"

namespace skidpad::cli {

/// Exit code: 0 the statement is right, 1 it is not.
int verify(const Installation& installation, const GateCommand& command);

struct Verified {
  gate::Statement statement;
  bool is_of_other_release = false;  ///< the verdict is based on runs of a release that neither the template nor the policy names
  std::vector<std::string> untested_origins;  ///< catalog versions from which the policy requires an upgrade test that the verdict lacks
};

/// The checks of `verify`, which `publish` also uses. Prints one line per check, up to the first that fails.
/// @return  none if the statement is refused
std::optional<Verified> verify_statement(const Installation& installation, const GateCommand& command, const Candidate& candidate);

}  // namespace skidpad::cli
