/// @file exploration_report.hpp
/// What the exploration of an operator reports to its user: a bug report for each finding, and a summary.
#pragma once

#include "harness/operators/trials/known_findings.hpp"

namespace skidpad::operators {

inline constexpr char annotations_file_name[] = "annotations.txt";

struct ExplorationReport {
  std::string command, version;  ///< of skidpad, as the user calls it
  std::string folder;  ///< of the exploration
  KnownFindings known;
  std::string known_from = "";  ///< the file of `known`, which is never written
  std::string scenario_file = "";  ///< for annotations to point at

  /// Prints a trial that has just failed for the first time, unless the failure is known.
  void tell_suspect(const Ledger& ledger, const TrialEntry& trial) const;
  /// Writes finding.md into the finding's directory and prints it. For a known finding, prints only one line.
  /// @return whether the finding is new
  bool tell_finding(const Ledger& ledger, const OperatorFinding& finding) const;
  /// Prints the summary, brings each finding.md up to date, and writes known.yaml, index.html, junit.xml and annotations.txt.
  /// @return 1 for new findings, otherwise 2 if the exploration is incomplete, otherwise 0
  int tell_summary(const Ledger& ledger) const;
};

}  // namespace skidpad::operators
