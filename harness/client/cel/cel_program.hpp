/// @file cel_program.hpp
/// The Common Expression Language over JSON values, for rules of custom resources, admission policies and match conditions of webhooks.
/// Offered: the operators, all macros (has, all, exists, exists_one, map, filter), optionals (.?, orValue, hasValue), text and list functions of
/// the Kubernetes libraries, sets, quantities, durations and timestamps in comparisons, addresses, networks, URLs and named formats.
/// Not offered: static types (those of custom resources: rule_types.hpp).
/// Source: the CEL language definition and the Kubernetes documentation of its libraries.
#pragma once

#include <exception>
#include <functional>
#include <memory>

#include "harness/runtime/json.hpp"

namespace skidpad::client::cel {

/// What the real evaluator says: "no such key: x", "index out of bounds: 3". Or, from compile(), what is wrong with the text.
class CelError : public std::exception {
 public:
  explicit CelError(std::string message) : message(std::move(message)) {}
  const char* what() const noexcept override { return message.c_str(); }
  std::string message;
};

enum class NodeKind { literal, identifier, select, present, index, call, method, list, map, ternary, both, either, comprehension };

struct Node {
  NodeKind kind = NodeKind::literal;
  std::string name;      ///< identifier, field, function, or macro
  std::string variable;  ///< of a macro
  bool optional = false; ///< .? and [?
  Json value;            ///< of a literal
  std::size_t at = 0;    ///< where the real compiler sees it: the first letter of a name, the sign of an operator, the dot before a field, the bracket of a call
  std::vector<Node> parts;
};

struct Scope {
  const std::string& name;
  const Json& value;
  const Scope* outer;
};

/// Whether somebody may do something: group, resource, subresource, namespace, name, or path; verb; account, if it is not the user of the
/// request. The answer has `allowed` and `reason`.
using AccessCheck = std::function<Json(const Json& wanted)>;

struct Variables : std::map<std::string, Json> {
  using std::map<std::string, Json>::map;
  AccessCheck may;  ///< needed where there is an `authorizer`
};

/// What evaluations may cost together: those for one object, or for one binding of a policy.
struct Budget {
  std::uint64_t left = 10'000'000;
  bool is_spent = false;
};

/// What an evaluation fails with that costs too much by itself.
inline constexpr const char* too_costly = "operation cancelled: actual cost limit exceeded";

class CelProgram {
 public:
  /// @param declared  the variables a text may speak of. Throws CelError.
  static CelProgram compile(const std::string& text, const std::vector<std::string>& declared);
  /// Throws CelError, also if it costs too much: by itself, or more than the budget holds.
  Json evaluate(const Variables& variables, Budget* budget = nullptr) const;
  bool mentions(const std::string& variable) const;
  const Node& root() const { return root_; }

 private:
  Node root_;
};

/// "ERROR: <input>:1:6: ..." with the line it is about and a mark below it.
/// @param at  position in the text, from 0
std::string complaint(const std::string& text, std::size_t at, const std::string& message);

/// Calls by name, after the operands are known. Throws CelError.
Json call_function(const std::string& name, const std::vector<Json>& arguments);
Json call_method(const Json& target, const std::string& name, const std::vector<Json>& arguments);
bool is_function(const std::string& name);
/// Of any value but an `authorizer`.
bool is_method(const std::string& name);
/// "string", "int": names that stand for types in rules, and their values.
bool is_type_name(const std::string& name);
Json type_value(const std::string& name);

/// A value that may be missing, as JSON cannot say it.
Json some(Json value);
const Json& nothing();
/// Null if it is no optional; else the list of its none or one values.
const Json* optional_of(const Json& value);

}  // namespace skidpad::client::cel
