/// @file verify_command.hpp
/// `skidpad verify`: whether a signed verdict follows from its template, its policy and its recorded runs.
#pragma once

#include <optional>

#include "harness/cli/gate_command.hpp"
#include "harness/cli/gate_inputs.hpp"

namespace skidpad::cli {

/// Exit code: 0 the statement is right, 1 it is not.
int verify(const Installation& installation, const GateCommand& command);

struct Verified {
  gate::Statement statement;
  bool is_of_other_release = false;  ///< it rests on runs of a release that neither the template nor the policy names
  std::vector<std::string> untested_origins;  ///< versions of the catalog from which the policy wants an upgrade, and the verdict has none
};

/// What `verify` finds, for `publish` too: one line for each thing that it checks, up to the first that does not hold.
/// @return  none if the statement is refused
std::optional<Verified> verify_statement(const Installation& installation, const GateCommand& command, const Candidate& candidate);

}  // namespace skidpad::cli
