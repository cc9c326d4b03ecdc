/// @file rule_types.hpp
/// The errors that the real CEL compiler finds in an expression before evaluating it: fields that the schema lacks, operators between
/// different types, and a result of the wrong type. For the rules of custom resources, admission policies and webhooks.
/// Promise: whatever the real compiler accepts is accepted here. Types that are not inferred are compatible with everything.
#pragma once

#include <deque>

#include "harness/client/cel/cel_program.hpp"

namespace skidpad::fakes::kube_apiserver {

class RuleTypes {
 public:
  /// Checks a rule of a custom resource.
  /// @param node  the parsed text; it and the schema must outlive this object
  /// @param schema  of self and oldSelf
  /// @param root  self is the whole object, whose kind and name are known without a schema
  RuleTypes(const std::string& text, const client::cel::Node& node, const Json& schema, bool root, bool optional_old);
  /// Checks any other expression.
  /// @param variables  their schemas by name; anything_schema for one that may be anything. Must outlive this object.
  RuleTypes(const std::string& text, const client::cel::Node& node, const Json& variables);
  /// "int", "bool", "string", "dyn"...
  const std::string& result() const { return result_.type; }
  /// As the real compiler writes it: "list(string)", "google.protobuf.Duration"; "" if it is not inferred.
  std::string result_title() const { return result_.known ? title_of(result_) : ""; }
  /// The schema for a variable that stands for this expression.
  Json result_schema() const { return schema_of(result_); }
  /// Empty if there are no errors.
  const std::string& complaints() const { return complaints_; }
  /// The type of a subexpression.
  const std::string& type_of(const client::cel::Node& node) const { return types_.at(&node).type; }
  /// A timestamp or a duration.
  bool is_time(const client::cel::Node& node) const;
  /// A list whose items are texts.
  bool holds_texts(const client::cel::Node& node) const;
  /// Whether the node is a prefix of a function's name, such as "sets", rather than a value.
  bool is_library(const client::cel::Node& node) const { return type_of(node) == "library"; }
  /// The schema of self, with the fields that every object has.
  const Json& schema() const { return schema_; }

 private:
  struct Known {
    std::string type = "dyn";
    const Json* schema = nullptr;  ///< of an object, map or list, or of a text or object with a meaning
    bool known = false;            ///< if true, "dyn" may be anything; if false, the type was not inferred
  };
  struct Names {
    std::string name;
    Known known;
    const Names* outer;
  };

  static Known known_of(const Json& schema);
  static Json schema_of(const Known& known);
  static std::string title_of(const Known& known, bool short_title = false);
  Known list_of(const Known& item);
  Known result_of_method(const client::cel::Node& node, const std::vector<Known>& operands);
  Known of(const client::cel::Node& node, const Names* names);
  Known judge(const client::cel::Node& node, const Names* names);
  /// A value of the authorizer library.
  Known access_step(const std::string& title);
  Known field_of(const client::cel::Node& node, const Known& object);
  Known call(const client::cel::Node& node, const Names* names);
  Known comprehension(const client::cel::Node& node, const Names* names);
  Known choice(const client::cel::Node& node, const Names* names);
  void need_bool(const client::cel::Node& node, const Known& known);
  void complain(const client::cel::Node& node, const std::string& message);
  /// Reports that the operator or function is not defined for these operands.
  void complain_of_types(const client::cel::Node& node, const std::string& function, const std::vector<Known>& operands,
                         bool method = false);

  const std::string& text_;
  const Json whole_;  ///< the schema plus the fields of every object; null if self is not an object of the API
  const Json& schema_;
  std::deque<Json> made_;  ///< schemas of lists that the expression makes
  std::map<const client::cel::Node*, Known> types_;
  std::map<const client::cel::Node*, Known> optionals_;  ///< the types inside optional values
  Known result_;
  std::string complaints_;
};

inline const Json anything_schema = {{"x-kubernetes-int-or-string", true}};

}  // namespace skidpad::fakes::kube_apiserver
