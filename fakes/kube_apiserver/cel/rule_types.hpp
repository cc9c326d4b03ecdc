/// @file rule_types.hpp
/// What the real compiler finds wrong with an expression before it has met an object: fields the schema lacks, signs between unlike types,
/// a result of another type than wanted. For the rules of custom resources and those of admission policies and webhooks.
/// Promise: what the real compiler takes is taken here. Types that are not worked out agree with everything.
#pragma once

#include <deque>

#include "harness/client/cel/cel_program.hpp"

namespace skidpad::fakes::kube_apiserver {

class RuleTypes {
 public:
  /// Of a rule of a custom resource.
  /// @param node  of the text; outlives this, as the schema does
  /// @param schema  of self and oldSelf
  /// @param root  self is the whole object, whose kind and name are known without a schema
  RuleTypes(const std::string& text, const client::cel::Node& node, const Json& schema, bool root, bool optional_old);
  /// Of any other expression.
  /// @param variables  their schemas by name; anything_schema for one that may be anything. Outlive this.
  RuleTypes(const std::string& text, const client::cel::Node& node, const Json& variables);
  /// "int", "bool", "string", "dyn"...
  const std::string& result() const { return result_.type; }
  /// As the real compiler writes it: "list(string)", "google.protobuf.Duration"; "" if it is not worked out.
  std::string result_title() const { return result_.known ? title_of(result_) : ""; }
  /// For a variable that stands for this expression.
  Json result_schema() const { return schema_of(result_); }
  /// Empty if all is well.
  const std::string& complaints() const { return complaints_; }
  /// Of a part of the expression.
  const std::string& type_of(const client::cel::Node& node) const { return types_.at(&node).type; }
  /// A point in time or a span of it.
  bool is_time(const client::cel::Node& node) const;
  /// A list whose items are texts.
  bool holds_texts(const client::cel::Node& node) const;
  /// "sets" and its like: no value, but the beginning of a function's name.
  bool is_library(const client::cel::Node& node) const { return type_of(node) == "library"; }
  /// Of self, with the fields that every object has.
  const Json& schema() const { return schema_; }

 private:
  struct Known {
    std::string type = "dyn";
    const Json* schema = nullptr;  ///< of an object, map or list, or of a text or object with a meaning
    bool known = false;            ///< "dyn" that is known may be anything; else it is not worked out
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
  /// The sign or function has no meaning with these operands.
  void complain_of_types(const client::cel::Node& node, const std::string& function, const std::vector<Known>& operands,
                         bool method = false);

  const std::string& text_;
  const Json whole_;  ///< the schema with what every object has; null if self is none
  const Json& schema_;
  std::deque<Json> made_;  ///< schemas of lists that the expression makes
  std::map<const client::cel::Node*, Known> types_;
  std::map<const client::cel::Node*, Known> optionals_;  ///< what is in them
  Known result_;
  std::string complaints_;
};

inline const Json anything_schema = {{"x-kubernetes-int-or-string", true}};

}  // namespace skidpad::fakes::kube_apiserver
