#include <algorithm>

#include "harness/catalog/go_template/functions.hpp"
#include "harness/catalog/go_template/go_template.hpp"
#include "harness/catalog/go_template/syntax.hpp"

namespace skidpad::catalog::go_template {
namespace {

constexpr std::size_t calls_max = 100;

class Execution {
 public:
  Execution(const Syntax& syntax, Value data) : syntax_(syntax) {
    variables_.emplace_back("$", data);
    run(syntax_.body, data);
  }
  std::string take() { return std::move(text_); }

 private:
  void run(const std::vector<Node>& nodes, const Value& dot) {
    const std::size_t visible = variables_.size();
    for (const Node& node : nodes) run(node, dot);
    forget(visible);
  }

  void run(const Node& node, const Value& dot) {
    line_ = node.line;
    if (++steps_ > steps_max) throw Mistake{line_, "takes more than " + std::to_string(steps_max) + " steps"};
    const std::size_t visible = variables_.size();
    switch (node.kind) {
      case Node::Kind::text: write(node.text); return;
      case Node::Kind::action: {
        const Value value = evaluate(node.pipeline, dot);
        if (node.pipeline.variables.empty()) write(value.text());
        return;  // its variables stay visible for the rest of the branch
      }
      case Node::Kind::if_else: {
        const bool is_true = evaluate(node.pipeline, dot).is_true();
        run(is_true ? node.body : node.otherwise, dot);
        break;
      }
      case Node::Kind::with: {
        const Value value = evaluate(node.pipeline, dot);
        value.is_true() ? run(node.body, value) : run(node.otherwise, dot);
        break;
      }
      case Node::Kind::range: run_range(node, dot); break;
      case Node::Kind::call: call(node, dot); break;
    }
    forget(visible);
  }

  void run_range(const Node& node, const Value& dot) {
    Pipeline source = node.pipeline;
    source.variables.clear();
    const Value value = evaluate(source, dot);
    std::vector<std::pair<Value, Value>> items;
    if (const List* list = value.list()) {
      for (const Value& item : list->items) items.emplace_back(int_value(static_cast<std::int64_t>(items.size())), item);
    } else if (const Map* map = value.map(); map != nullptr && !map->is_struct) {
      for (const auto& [key, item] : map->entries) items.emplace_back(Value(key), item);
    } else if (!value.is_nothing()) {
      throw Mistake{node.line, "goes through a value of type " + value.type() + " with {{range}}; expected a list or map"};
    }
    if (items.empty()) return run(node.otherwise, dot);
    const std::size_t visible = variables_.size();
    const std::vector<std::string>& names = node.pipeline.variables;
    for (const auto& [key, item] : items) {
      if (++steps_ > steps_max) throw Mistake{node.line, "takes more than " + std::to_string(steps_max) + " steps"};
      if (names.size() == 1) set_variable(node.pipeline, names[0], item);
      if (names.size() == 2) {
        set_variable(node.pipeline, names[0], key);
        set_variable(node.pipeline, names[1], item);
      }
      run(node.body, item);
      forget(visible);
    }
  }

  void call(const Node& node, const Value& dot) {
    const auto found = syntax_.templates.find(node.text);
    if (found == syntax_.templates.end()) throw Mistake{node.line, "uses the template \"" + node.text + "\", which is not defined"};
    if (++calls_ > calls_max) throw Mistake{node.line, "has more than " + std::to_string(calls_max) + " templates that use each other"};
    const Value value = node.pipeline.commands.empty() ? Value() : evaluate(node.pipeline, dot);
    std::vector<std::pair<std::string, Value>> outside{{"$", value}};
    std::swap(variables_, outside);
    run(found->second, value);
    std::swap(variables_, outside);
    --calls_;
  }

  Value evaluate(const Pipeline& pipeline, const Value& dot) {
    line_ = pipeline.line;
    if (++steps_ > steps_max) throw Mistake{line_, "takes more than " + std::to_string(steps_max) + " steps"};
    Value value;
    for (const Command& command : pipeline.commands) {
      const bool is_first = &command == pipeline.commands.data();
      value = evaluate(command, dot, is_first ? nullptr : &value);
    }
    for (const std::string& name : pipeline.variables) set_variable(pipeline, name, value);
    return value;
  }

