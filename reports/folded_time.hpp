/// @file folded_time.hpp
/// A time axis on which each skipped period takes a minute at most: next to a whole week, a recovery would be invisible. All in seconds.
#pragma once

#include "harness/check/interval.hpp"
#include "harness/history/record.hpp"

namespace skidpad::reports {

class FoldedTime {
 public:
  explicit FoldedTime(const std::vector<check::Interval>& skipped);
  explicit FoldedTime(const history::RunRecord& record);
  /// Where a time of the run lies on the axis.
  double place_of(double time) const;
  /// The multiples of `step` from `begin` to `end` that lie in no fold, and far enough apart for their labels.
  std::vector<double> ticks(double begin, double end, double step) const;
  /// For the page's script: [[begin, length, width], ...].
  std::string as_json() const;

 private:
  struct Fold {
    double begin, length;
  };
  std::vector<Fold> folds_;
};

}  // namespace skidpad::reports
