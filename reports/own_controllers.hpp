/// @file own_controllers.hpp
/// What all reports say about users' controllers, as plain data. Its texts are not escaped.
/// Promise: its size does not grow with the number of calls.
#pragma once

#include <functional>

#include "reports/reports.hpp"

namespace skidpad::reports {

/// Adjusted limits, and what is not judged.
std::vector<std::string> conduct_notes(const history::RunRecord& record);

struct Excerpt {
  std::string title;
  std::vector<std::string> lines;
};
/// If the run did not pass: the last writes to each stuck object and by each controller, and the ends of the logs of the pods that matter
/// most. For a trial that failed: its bug report.
std::vector<Excerpt> failure_excerpts(const history::RunRecord& record, const check::Judgement& judgement,
                                      const Presentation& presentation);

/// The calls of one pod in one slice of a timeline.
struct CallSlice {
  check::Interval time;
  std::size_t calls = 0, writes = 0, errors = 0, injected = 0;
  std::string example;  ///< the most informative call
};
struct CallLane {
  std::string controller, pod;
  std::map<int, CallSlice> slices;
  std::vector<check::Interval> leading;
};
/// At most eight lanes per controller; the last then stands for all other pods. @param slice_of  negative for a time that is not drawn
std::vector<CallLane> call_lanes(const history::RunRecord& record, const std::function<int(runtime::Duration)>& slice_of);

}  // namespace skidpad::reports
