/// @file exploration_pages.hpp
/// An exploration as a page, as JUnit, and as annotations for GitHub Actions.
/// Promise: pure text from data, with all recorded text escaped. The page is one file that loads nothing. None of them is green unless the
/// exit code is 0.
#pragma once

#include "harness/operators/findings/bug_report.hpp"
#include "harness/operators/trials/known_findings.hpp"

namespace skidpad::operators {

struct ExplorationPicture {
  struct Finding {
    OperatorFinding it;
    BugReport report;
    bool is_new = true;
  };

  const Ledger& ledger;
  std::string counts;  ///< of trials and runs, in one line
  std::vector<std::string> gaps;
  std::string scenario_file;
  std::vector<std::string> untested{};
  std::vector<Finding> findings{};

  check::Verdict verdict() const;
};

/// "passed", "failed", "suspect", "not reached", ...
std::string state_in_words(const TrialEntry& trial);

std::string exploration_html(const ExplorationPicture& picture);
/// One test case for each finding, for each gap, and for each other trial, except extra ones that were not run.
std::string exploration_junit(const ExplorationPicture& picture);
/// An error for each new finding, as many as GitHub shows, and one if the exploration is incomplete.
std::string exploration_annotations(const ExplorationPicture& picture);

}  // namespace skidpad::operators
