/// @file template_trials.hpp
/// The forms in which a policy puts a template to the test: with each set of answers, and as the upgrade from earlier versions. Pure.
/// Promise: no secret answer is in here.
#pragma once

#include "harness/catalog/blueprint.hpp"
#include "harness/gate/policy.hpp"

namespace skidpad::gate {

/// Goes from an earlier version to the template, and back.
inline constexpr char upgrade_scenario[] = "template-upgrade";

struct AnsweredTemplate {
  std::string name;              ///< of the set; "" for the defaults, where the policy names no sets
  catalog::Answers given;        ///< by the policy
  catalog::Blueprint blueprint;  ///< with the template's release and skidpad's own components
  std::string answers_digest;    ///< of the Blueprint's answers
  catalog::Problems errors;      ///< of the files with these answers; then the Blueprint is of no use
};

struct TemplateTrials {
  catalog::TemplateVersion version;
  std::vector<AnsweredTemplate> sets;
  std::vector<catalog::TemplateVersion> origins;  ///< of upgrades; `folder` is a path that `skidpad run` takes
  std::vector<catalog::Untested> untested;        ///< answers and upgrades for which no run is required

  const AnsweredTemplate& set(const std::string& name) const;
  /// The first with these complete answers; null for none.
  const AnsweredTemplate* find_set(const std::string& answers_digest) const;
  const catalog::TemplateVersion& origin(const std::string& version) const;
};

/// Throws UsageError, with the place in the policy, for an answer that is missing or that the template does not take.
TemplateTrials trials_of(const Policy& policy, catalog::TemplateVersion version);

/// Adds the versions that are older and that `upgrade_from` allows: as origins, or as untested where no cluster can take that way.
void add_origins(const std::vector<catalog::TemplateVersion>& versions, TemplateTrials& trials);

}  // namespace skidpad::gate
