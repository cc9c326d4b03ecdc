/// @file dates.hpp
/// A plain state replaces each timestamp with `<time>`. These functions compare what that hides: how far a timestamp, such as an expiry
/// date, is from the moment at which it was written.
#pragma once

#include "harness/operators/baseline/baseline.hpp"
#include "harness/operators/baseline/plain_state.hpp"

namespace skidpad::operators {

/// Unix time; none if the text is not a date. A text without a zone is read as UTC, and a text without a year gets the year of `now`.
std::optional<std::int64_t> seconds_of_date(const std::string& text, std::int64_t now);

/// How many seconds from the newest object's creation a run can have written something.
/// @param elapsed  since the run began
inline std::int64_t leeway_of_dates(runtime::Duration elapsed) { return (elapsed + std::chrono::minutes(1)) / std::chrono::seconds(1); }

/// Sets LearnedStep::dates from the states of undisturbed runs. LearnedStep::lasted_seconds must already be set.
void learn_dates(const std::vector<PlainState>& states, LearnedStep& step);

/// Checks only objects that a controller has written.
/// @param elapsed  since the run began
void add_wrong_dates(std::vector<Difference>& found, const Learned& learned, const LearnedStep& step, const PlainState& state,
                     runtime::Duration elapsed);

}  // namespace skidpad::operators
