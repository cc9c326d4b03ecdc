#include "harness/client/cel/cel_program.hpp"

#include "harness/client/cel/access_values.hpp"
#include "harness/client/cel/cel_cost.hpp"
#include "harness/client/cel/cel_parser.hpp"
#include "harness/client/cel/library_values.hpp"

namespace skidpad::client::cel {
namespace {

constexpr const char* optional_key = "\1optional";
constexpr std::uint64_t cost_max = 1'000'000;
constexpr std::uint64_t list_cost = 10;
constexpr std::uint64_t map_cost = 30;

std::string shown_key(const Json& key) { return key.is_string() ? key.get<std::string>() : key.dump(); }

bool truth(const Json& value) {
  if (!value.is_boolean()) throw CelError("no such overload");
  return value.get<bool>();
}

class Evaluation {
 public:
  explicit Evaluation(const Variables& variables) : variables_(variables) {}

  Json run(const Node& node, const Scope* scope) {
    switch (node.kind) {
      case NodeKind::literal: return node.value;
      case NodeKind::identifier: charge(1); return variable(node.name, scope);
      case NodeKind::select: charge(1); return select(run(node.parts[0], scope), node.name, node.optional);
      case NodeKind::present: return present(run(node.parts[0], scope), node.name);
      case NodeKind::index: charge(1); return at(run(node.parts[0], scope), run(node.parts[1], scope), node.optional);
      case NodeKind::call: {
        const std::vector<Json> operands = all(node, 0, scope);
        charge(cost_of_call(node.name, operands));
        return call_function(node.name, operands);
      }
      case NodeKind::method: return method(node, scope);
      case NodeKind::list: charge(list_cost); return Json(all(node, 0, scope));
      case NodeKind::map: {
        charge(map_cost);
        Json value = Json::object();
        for (std::size_t i = 0; i + 1 < node.parts.size(); i += 2) value[shown_key(run(node.parts[i], scope))] = run(node.parts[i + 1], scope);
        return value;
      }
      case NodeKind::ternary: return run(node.parts[truth(run(node.parts[0], scope)) ? 1 : 2], scope);
      case NodeKind::both: return decide(node, false, scope);
      case NodeKind::either: return decide(node, true, scope);
      case NodeKind::comprehension: return comprehend(node, scope);
    }
    throw CelError("no such overload");
  }
  std::uint64_t cost() const { return cost_; }

