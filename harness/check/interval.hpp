/// @file interval.hpp
/// Closed intervals of run time, and subtraction of intervals.
#pragma once

#include <algorithm>
#include <vector>

#include "harness/runtime/time.hpp"

namespace skidpad::check {

using runtime::Duration;

struct Interval {
  Duration begin{};
  Duration end{};

  Duration length() const { return end - begin; }
  bool contains(Duration time) const { return begin <= time && time <= end; }
  bool touches(Interval other) const { return begin <= other.end && other.begin <= end; }
};

/// The parts of `whole` that none of `holes` covers, in order. A hole without length splits it in two.
inline std::vector<Interval> without(Interval whole, std::vector<Interval> holes) {
  std::ranges::sort(holes, {}, &Interval::begin);
  std::vector<Interval> parts;
  for (const Interval hole : holes) {
    if (!hole.touches(whole)) continue;
    if (hole.begin > whole.begin) parts.push_back({whole.begin, hole.begin});
    whole.begin = std::min(hole.end, whole.end);
  }
  if (whole.begin < whole.end) parts.push_back(whole);
  return parts;
}

inline Duration total_of(const std::vector<Interval>& parts) {
  Duration total{};
  for (const Interval part : parts) total += part.length();
  return total;
}

inline Duration longest_of(const std::vector<Interval>& parts) {
  Duration longest{};
  for (const Interval part : parts) longest = std::max(longest, part.length());
  return longest;
}

inline bool touches_any(const std::vector<Interval>& intervals, Interval time) {
  return std::ranges::any_of(intervals, [time](Interval one) { return one.touches(time); });
}

/// Collects the periods in which a condition held, from its changes in order of time.
class Periods {
 public:
  void set(Duration now, bool holds) {
    if (holds && !is_open_) closed_.push_back({now, now});
    if (is_open_) closed_.back().end = now;
    is_open_ = holds;
  }
  bool is_open() const { return is_open_; }
  /// A period that is still open lasts until `end`.
  std::vector<Interval> until(Duration end) const {
    std::vector<Interval> all = closed_;
    if (is_open_) all.back().end = std::max(end, all.back().begin);
    return all;
  }

 private:
  std::vector<Interval> closed_;
  bool is_open_ = false;
};

}  // namespace skidpad::check
