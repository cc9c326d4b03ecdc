/// @file lexer.hpp
/// Splits a Go template into texts and the tokens of its actions. Drops comments, and the whitespace that `{{-` and `-}}` trim.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/catalog/go_template/value.hpp"

namespace skidpad::catalog::go_template {

struct Token {
  enum class Kind {
    text,        ///< outside of actions
    open,        ///< {{
    close,       ///< }}
    word,        ///< a keyword, a function, true, false, nil
    field,       ///< ".Name"; the text is without the dot
    variable,    ///< "$" or "$name"
    dot,
    constant,
    sign         ///< ( ) | , := =
  };
  Kind kind = Kind::text;
  std::size_t line = 1;
  bool after_space = false;  ///< without a space, a field belongs to the previous token
  std::string text;
  Value constant;
};

/// Throws Mistake.
std::vector<Token> read_tokens(std::string_view text);

}  // namespace skidpad::catalog::go_template
