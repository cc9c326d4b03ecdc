/// @file finding.hpp
/// A failure that an exploration has found, and the form in which the process that found it reports it.
#pragma once

#include "harness/runtime/json.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

struct Finding {
  std::string scenario;                ///< the scenario that was varied
  std::vector<std::string> failed;     ///< guarantees
  std::string reason;
  std::vector<std::string> changes;    ///< the changes before shrinking; empty if the scenario fails unchanged
  std::string site;                    ///< the site of the call that a mishap hit, if any
  std::string directory;
  std::string file;                    ///< the smallest scenario that still fails
  std::uint64_t seed = 0;              ///< the seed to run it with
  std::optional<scenario::ProfileName> profile;  ///< the timer profile to run it with, if one was drawn
  std::size_t faults_at_first = 0, faults = 0;
  std::size_t calls_at_first = 0, calls = 0;  ///< API calls that these faults hit
  std::size_t tries = 0;               ///< runs spent on shrinking
  bool is_smallest = false;            ///< false if the time ran out before shrinking finished
  bool may_have_fewer = false;         ///< its shrinking budget ran out before each fault had been left out once
  bool is_one_of_many = false;         ///< not shrunk, because enough findings for the same guarantee were
  bool is_as_written = false;          ///< fails its own expectations, which fit no smaller scenario
  std::size_t repeated = 0, failed_again = 0;  ///< runs of the smallest scenario
  double found_after = 0;              ///< seconds of wall time
};

/// One bug usually shows in many scenarios, so this groups findings by the first guarantee that they broke. The largest group comes first,
/// and each group begins with the finding that has the fewest faults.
std::vector<std::vector<Finding>> grouped(const std::vector<Finding>& findings);

Json to_json(const Finding& finding);
Finding finding_from(const Json& json);

}  // namespace skidpad::explore
