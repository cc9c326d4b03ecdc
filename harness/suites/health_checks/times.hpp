/// @file times.hpp
/// Sets of time intervals, and states that are recorded at each change. They let a rule be written directly: `healthy & down` must not
/// last.
#pragma once

#include <functional>

#include "harness/check/interval.hpp"

namespace skidpad::suites::health_checks {

using check::Interval;
using runtime::Duration;

/// The end of an interval that is still open. Durations can be added to it without overflow.
inline constexpr Duration no_end = Duration::max() / 4;

/// Intervals in order, which do not overlap. Two that touch stay two, so that a limit applies to each.
class Times {
 public:
  Times() = default;
  /// Joins intervals that are at most `gap` apart, and drops empty ones.
  explicit Times(std::vector<Interval> parts, Duration gap = {});

  auto begin() const { return parts_.begin(); }
  auto end() const { return parts_.end(); }
  bool empty() const { return parts_.empty(); }
  /// The interval that contains `time`; null if there is none.
  const Interval* around(Duration time) const;
  bool contains(Duration time) const { return around(time) != nullptr; }
  bool covers(Interval time) const { return contains(time.begin) && around(time.begin)->contains(time.end); }
  bool touches(Interval time) const { return check::touches_any(parts_, time); }

  Times operator&(const Times& other) const;
  Times operator|(const Times& other) const;
  Times operator~() const;
  Times operator-(const Times& other) const { return *this & ~other; }
  /// The times at which it has held for at least `length`.
  Times after(Duration length) const;
  /// Extends each interval by `length`.
  Times prolonged(Duration length) const;
  Times bridged(Duration gap) const { return Times(parts_, gap); }
  Times split_at(const std::vector<Duration>& moments) const;

 private:
  std::vector<Interval> parts_;
};

/// When at least `count` of the sets hold.
Times at_least(std::int64_t count, const std::vector<Times>& all);

/// The events of one kind and subject.
template <class T>
struct Series {
  std::vector<const T*> changes;

  /// The state at `time`; an empty one before the first change.
  const T& at(Duration time) const {
    static const T none;
    const auto next = std::ranges::upper_bound(changes, time, {}, &T::time);
    return next == changes.begin() ? none : **std::prev(next);
  }
  Interval span(std::size_t index) const { return {changes[index]->time, index + 1 < changes.size() ? changes[index + 1]->time : no_end}; }
  Times where(const std::function<bool(const T&)>& holds) const {
    std::vector<Interval> parts;
    for (std::size_t index = 0; index < changes.size(); ++index) {
      if (holds(*changes[index])) parts.push_back(span(index));
    }
    return Times(std::move(parts));
  }
  /// The times at which this part of the state changed.
  template <class Part>
  std::vector<Duration> changes_of(Part part) const {
    std::vector<Duration> moments;
    for (std::size_t index = 0; index < changes.size(); ++index) {
      if (index == 0 || std::invoke(part, *changes[index]) != std::invoke(part, *changes[index - 1])) {
        moments.push_back(changes[index]->time);
      }
    }
    return moments;
  }
  /// The first time at or after `from` at which the predicate holds, however briefly; no_end if there is none.
  Duration first(Duration from, const std::function<bool(const T&)>& holds) const {
    if (holds(at(from))) return from;
    const auto found = std::ranges::find_if(changes, [&](const T* state) { return state->time > from && holds(*state); });
    return found == changes.end() ? no_end : (*found)->time;
  }
};

}  // namespace skidpad::suites::health_checks
