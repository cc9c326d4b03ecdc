/// @file gate_inputs.hpp
/// What gate, verify and publish begin with: the template as catalogs will read it, and the policy beside it.
#pragma once

#include <string>
#include <vector>

#include "harness/catalog/template_folder.hpp"
#include "harness/cli/installation.hpp"
#include "harness/gate/policy_scope.hpp"
#include "harness/gate/statement.hpp"
#include "harness/gate/template_files.hpp"

namespace skidpad::cli {

struct Candidate {
  gate::Template files;
  std::string version;                ///< of the template, whichever of its files says it
  std::string release;                ///< of Kubernetes; "" if it names none
  std::vector<std::string> mistakes;  ///< that `skidpad catalog check` would find once it is published
};

/// Throws UsageError.
Candidate read_candidate(const std::string& directory);

/// Throws UsageError, but not for idle keys.
/// @param verified  the statement that is being verified, if any: the policy means what it did when that was signed
gate::PolicyScope scope_of(const Installation& installation, gate::Policy policy, const Candidate& candidate, const gate::Statement* verified = nullptr);

}  // namespace skidpad::cli
