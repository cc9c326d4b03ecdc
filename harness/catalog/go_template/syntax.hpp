/// @file syntax.hpp
/// The syntax tree of a Go template, which the parser builds and the execution walks.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "harness/catalog/go_template/value.hpp"

namespace skidpad::catalog::go_template {

struct Pipeline;

/// What a command is made of: 12, "text", .Values.X, $name.Field, printf, (a pipeline).Field
struct Operand {
  enum class Kind {
    constant,
    nil,
    dot,        ///< with fields: .A.B
    variable,   ///< with fields: $x.A
    function,
    pipeline    ///< with fields: (...).A
  };
  Kind kind = Kind::constant;
  Value constant;
  std::string name;                  ///< of a variable, with its $, or of a function
  std::vector<std::string> fields;
  std::shared_ptr<const Pipeline> pipeline;
};

struct Command {
  std::vector<Operand> operands;
};

struct Pipeline {
  std::size_t line = 1;
  std::vector<std::string> variables;  ///< the variables that it sets, with their $
  bool declares = true;                ///< `:=`, not `=`
  std::vector<Command> commands;
};

struct Node {
  enum class Kind {
    text,
    action,
    if_else,
    range,
    with,
    call
  };
  Kind kind = Kind::text;
  std::size_t line = 1;
  std::string text;      ///< the text, or the name of the called template
  Pipeline pipeline;     ///< has no commands if the node has no pipeline
  std::vector<Node> body;
  std::vector<Node> otherwise;
};

struct Syntax {
  std::vector<Node> body;
  std::map<std::string, std::vector<Node>> templates;  ///< by {{define "name"}}
};

/// Throws Mistake.
Syntax parse_template(std::string_view text);

}  // namespace skidpad::catalog::go_template
