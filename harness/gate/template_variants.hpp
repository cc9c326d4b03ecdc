/// @file template_variants.hpp
/// The ways in which a policy tests a template: with each set of answers, and as an upgrade from earlier versions. Pure.
/// Promise: these types hold no secret answer.
#pragma once

#include "harness/catalog/blueprint.hpp"
#include "harness/gate/policy.hpp"

namespace skidpad::gate {

/// The scenario that upgrades from an earlier version to the template, and back.
inline constexpr char upgrade_scenario[] = "template-upgrade";

struct AnsweredTemplate {
  std::string name;              ///< of the set; "" for the defaults, where the policy names no sets
  catalog::Answers given;        ///< by the policy
  catalog::Blueprint blueprint;  ///< with the template's release and skidpad's own components
  std::string answers_digest;    ///< of the Blueprint's answers
  catalog::Problems errors;      ///< errors in the files with these answers; if any, the Blueprint is unusable
};

struct TemplateVariants {
  catalog::TemplateVersion version;
  std::vector<AnsweredTemplate> sets;
  std::vector<catalog::TemplateVersion> origins;  ///< the versions that upgrades start from; `folder` is a path that `skidpad run` takes
  std::vector<catalog::Untested> untested;        ///< answers and upgrades for which no run is required

  const AnsweredTemplate& set(const std::string& name) const;
  /// The first set with these complete answers; null if there is none.
  const AnsweredTemplate* find_set(const std::string& answers_digest) const;
  const catalog::TemplateVersion& origin(const std::string& version) const;
};

/// Throws UsageError, with the place in the policy, for an answer that is missing or that the template does not take.
TemplateVariants trials_of(const Policy& policy, catalog::TemplateVersion version);

/// Adds the older versions that `upgrade_from` allows: to `origins`, or to `untested` if no cluster can make that upgrade.
void add_origins(const std::vector<catalog::TemplateVersion>& versions, TemplateVariants& trials);

}  // namespace skidpad::gate
