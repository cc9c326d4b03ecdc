/// @file statement.hpp
/// The verdict of the gate as an in-toto statement with the published predicate for test results, so that other tools can read it. Data
/// that the predicate has no field for is in its extension field `skidpad`: docs/reference/formats.md shows all of it.
/// Source: github.com/in-toto/attestation, spec/v1 and spec/predicates/test-result.md.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/gate/basis.hpp"
#include "harness/gate/coverage.hpp"
#include "harness/runtime/json.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::gate {

struct ShownRun {
  std::string name;                ///< "node-loss, sim, v1.32.13, seed 1"
  std::string digest;              ///< of its recorded files, as directory_digest() gives it
  bool is_excused = false;         ///< it passes only because of an exception
  friend bool operator==(const ShownRun&, const ShownRun&) = default;
};

struct Statement {
  std::string template_name;
  std::string template_digest;
  std::string policy_name;
  std::string policy_sha256;
  std::string skidpad_version;
  runtime::WallTime judged_at;
  runtime::WallTime expires;
  std::vector<ShownRun> runs;
  std::string template_release;          ///< "" if the template names none
  std::optional<Basis> basis;            ///< none in statements of the first format, which accepted runs of any release
  std::vector<std::string> left_out;     ///< scenarios of suites, by LeftOut::name
  std::optional<Coverage> coverage;      ///< none in statements from before templates were run
  std::string package_sha256;            ///< of a chart's package, whose files have template_digest
  Json chart;                            ///< as account_of_chart() gives it; null for a template
};

/// The outermost part of any of our statements.
Json in_toto_statement(Json subjects, Json predicate);

Json to_json(const Statement& statement);
/// Refused as statement_kind if the JSON, although signed, is not a statement of this kind.
runtime::Result<Statement> statement_from_json(const Json& json);

}  // namespace skidpad::gate
