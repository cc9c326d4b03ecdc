/// @file object_rule.hpp
/// The one form in which checks and assert files are evaluated: some objects, a test of each, and how many must pass it.
/// Promise: no outcome quotes a value of a Secret.
#pragma once

#include "harness/client/cel/cel_program.hpp"
#include "harness/client/kubernetes/object.hpp"
#include "harness/scenario/objects/object_check.hpp"

namespace skidpad::scenario {

struct TestOutcome {
  enum State {
    met,
    unmet,
    error
  } state = met;
  std::string why{};  ///< follows the object's title: "does not meet `self.x`"; "" if its readiness says it all
};

struct ObjectRule {
  std::string kind, api_version, namespace_name, name, selector;  ///< "" for any
  std::function<TestOutcome(const Json& object)> test;            ///< null: it only has to exist
  std::optional<std::size_t> least, most;                         ///< if both are absent: all must pass, and at least one must exist
  bool may_be_gone = false;                                       ///< all must pass, but there may be none
  std::string origin;                                             ///< "assert.yaml:3"; "" for the scenario
  /// Why an object gives the test nothing to check; "" if it does give it something. Null if the rule need not match any object.
  std::function<std::string(const Json& object)> why_empty{};
};

struct CompiledCheck {
  std::vector<ObjectRule> rules;
  /// Called when all rules hold, with the first object of each. Returns what is wrong, or "".
  std::vector<std::function<std::string(const std::vector<client::ObjectPointer>&)>> across_rules;
  std::vector<std::string> files;  ///< that were read
};

/// Reads the check's files, and throws UsageError for errors in them. The rest of the check must have passed find_problem().
/// @param default_namespace  for a document of an assert file that has neither a namespace, nor a name, nor labels
CompiledCheck compile_check(const ObjectCheck& check, const std::string& default_namespace);

/// A CEL expression that must be true.
class CelTest {
 public:
  /// Throws client::cel::CelError with one line.
  CelTest(std::string text, const std::vector<std::string>& variables);
  TestOutcome operator()(const client::cel::Variables& objects) const;

 private:
  std::string text_;
  client::cel::CelProgram program_;
};

inline bool is_secret_object(const Json& object) { return runtime::text_at(object, {"kind"}) == "Secret"; }

}  // namespace skidpad::scenario
