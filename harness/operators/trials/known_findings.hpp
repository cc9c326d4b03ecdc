/// @file known_findings.hpp
/// The file of `--known`: findings that do not fail an exploration.
/// Promise: a finding is new if even one of its symptoms is not listed for its scenario and its cause.
#pragma once

#include "harness/operators/trials/ledger.hpp"

namespace skidpad::operators {

inline constexpr char known_file_name[] = "known.yaml";
/// The suffix for the cause of a failure that did not repeat. An entry with this suffix accepts no finding.
inline constexpr char unrepeated_suffix[] = "+once";

struct KnownFinding {
  std::string scenario, cause;
  std::vector<std::string> symptoms;
  std::string note;
  friend bool operator==(const KnownFinding&, const KnownFinding&) = default;

  /// Listing the symptom of a condition also covers the symptom of its details.
  bool lists(const std::string& symptom) const;
  /// Whether it lists any symptom of that finding.
  bool is_about(const std::string& explored, const OperatorFinding& finding) const;
};
using KnownFindings = std::vector<KnownFinding>;

/// Throws UsageError with the file, line and field.
KnownFindings parse_known_findings(std::string_view text, const std::string& file);
/// @param file  "" means no known findings
KnownFindings read_known_findings(const std::string& file);
/// Two such texts can be concatenated.
std::string write_known_findings(const KnownFindings& known);

bool is_known(const KnownFindings& known, const std::string& explored, const OperatorFinding& finding);

}  // namespace skidpad::operators
