/// @file finds.hpp
/// Where the failures of one turn are kept, one for each guarantee that its scenario breaks, and how much is spent on making them small.
#pragma once

#include "harness/explore/real/explorer.hpp"
#include "harness/explore/shrinker.hpp"

namespace skidpad::explore {

class Finds {
 public:
  Finds(const ExploreOptions& options, const Turn& turn);

  /// For a trial that may fail.
  const std::string& as_found() const { return as_found_; }
  bool is_known(const std::string& guarantee) const;
  /// None for one that is known: of all turns, the one that makes its folder has it.
  std::optional<Finding> take(const Trial& trial, const TrialResult& result, std::uint64_t seed) const;
  /// 0 if enough others that broke the same guarantee were made small.
  Work work_for_shrinking(const Finding& finding) const;
  /// Notes in the finding how far the shrinker has come. @return  the smallest schedule, to be run once more and kept
  Trial smallest(Finding& finding, const Shrinker& shrinker) const;
  /// When that has failed again.
  static void keep_smallest(Finding& finding, const Trial& trial);

 private:
  std::string folder_of(const std::string& guarantee) const;

  std::string folder_, scenario_, as_found_;
  bool is_short_of_time_;
};

}  // namespace skidpad::explore
