/// @file gate_inputs.hpp
/// The inputs of gate, verify and publish: the template as catalogs will read it, and the policy beside it.
#pragma once

#include <string>
#include <vector>

#include "harness/catalog/template_folder.hpp"
#include "harness/cli/installation.hpp"
#include "harness/gate/decision.hpp"
#include "harness/gate/policy_scope.hpp"
#include "harness/gate/statement.hpp"
#include "harness/gate/template_files.hpp"

namespace skidpad::cli {

struct Candidate {
  gate::Template files;
  std::string version;                ///< the template's version, whichever of its files states it
  std::string release;                ///< of Kubernetes; "" if it names none
  std::vector<std::string> mistakes;  ///< what `skidpad catalog check` would find once it is published
  catalog::TemplateVersion read;

  /// A plain folder can get a verdict, but cannot be published in a catalog.
  bool is_plain_folder() const { return !files.has_description(); }
};

/// Throws UsageError.
Candidate read_candidate(const std::string& directory);

/// The template with the policy's answers and upgrades. Throws UsageError.
/// @param catalog  a catalog, or the folder of one template; "": the folder around the candidate
gate::TemplateVariants read_trials(const gate::Policy& policy, const Candidate& candidate, const std::string& catalog);

/// The findings that reject the template without a run. A finding that shows only with some sets of answers names those sets.
std::vector<gate::Finding> findings_without_runs(const gate::TemplateVariants& trials, const gate::WantedSurvivals& wanted);

/// The options of `skidpad run` that make the cluster of a cell. None holds a secret.
std::vector<std::string> template_arguments(const gate::TemplateVariants& trials, const gate::Cell& cell);

/// Throws UsageError, but not for policy keys that apply to nothing.
/// @param results   folders whose runs may have copies of earlier versions of bundled scenarios
/// @param verified  the statement that is being verified, if any. The policy then keeps the meaning that it had when the statement was
/// signed
gate::PolicyScope scope_of(const Installation& installation, gate::Policy policy, const Candidate& candidate,
                           std::optional<gate::TemplateVariants> trials = {}, const std::vector<std::string>& results = {},
                           const gate::Statement* verified = nullptr);

}  // namespace skidpad::cli
