/// @file assertion_tree.hpp
/// Compares an object with a partial one, as KUTTL and Chainsaw do: a map may have more keys, and a list must have the same length and
/// order. Chainsaw adds `(expression)` as a key or value, `~.key` for each item, `key->name` to bind a value, and `\text\` for text as it
/// stands.
#pragma once

#include <optional>

#include "harness/scenario/objects/jmespath.hpp"

namespace skidpad::scenario {

struct TreeMismatch {
  std::string path;  ///< ".status.readyReplicas"
  std::string what;  ///< "is 1, expected 2"
};

/// The first difference. Throws jmespath::Error.
using AssertionTree = std::function<std::optional<TreeMismatch>(const Json& actual, jmespath::Context& context)>;

/// Throws jmespath::Error, which quotes the expression.
AssertionTree compile_assertion(const Json& expected, const jmespath::Bindings& known);

/// Replaces each `(expression)` string by its value. The expressions can only use the bindings. Throws jmespath::Error.
Json with_bindings(Json value, const jmespath::Bindings& bindings);

}  // namespace skidpad::scenario
