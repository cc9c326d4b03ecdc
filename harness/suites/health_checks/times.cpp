#include "harness/suites/health_checks/times.hpp"

#include <map>

namespace skidpad::suites::health_checks {

Times::Times(std::vector<Interval> parts, Duration gap) {
  std::ranges::sort(parts, {}, &Interval::begin);
  for (const Interval part : parts) {
    if (part.begin >= part.end) continue;
    if (!parts_.empty() && part.begin <= parts_.back().end + gap) parts_.back().end = std::max(parts_.back().end, part.end);
    else parts_.push_back(part);
  }
}

const Interval* Times::around(Duration time) const {
  const auto found = std::ranges::lower_bound(parts_, time, {}, &Interval::end);
  return found != parts_.end() && found->contains(time) ? &*found : nullptr;
}

Times Times::operator&(const Times& other) const {
  Times both;
  for (auto mine = begin(), its = other.begin(); mine != end() && its != other.end(); ++(mine->end < its->end ? mine : its)) {
    const Interval part{std::max(mine->begin, its->begin), std::min(mine->end, its->end)};
    if (part.begin < part.end) both.parts_.push_back(part);
  }
  return both;
}

Times Times::operator|(const Times& other) const {
  std::vector<Interval> parts = parts_;
  parts.insert(parts.end(), other.begin(), other.end());
  return Times(std::move(parts));
}

Times Times::operator~() const { return Times(check::without({-no_end, no_end}, parts_)); }

Times Times::after(Duration length) const {
  std::vector<Interval> parts = parts_;
  for (Interval& part : parts) part.begin += length;
  return Times(std::move(parts));
}

Times Times::prolonged(Duration length) const {
  std::vector<Interval> parts = parts_;
  for (Interval& part : parts) part.end += length;
  return Times(std::move(parts));
}

Times Times::split_at(const std::vector<Duration>& moments) const {
  std::vector<Interval> cuts;
  for (const Duration moment : moments) cuts.push_back({moment, moment});
  Times pieces;
  pieces.parts_ = check::without({-no_end, no_end}, std::move(cuts));
  return *this & pieces;
}

Times at_least(std::int64_t count, const std::vector<Times>& all) {
  if (count <= 0) return ~Times();
  std::map<Duration, std::int64_t> steps;
  for (const Times& one : all) {
    for (const Interval part : one) ++steps[part.begin], --steps[part.end];
  }
  check::Periods periods;
  std::int64_t holding = 0;
  for (const auto& [time, step] : steps) periods.set(time, (holding += step) >= count);
  return Times(periods.until(no_end));
}

}  // namespace skidpad::suites::health_checks
