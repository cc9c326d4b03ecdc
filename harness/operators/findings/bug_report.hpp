/// @file bug_report.hpp
/// A failed trial, described so that the operator's maintainer can act on it without knowing skidpad.
/// Promise: it needs only the run directory. Recorded text is never interpreted, either in Markdown or on a terminal.
#pragma once

#include "reports/own_controllers.hpp"

namespace skidpad::operators {

inline constexpr char bug_report_file_name[] = "finding.md";

struct BugReport {
  std::string title;
  std::vector<std::string> facts;  ///< sentences
  std::vector<reports::Excerpt> sections;

  std::string markdown() const;
  std::string for_terminal() const;
};

/// At most 100 bytes.
std::string short_title(std::string text);
inline bool is_diff(const reports::Excerpt& section) { return !section.lines.empty() && section.lines.front().starts_with("--- "); }

/// None unless the run is a trial that failed, and its files can be read.
/// @param repeated  the symptoms to report; empty: all
std::optional<BugReport> bug_report_of(const std::string& directory, const history::RunRecord& record,
                                       const std::vector<std::string>& repeated = {});

}  // namespace skidpad::operators