  /// @param piped  the result of the command before, which becomes the last argument
  Value evaluate(const Command& command, const Value& dot, const Value* piped) {
    const Operand& first = command.operands.front();
    if (first.kind == Operand::Kind::function) return call_function(first.name, command, dot, piped);
    const bool has_arguments = command.operands.size() > 1 || piped != nullptr;
    if (first.kind == Operand::Kind::nil) throw Mistake{line_, "has nil alone, which is no command"};
    if (has_arguments && first.kind != Operand::Kind::pipeline) throw Mistake{line_, "gives a value to something that is no function"};
    return evaluate(first, dot);
  }

  Value evaluate(const Operand& operand, const Value& dot) {
    switch (operand.kind) {
      case Operand::Kind::constant: return operand.constant;
      case Operand::Kind::nil: return {};
      case Operand::Kind::dot: return field_of(dot, operand.fields);
      case Operand::Kind::variable: return field_of(variable(operand.name), operand.fields);
      case Operand::Kind::pipeline: return field_of(evaluate(*operand.pipeline, dot), operand.fields);
      case Operand::Kind::function: break;
    }
    Command alone;
    alone.operands.push_back(operand);
    return call_function(operand.name, alone, dot, nullptr);
  }

  Value call_function(const std::string& name, const Command& command, const Value& dot, const Value* piped) {
    const std::size_t line = line_;
    const bool ends_early = name == "and" || name == "or";
    std::vector<Value> values;
    for (std::size_t at = 1; at < command.operands.size(); ++at) {
      values.push_back(evaluate(command.operands[at], dot));
      if (ends_early && values.back().is_true() == (name == "or")) return values.back();
    }
    if (piped != nullptr) values.push_back(*piped);
    line_ = line;
    if (ends_early) {
      if (values.empty()) throw Mistake{line_, "calls " + name + " without values"};
      return values.back();
    }
    try {
      Value result = find_function(name)(Arguments(name, std::move(values)));
      pay_for(result);
      return result;
    } catch (Mistake& mistake) {
      if (mistake.line == 0) mistake.line = line;
      throw;
    }
  }

  /// Variables end with the branch that declares them.
  void forget(std::size_t visible) {
    while (variables_.size() > visible) variables_.pop_back();
  }

  /// The results of functions count as steps, so that lists and strings cannot double without end.
  void pay_for(const Value& value) {
    if (const std::string* text = value.as<std::string>()) steps_ += text->size() / 100;
    steps_ += 1;
    if (steps_ > steps_max) throw Mistake{line_, "takes more than " + std::to_string(steps_max) + " steps"};
    if (const List* list = value.list()) {
      for (const Value& item : list->items) pay_for(item);
    }
    if (const Map* map = value.map()) {
      for (const auto& [key, item] : map->entries) pay_for(item);
    }
  }

  Value field_of(Value value, const std::vector<std::string>& fields) const {
    for (const std::string& field : fields) {
      if (value.is_nothing()) return value;
      const Map* map = value.map();
      const auto found = map == nullptr ? std::map<std::string, Value>::const_iterator() : map->entries.find(field);
      if (map == nullptr || (map->is_struct && found == map->entries.end())) {
        throw Mistake{line_, "looks for ." + field + " in a value of type " + value.type() + ", which has no such field"};
      }
      value = found == map->entries.end() ? Value() : Value(found->second);
    }
    return value;
  }

  Value& variable(const std::string& name) {
    const auto found = std::find_if(variables_.rbegin(), variables_.rend(), [&](const auto& known) { return known.first == name; });
    if (found == variables_.rend()) throw Mistake{line_, "uses " + name + ", which is not set"};
    return found->second;
  }

  void set_variable(const Pipeline& pipeline, const std::string& name, const Value& value) {
    if (pipeline.declares) {
      variables_.emplace_back(name, value);
    } else {
      variable(name) = value;
    }
  }

  void write(std::string_view text) {
    if (text_.size() + text.size() > bytes_max) throw Mistake{line_, "gives more than " + std::to_string(bytes_max) + " bytes"};
    text_ += text;
  }

  const Syntax& syntax_;
  std::vector<std::pair<std::string, Value>> variables_;
  std::string text_;
  std::size_t line_ = 1;
  std::size_t steps_ = 0;
  std::size_t calls_ = 0;
};

}  // namespace

runtime::Result<std::string> render(std::string_view text, Value data) {
  try {
    const Syntax syntax = parse_template(text);
    return Execution(syntax, std::move(data)).take();
  } catch (const Mistake& mistake) {
    return runtime::Error(runtime::ErrorCode::invalid, "line " + std::to_string(mistake.line) + ": " + mistake.what);
  }
}

}  // namespace skidpad::catalog::go_template
