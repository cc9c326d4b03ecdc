/// @file coverage.hpp
/// How much of a template a verdict covers: whether it was run, with which answers, from which versions, and what was not tested.
/// Promise: a field counts as tested with a set of answers only if a run with those answers applied it.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "harness/runtime/json.hpp"

namespace skidpad::gate {

class ExpectedRuns;
struct Evidence;

struct UntestedPart {
  std::string service;  ///< empty for the template as a whole
  std::string field;
  std::string reason;
  std::vector<std::string> answers;  ///< the answer sets with which it is untested; empty: all
  friend bool operator==(const UntestedPart&, const UntestedPart&) = default;
};

struct Coverage {
  /// Why the verdict rests on the release alone; empty if the template was run.
  std::string not_run;
  std::map<std::string, std::map<std::string, std::string>> answers;  ///< by the name of the set; secrets are withheld
  std::map<std::string, std::string> upgrades_from;                   ///< the digest of each version
  std::vector<UntestedPart> untested;
};

/// @param passed  the runs that the verdict rests on
Coverage coverage_of(const ExpectedRuns& expected, const std::vector<Evidence>& passed);

/// Whether a statement claims no more than its runs show. Upgrades that were left out are not compared, because a catalog grows.
bool is_supported_by(const Coverage& claimed, const Coverage& shown);

/// The fields templateRun, releaseAlone, answers, upgradesFrom and untested.
Json to_json(const Coverage& coverage);
Coverage coverage_from_json(const Json& json);

}  // namespace skidpad::gate