 private:
  void charge(std::uint64_t cost) {
    cost_ += cost;
    if (cost_ > cost_max) throw CelError(too_costly);
  }
  /// A failure that another operand may make good.
  void keep_first(std::optional<CelError>& first, const CelError& failure) const {
    if (cost_ > cost_max) throw failure;
    if (!first) first.emplace(failure);
  }
  Json variable(const std::string& name, const Scope* scope) {
    for (; scope != nullptr; scope = scope->outer) {
      if (scope->name == name) return scope->value;
    }
    const auto found = variables_.find(name);
    if (found == variables_.end() && is_type_name(name)) return type_value(name);
    if (found == variables_.end()) throw CelError("no such attribute(s): " + name);
    return found->second;
  }
  std::vector<Json> all(const Node& node, std::size_t from, const Scope* scope) {
    std::vector<Json> values;
    for (std::size_t i = from; i < node.parts.size(); ++i) values.push_back(run(node.parts[i], scope));
    return values;
  }
  /// Variables may have these names, too.
  bool is_library(const Node& target, std::string_view name, const Scope* scope) const {
    if (target.kind != NodeKind::identifier || target.name != name || variables_.contains(target.name)) return false;
    while (scope != nullptr && scope->name != name) scope = scope->outer;
    return scope == nullptr;
  }
  Json method(const Node& node, const Scope* scope) {
    const Node& target = node.parts[0];
    if (target.kind == NodeKind::identifier && target.name == "optional") {
      if (node.name == "none") return nothing();
      Json value = run(node.parts.at(1), scope);
      return node.name == "ofNonZeroValue" && (value.empty() || value == false || value == 0 || value == "") ? nothing() : some(std::move(value));
    }
    if (is_library(target, "format", scope)) {
      if (node.name != "named") return named_format(node.name);
      const Json name = run(node.parts.at(1), scope);
      return name.is_string() && is_named_format(name.get<std::string>()) ? some(named_format(name.get<std::string>())) : nothing();
    }
    if (is_library(target, "ip", scope) && node.name == "isCanonical") {
      const Json text = run(node.parts.at(1), scope);
      if (!text.is_string()) throw CelError("no such overload");
      return is_canonical_ip(text.get<std::string>());
    }
    if (target.kind == NodeKind::identifier && target.name == "sets") return compare_sets(node.name, all(node, 1, scope));
    std::vector<Json> operands = all(node, 0, scope);
    charge(cost_of_call(node.name, operands));
    const Json object = std::move(operands.front());
    operands.erase(operands.begin());
    if (auto result = call_access_method(object, node.name, operands, variables_.may)) return std::move(*result);
    return call_method(object, node.name, operands);
  }
  static Json compare_sets(const std::string& name, const std::vector<Json>& sets) {
    if (sets.size() != 2 || !sets[0].is_array() || !sets[1].is_array()) throw CelError("no such overload");
    const auto has = [](const Json& set, const Json& item) { return std::find(set.begin(), set.end(), item) != set.end(); };
    const auto holds = [&](const Json& set, const Json& other) { return std::all_of(other.begin(), other.end(), [&](const Json& item) { return has(set, item); }); };
    if (name == "contains") return holds(sets[0], sets[1]);
    if (name == "equivalent") return holds(sets[0], sets[1]) && holds(sets[1], sets[0]);
    if (name == "intersects") return std::any_of(sets[0].begin(), sets[0].end(), [&](const Json& item) { return has(sets[1], item); });
    throw CelError("no such overload");
  }
  static Json select(const Json& value, const std::string& field, bool optional) {
    if (const Json* inside = optional_of(value)) {
      if (inside->empty()) return nothing();
      return select((*inside)[0], field, true);
    }
    const bool has = value.is_object() && value.contains(field);
    if (optional) return has ? some(value[field]) : nothing();
    if (!has) throw CelError(value.is_array() ? "no such overload" : "no such key: " + field);
    return value[field];
  }
  static Json present(const Json& value, const std::string& field) {
    if (const Json* inside = optional_of(value)) return !inside->empty() && (*inside)[0].is_object() && (*inside)[0].contains(field);
    if (value.is_array()) throw CelError("no such overload");
    return value.is_object() && value.contains(field);
  }
  static Json at(const Json& value, const Json& index, bool optional) {
    if (const Json* inside = optional_of(value)) {
      if (inside->empty()) return nothing();
      return at((*inside)[0], index, true);
    }
    if (value.is_array() && index.is_number()) {
      const double position = index.get<double>();
      const bool inside = position >= 0 && position < static_cast<double>(value.size());
      if (optional) return inside ? some(value[static_cast<std::size_t>(position)]) : nothing();
      if (!inside) throw CelError("index out of bounds: " + index.dump());
      return value[static_cast<std::size_t>(position)];
    }
    if (value.is_array()) throw CelError("no such overload");
    return select(value, shown_key(index), optional);
  }
  /// A side that fails does not matter where another one decides.
  Json decide(const Node& node, bool decisive, const Scope* scope) {
    std::optional<CelError> failure;
    for (const Node& part : node.parts) {
      try {
        if (truth(run(part, scope)) == decisive) return decisive;
      } catch (const CelError& error) {
        keep_first(failure, error);
      }
    }
    if (failure) throw *failure;
    return !decisive;
  }
  Json comprehend(const Node& node, const Scope* scope) {
    const Json range = run(node.parts[0], scope);
    const auto with = [&](const Json& item, std::size_t part) {
      if (part == 1) charge(cost_of_step(node.name));
      const Scope inner{node.variable, item, scope};
      return run(node.parts[part], &inner);
    };
    if (node.name == "optMap") {
      const Json* inside = optional_of(range);
      if (inside == nullptr) throw CelError("no such overload");
      return inside->empty() ? nothing() : some(with((*inside)[0], 1));
    }
    Json items = range;
    if (range.is_object()) {
      items = Json::array();
      for (const auto& [key, value] : range.items()) items.push_back(key);
    }
    if (!items.is_array()) throw CelError("no such overload");
    const std::string& name = node.name;
    if (name == "all" || name == "exists") {
      const bool decisive = name == "exists";
      std::optional<CelError> failure;
      for (const Json& item : items) {
        try {
          if (truth(with(item, 1)) == decisive) return decisive;
        } catch (const CelError& error) {
          keep_first(failure, error);
        }
      }
      if (failure) throw *failure;
      return !decisive;
    }
    if (name == "exists_one") {
      std::size_t count = 0;
      for (const Json& item : items) count += truth(with(item, 1)) ? 1 : 0;
      return count == 1;
    }
    Json result = Json::array();
    for (const Json& item : items) {
      if (name == "filter") {
        if (truth(with(item, 1))) result.push_back(item);
      } else if (node.parts.size() == 2) {
        result.push_back(with(item, 1));
      } else if (truth(with(item, 1))) {
        result.push_back(with(item, 2));
      }
    }
    return result;
  }

