#include "harness/scenario/objects/assertion_tree.hpp"

#include "harness/client/cel/text_patterns.hpp"
#include "harness/runtime/printable.hpp"

namespace skidpad::scenario {
namespace assertion_trees {
namespace {

using jmespath::Bindings;
using jmespath::Context;
using jmespath::Expression;
using Found = std::optional<TreeMismatch>;

bool is_between(const std::string& text, char first, char last) { return text.size() > 2 && text.front() == first && text.back() == last; }
std::string unescaped(const std::string& text) { return is_between(text, '\\', '\\') ? text.substr(1, text.size() - 2) : text; }

std::string shortened(const std::string& text) {
  constexpr std::size_t length_max = 120;
  return runtime::printable(text.size() > length_max ? text.substr(0, length_max) + "..." : text);
}
std::string shown(const Json& value) { return shortened(value.dump(-1, ' ', false, Json::error_handler_t::replace)); }
Found differs(const Json& actual, const std::string& expected) {
  return TreeMismatch{
      "", "is " + (actual.is_structured() ? std::string("an ") + actual.type_name() : shown(actual)) + ", expected " + expected};
}

Found below(const std::string& step, Found found) {
  if (found) found->path.insert(0, step);
  return found;
}

/// Null for plain text.
Expression expression_in(const std::string& text, const Bindings& known) {
  if (!is_between(text, '(', ')')) return nullptr;
  try {
    if (text.starts_with("(cel;")) throw jmespath::Error("CEL is supported only in the scenario's key `cel`");
    const std::size_t start = text.starts_with("(jp;") ? 4 : 1;
    return jmespath::compile(std::string_view(text).substr(start, text.size() - start - 1), known);
  } catch (const jmespath::Error& error) {
    throw jmespath::Error(shortened(text) + ": " + error.what());
  }
}

AssertionTree leaf(const Json& expected, const Bindings& known) {
  Expression expression = expected.is_string() ? expression_in(expected.get<std::string>(), known) : nullptr;
  Json plain = expected.is_string() ? Json(unescaped(expected.get<std::string>())) : expected;
  return [expression = std::move(expression), plain = std::move(plain)](const Json& actual, Context& context) {
    const Json wanted = expression ? expression(actual, context) : plain;
    return actual == wanted ? Found() : differs(actual, shown(wanted));
  };
}

AssertionTree list(const Json& expected, const Bindings& known) {
  std::vector<AssertionTree> items;
  for (const Json& item : expected) items.push_back(compile_assertion(item, known));
  return [items = std::move(items)](const Json& actual, Context& context) -> Found {
    if (!actual.is_array()) return differs(actual, "a list");
    if (actual.size() != items.size()) {
      return TreeMismatch{"", "has " + std::to_string(actual.size()) + " items, expected " + std::to_string(items.size())};
    }
    for (std::size_t i = 0; i < items.size(); ++i) {
      if (Found found = items[i](actual[i], context)) return below("[" + std::to_string(i) + "]", std::move(found));
    }
    return std::nullopt;
  };
}

/// The name has this value only inside the tree.
Found check_bound(const std::string& name, const Json& value, const AssertionTree& tree, const Json& actual, Context& context) {
  if (name.empty()) return tree(actual, context);
  Json outer = std::exchange(context.bindings[name], value);
  Found found = tree(actual, context);
  context.bindings[name] = std::move(outer);
  return found;
}

AssertionTree for_each_item(AssertionTree tree, const std::string& index_name) {
  return [tree = std::move(tree), index_name](const Json& actual, Context& context) -> Found {
    if (!actual.is_structured()) return differs(actual, "a list or map");
    std::size_t index = 0;
    for (const auto& [key, item] : actual.items()) {
      const Json place = actual.is_array() ? Json(index++) : Json(key);
      if (Found found = check_bound(index_name, place, tree, item, context)) return below("[" + key + "]", std::move(found));
    }
    return std::nullopt;
  };
}

/// @param written  "~index.(expression)->binding", of which only the middle is required
AssertionTree member(const std::string& written, const Json& expected, Bindings known) {
  const std::string each = client::cel::first_match(written, R"(^~\w*\.)"), arrow = client::cel::first_match(written, R"(\s*->\s*\w+$)");
  const std::string key = written.substr(each.size(), written.size() - each.size() - arrow.size());
  const std::string index_name = client::cel::first_match(each, R"(\w+)"), binding = client::cel::first_match(arrow, R"(\w+)");
  Expression expression = expression_in(key, known);
  known.insert({{index_name, Json()}, {binding, Json()}});
  AssertionTree tree = compile_assertion(expected, known);
  if (!each.empty()) tree = for_each_item(std::move(tree), index_name);
  return [expression = std::move(expression), tree = std::move(tree), key = unescaped(key), binding, may_be_absent = expected.is_null()](
             const Json& actual, Context& context) -> Found {
    if (!expression && !may_be_absent && !actual.contains(key)) return TreeMismatch{"." + key, "is missing"};
    const Json computed = expression ? expression(actual, context) : Json();
    const Json& value = expression ? computed : runtime::find(actual, {key});
    return below("." + key, check_bound(binding, value, tree, value, context));
  };
}

AssertionTree map(const Json& expected, const Bindings& known) {
  std::vector<AssertionTree> members;
  for (const auto& [key, value] : expected.items()) members.push_back(member(key, value, known));
  return [members = std::move(members)](const Json& actual, Context& context) -> Found {
    if (members.empty() && actual.is_null()) return differs(actual, "a value");
    for (const AssertionTree& one : members) {
      if (Found found = one(actual, context)) return found;
    }
    return std::nullopt;
  };
}

}  // namespace
}  // namespace assertion_trees

AssertionTree compile_assertion(const Json& expected, const jmespath::Bindings& known) {
  if (expected.is_object()) return assertion_trees::map(expected, known);
  return expected.is_array() ? assertion_trees::list(expected, known) : assertion_trees::leaf(expected, known);
}

Json with_bindings(Json value, const jmespath::Bindings& bindings) {
  if (value.is_structured()) {
    for (Json& item : value) item = with_bindings(std::move(item), bindings);
  }
  if (!value.is_string()) return value;
  jmespath::Context context{bindings};
  const jmespath::Expression expression = assertion_trees::expression_in(value.get<std::string>(), bindings);
  return expression ? expression(Json::object(), context) : Json(assertion_trees::unescaped(value.get<std::string>()));
}

}  // namespace skidpad::scenario
