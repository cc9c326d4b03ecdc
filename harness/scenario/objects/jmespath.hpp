/// @file jmespath.hpp
/// JMESPath, the language of Chainsaw's expressions, with its `$bindings` and arithmetic.
/// Promise: any text compiles or is refused by name, and any evaluation ends within a fixed budget.
/// Not offered: `let`, `$` for the root, `? :`, and the functions that jmespath_functions.cpp lacks.
/// Source: the JMESPath specification.
#pragma once

#include <functional>
#include <set>
#include <stdexcept>

#include "harness/runtime/json.hpp"

namespace skidpad::scenario::jmespath {

struct Error : std::runtime_error {
  using std::runtime_error::runtime_error;
};

using Bindings = std::map<std::string, Json>;

struct Context {
  Bindings bindings;
  std::size_t budget = 50'000'000;  ///< roughly the bytes that evaluation may still produce

  void charge(std::size_t cost);
  void charge_for(const Json& value);
};

/// Throws Error.
using Expression = std::function<Json(const Json& current, Context& context)>;

/// Throws Error. @param known  the bindings that exist; only their names are used
Expression compile(std::string_view text, const Bindings& known);

/// @param arguments  not evaluated yet; the flag is set for those written with `&`
Expression compile_call(const std::string& function, std::vector<std::pair<Expression, bool>> arguments);

}  // namespace skidpad::scenario::jmespath
