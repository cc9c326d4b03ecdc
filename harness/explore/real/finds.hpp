/// @file finds.hpp
/// Where the failures of one round are kept, one for each guarantee that its scenario breaks, and the budget for shrinking them.
#pragma once

#include "harness/explore/real/explorer.hpp"
#include "harness/explore/shrinker.hpp"

namespace skidpad::explore {

class Finds {
 public:
  Finds(const ExploreOptions& options, const Round& round);

  /// The folder for an experiment that may fail.
  const std::string& as_found() const { return as_found_; }
  bool is_known(const std::string& guarantee) const;
  /// None if the failure is already known. Among all rounds, the one that creates the finding's folder owns it.
  std::optional<Finding> take(const Experiment& experiment, const ExperimentResult& result, std::uint64_t seed) const;
  /// 0 if enough other findings for the same guarantee have been shrunk.
  Work work_for_shrinking(const Finding& finding) const;
  /// Notes in the finding how far the shrinker has come. @return  the smallest schedule, to be run once more and kept
  Experiment smallest(Finding& finding, const Shrinker& shrinker) const;
  /// Call when the smallest schedule has failed again.
  static void keep_smallest(Finding& finding, const Experiment& experiment);

 private:
  std::string folder_of(const std::string& guarantee) const;

  std::string folder_, scenario_, as_found_;
  bool is_short_of_time_;
};

}  // namespace skidpad::explore
