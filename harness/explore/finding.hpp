/// @file finding.hpp
/// A failure that an exploration has found, and how the process that found it tells of it.
#pragma once

#include "harness/runtime/json.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

struct Finding {
  std::string scenario;                ///< that was varied
  std::vector<std::string> failed;     ///< guarantees
  std::string reason;
  std::vector<std::string> changes;    ///< what was done to the scenario at first; nothing where it fails as it is
  std::string site;                    ///< of the call that a mishap hit, if one did
  std::string directory;
  std::string file;                    ///< the smallest scenario that still fails
  std::uint64_t seed = 0;              ///< to run it with
  std::optional<scenario::ProfileName> profile;  ///< likewise, where it was drawn
  std::size_t faults_at_first = 0, faults = 0;
  std::size_t calls_at_first = 0, calls = 0;  ///< to the API that these faults hit
  std::size_t tries = 0;               ///< that it took to make it small
  bool is_smallest = false;            ///< otherwise there was no time left to make it small
  bool may_have_fewer = false;         ///< its share of the time was used up before each fault had been left out once
  bool is_one_of_many = false;         ///< enough others that broke the same guarantee were made small
  bool is_as_written = false;          ///< it fails by its own expectations, which fit no smaller one
  std::size_t repeated = 0, failed_again = 0;  ///< runs of the smallest one
  double found_after = 0;              ///< seconds of wall time
};

/// One mistake mostly shows in many scenarios. Groups of those that broke the same guarantee first: the largest first, and in each the one
/// with the fewest faults.
std::vector<std::vector<Finding>> grouped(const std::vector<Finding>& findings);

Json to_json(const Finding& finding);
Finding finding_from(const Json& json);

}  // namespace skidpad::explore
