/// @file gate_report.hpp
/// Prints the gate's decision for people: the result, the reasons, and what to do next.
#pragma once

#include <iosfwd>
#include <string>
#include <vector>

#include "harness/cli/gate/gate_inputs.hpp"
#include "harness/gate/decision.hpp"

namespace skidpad::cli {

/// Findings of one kind and name are reported together, because a night has hundreds of runs of other templates.
void print_findings(const gate::Decision& decision, std::ostream& out);
void print_decision(const gate::Decision& decision, const gate::Template& subject, const gate::PolicyScope& scope, std::ostream& out);
/// One line for each kind of run, and for what suites left out.
void print_basis(const gate::Basis& basis, const gate::PolicyScope& scope, std::ostream& out);
/// Prints whether the template was run, and which parts were not: one line for each service and reason.
void print_coverage(const gate::Coverage& coverage, std::ostream& out);
/// Prints the decision for a template that is rejected without a run.
void print_mistakes(const gate::Template& subject, const std::vector<gate::Finding>& mistakes, std::ostream& out);
/// For --json. Fields that also occur in a statement have the same names.
Json answer_as_json(const gate::Template& subject, const gate::Decision& decision);
/// @param commands  that make the missing runs
void print_commands(const std::vector<std::string>& commands, std::ostream& out);

}  // namespace skidpad::cli