  const Variables& variables_;
  std::uint64_t cost_ = 0;
};

/// @param complaints  of every name that nobody declared
void check_names(const Node& node, const std::string& text, std::vector<std::string>& known, std::string& complaints) {
  const bool library = node.name == "optional" || node.name == "sets" || node.name == "format" || node.name == "ip" || is_type_name(node.name);
  const bool unknown_variable = node.kind == NodeKind::identifier && std::find(known.begin(), known.end(), node.name) == known.end() && !library;
  const bool unknown_function = node.kind == NodeKind::call && !is_function(node.name);
  if (unknown_variable || unknown_function) complaints += (complaints.empty() ? "" : "\n") + complaint(text, node.at, "undeclared reference to '" + node.name + "' (in container '')");
  if (node.kind != NodeKind::comprehension) {
    for (const Node& part : node.parts) check_names(part, text, known, complaints);
    return;
  }
  check_names(node.parts[0], text, known, complaints);
  known.push_back(node.variable);
  for (std::size_t i = 1; i < node.parts.size(); ++i) check_names(node.parts[i], text, known, complaints);
  known.pop_back();
}

bool speaks_of(const Node& node, const std::string& name) {
  if (node.kind == NodeKind::identifier && node.name == name) return true;
  return std::any_of(node.parts.begin(), node.parts.end(), [&](const Node& part) { return speaks_of(part, name); });
}

}  // namespace

Json some(Json value) { return Json{{optional_key, Json::array({std::move(value)})}}; }

const Json& nothing() {
  static const Json none = {{optional_key, Json::array()}};
  return none;
}

const Json* optional_of(const Json& value) {
  if (!value.is_object()) return nullptr;
  const auto found = value.find(optional_key);
  return found == value.end() ? nullptr : &*found;
}

std::string complaint(const std::string& text, std::size_t at, const std::string& message) {
  const std::size_t start = at == 0 ? 0 : text.rfind('\n', at - 1) + 1;
  std::string line = text.substr(start, text.find('\n', start) - start);
  std::replace(line.begin(), line.end(), '\t', ' ');
  const auto line_number = 1 + std::count(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(start), '\n');
  const auto is_wide = [&](std::size_t i) { return i < text.size() && static_cast<unsigned char>(text[i]) >= 0x80; };
  std::size_t column = 1;
  std::string marks;
  for (std::size_t i = start; i < at; ++i) {
    if (is_wide(i) && (static_cast<unsigned char>(text[i]) & 0xC0) == 0x80) continue;  // the rest of a character
    marks += is_wide(i) ? "．" : ".";
    ++column;
  }
  return "ERROR: <input>:" + std::to_string(line_number) + ":" + std::to_string(column) + ": " + message + "\n | " + line + "\n | " + marks + (is_wide(at) ? "＾" : "^");
}

CelProgram CelProgram::compile(const std::string& text, const std::vector<std::string>& declared) {
  CelProgram program;
  program.root_ = parse_expression(text);
  std::vector<std::string> known = declared;
  std::string complaints;
  check_names(program.root_, text, known, complaints);
  if (!complaints.empty()) throw CelError(complaints);
  return program;
}

Json CelProgram::evaluate(const Variables& variables, Budget* budget) const {
  Evaluation evaluation(variables);
  std::optional<CelError> failure;
  Json result;
  try {
    result = evaluation.run(root_, nullptr);
  } catch (const CelError& error) {
    failure.emplace(error);
  }
  if (budget != nullptr) {
    budget->is_spent = evaluation.cost() > budget->left;
    if (budget->is_spent) throw CelError("validation failed due to running out of cost budget, no further validation rules will be run");
    budget->left -= evaluation.cost();
  }
  if (failure) throw *failure;
  return result;
}

bool CelProgram::mentions(const std::string& variable) const { return speaks_of(root_, variable); }

}  // namespace skidpad::client::cel
