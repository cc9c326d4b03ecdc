#include "harness/scenario/objects/jmespath.hpp"

#include <charconv>
#include <cmath>

namespace skidpad::scenario::jmespath {
namespace {

constexpr int terms_max = 300;  // bounds the depth of parser and evaluation
constexpr int comparison_power = 5, flatten_power = 9, wildcard_power = 20, filter_power = 21, dot_power = 40, not_power = 45;

struct Sign {
  std::string_view text;
  int power = 0;
};
/// A longer sign comes before a sign that is its prefix.
constexpr Sign signs[] = {{"||", 2},
                          {"|", 1},
                          {"&&", 3},
                          {"==", comparison_power},
                          {"!=", comparison_power},
                          {"<=", comparison_power},
                          {">=", comparison_power},
                          {"<", comparison_power},
                          {">", comparison_power},
                          {"+", 6},
                          {"-", 6},
                          {"*", 7},
                          {"/", 7},
                          {"%", 7},
                          {"[]", flatten_power},
                          {"[?", filter_power},
                          {".", dot_power},
                          {"[", 55}};

bool is_truthy(const Json& value) { return value != false && value != "" && !value.empty(); }

Json itself(const Json& value, Context&) { return value; }

Expression constant(Json value) {
  return [value = std::move(value)](const Json&, Context&) { return value; };
}

Expression then(Expression first, Expression second) {
  return [first = std::move(first), second = std::move(second)](const Json& value, Context& context) {
    return second(first(value, context), context);
  };
}

Expression metered(Expression inner) {
  return [inner = std::move(inner)](const Json& value, Context& context) {
    Json result = inner(value, context);
    context.charge_for(result);
    return result;
  };
}

Json flattened(const Json& list, Context&) {
  if (!list.is_array()) return nullptr;
  Json flat = Json::array();
  for (const Json& item : list) {
    if (item.is_array()) flat.insert(flat.end(), item.begin(), item.end());
    else flat.push_back(item);
  }
  return flat;
}

Json members(const Json& object, Context&) { return object.is_object() ? Json(Json::array_t(object.begin(), object.end())) : Json(); }

Json sliced(const Json& list, std::optional<int> start, std::optional<int> stop, int step) {
  if (list.is_string()) throw Error("slices of strings are not supported");
  if (!list.is_array()) return nullptr;
  const std::int64_t size = std::ssize(list), lowest = step < 0 ? -1 : 0, highest = size + lowest;
  const auto place = [&](std::optional<int> given, bool at_top) {
    return given ? std::clamp<std::int64_t>(*given < 0 ? *given + size : *given, lowest, highest) : at_top ? highest : lowest;
  };
  Json part = Json::array();
  for (std::int64_t at = place(start, step < 0), end = place(stop, step > 0); step > 0 ? at < end : at > end; at += step) {
    part.push_back(list[static_cast<std::size_t>(at)]);
  }
  return part;
}

Json calculated(std::string_view sign, const Json& left, const Json& right) {
  if (sign == "==" || sign == "!=") return (left == right) == (sign == "==");
  if (!left.is_number() || !right.is_number()) return nullptr;
  const double a = left.get<double>(), b = right.get<double>();
  switch (sign.front()) {
    case '<': return sign == "<" ? a < b : a <= b;
    case '>': return sign == ">" ? a > b : a >= b;
    case '+': return a + b;
    case '-': return a - b;
    case '*': return a * b;
    default:
      if (b == 0) throw Error("division by zero");
      return sign == "/" ? a / b : std::fmod(a, b);
  }
}

class Parser {
 public:
  Parser(std::string_view text, const Bindings& known) : rest_(text), known_(known) {}

  Expression whole() {
    Expression result = expression(0);
    if (!rest_.empty()) refuse("an operator");
    return result;
  }

 private:
  [[noreturn]] void refuse(std::string_view wanted) const {
    throw Error(std::string(wanted) + " is missing " +
                (rest_.empty() ? "at the end" : "before `" + std::string(rest_.substr(0, 20)) + "`"));
  }
  void skip_space() { rest_.remove_prefix(std::min(rest_.find_first_not_of(" \t\r\n"), rest_.size())); }
  bool sees(std::string_view text) {
    skip_space();
    return rest_.starts_with(text);
  }
  bool take(std::string_view text) {
    if (!sees(text)) return false;
    rest_.remove_prefix(text.size());
    return true;
  }
  void need(std::string_view text) {
    if (!take(text)) refuse("`" + std::string(text) + "`");
  }
  Sign next_sign() {
    const auto* const found = std::ranges::find_if(signs, [this](const Sign& sign) { return sees(sign.text); });
    return found == std::end(signs) ? Sign{} : *found;
  }
  void count_term() {
    if (++terms_ > terms_max) throw Error("it has more than " + std::to_string(terms_max) + " terms");
  }

  /// Up to the closing quote. A backslash before one is dropped, except in double quotes, whose text is JSON.
  std::string quoted(char quote) {
    std::string text;
    for (; !rest_.empty() && rest_.front() != quote; rest_.remove_prefix(1)) {
      if (rest_.front() == '\\' && rest_.size() > 1) {
        rest_.remove_prefix(1);
        if (rest_.front() != quote || quote == '"') text += '\\';
      }
      text += rest_.front();
    }
    need({&quote, 1});
    return text;
  }
  static Json literal(const std::string& text) {
    auto value = runtime::parse_json(text, terms_max);
    if (!value) throw Error("`" + text + "` is not JSON");
    return std::move(value.value());
  }
  std::string name() {
    if (take("\"")) return literal('"' + quoted('"') + '"').get<std::string>();
    const std::string word(rest_.begin(), std::ranges::find_if(rest_, [](unsigned char c) { return std::isalnum(c) == 0 && c != '_'; }));
    if (word.empty()) refuse("a name");
    if (word.front() <= '9') throw Error("the number " + word + " needs backticks");
    rest_.remove_prefix(word.size());
    return word;
  }
  std::optional<int> number() {
    skip_space();
    int value = 0;
    const auto [end, error] = std::from_chars(rest_.data(), rest_.data() + rest_.size(), value);
    if (error != std::errc()) return std::nullopt;
    rest_.remove_prefix(static_cast<std::size_t>(end - rest_.data()));
    return value;
  }

  Expression expression(int power) {
    count_term();
    Expression left = operand();
    for (Sign sign = next_sign(); sign.power > power; sign = next_sign()) {
      count_term();
      if (sign.text.front() == '[') left = then(std::move(left), bracket(false));
      else left = operation(std::move(left), sign);
    }
    return metered(std::move(left));
  }

  Expression operation(Expression left, Sign sign) {
    need(sign.text);
    Expression right = sign.text == "." ? after_dot(dot_power) : expression(sign.power);
    if (sign.text == "." || sign.text == "|") return then(std::move(left), std::move(right));
    return [left = std::move(left), right = std::move(right), text = sign.text](const Json& value, Context& context) {
      Json first = left(value, context);
      if (text == "||" || text == "&&") return is_truthy(first) == (text == "||") ? first : right(value, context);
      return calculated(text, first, right(value, context));
    };
  }

  Expression after_dot(int power) {
    if (take("{")) return multiselect_map();
    return take("[") ? multiselect_list() : expression(power);
  }

  Expression operand() {
    if (take("@")) return itself;
    if (take("'")) return constant(quoted('\''));
    if (take("`")) return constant(literal(quoted('`')));
    if (take("!")) return then(expression(not_power), [](const Json& value, Context&) { return Json(!is_truthy(value)); });
    if (take("*")) return then(members, projection(wildcard_power));
    if (take("$")) return binding(name());
    if (take("{")) return multiselect_map();
    if (sees("[")) return bracket(true);
    if (take("(")) {
      Expression inner = expression(0);
      need(")");
      return inner;
    }
    const std::string word = name();
    if (take("(")) return call(word);
    if (word == "let" && sees("$")) throw Error("`let` is not supported");
    return [word](const Json& value, Context&) { return runtime::find(value, {word}); };
  }

  Expression binding(const std::string& word) const {
    if (!known_.contains(word)) {
      throw Error(word == "namespace" ? "$namespace needs the key `namespace` beside the file in the scenario"
                                      : "the binding $" + word + " is not defined");
    }
    return [word](const Json&, Context& context) { return context.bindings[word]; };
  }

  Expression call(const std::string& function) {
    std::vector<std::pair<Expression, bool>> arguments;
    while (!take(")")) {
      if (!arguments.empty()) need(",");
      const bool is_reference = take("&");
      arguments.emplace_back(expression(0), is_reference);
    }
    return compile_call(function, std::move(arguments));
  }

  /// Applies what follows to each item of a list that passes the filter.
  Expression projection(int power, Expression filter = nullptr) {
    Expression each = itself;
    if (next_sign().power > flatten_power) each = take(".") ? after_dot(power) : expression(power);
    return [each = std::move(each), filter = std::move(filter)](const Json& list, Context& context) {
      if (!list.is_array()) return Json();
      Json results = Json::array();
      for (const Json& item : list) {
        if (filter && !is_truthy(filter(item, context))) continue;
        if (Json result = each(item, context); !result.is_null()) results.push_back(std::move(result));
      }
      return results;
    };
  }

  Expression bracket(bool may_be_list) {
    if (take("[]")) return then(flattened, projection(flatten_power));
    if (take("[*]")) return projection(wildcard_power);
    if (take("[?")) {
      Expression filter = expression(0);
      need("]");
      return projection(filter_power, std::move(filter));
    }
    need("[");
    const std::optional<int> index = number();
    if (take(":")) return slice(index);
    if (!index && may_be_list) return multiselect_list();
    if (!index) refuse("an index");
    need("]");
    return [index = *index](const Json& list, Context&) {
      const auto at = static_cast<std::size_t>(index < 0 ? index + std::ssize(list) : index);
      return list.is_array() && at < list.size() ? list[at] : Json();
    };
  }

  Expression slice(std::optional<int> start) {
    const std::optional<int> stop = number();
    const int step = take(":") ? number().value_or(1) : 1;
    if (step == 0) throw Error("the step of a slice is 0");
    need("]");
    return then([=](const Json& list, Context&) { return sliced(list, start, stop, step); }, projection(wildcard_power));
  }

  Expression multiselect_list() {
    std::vector<Expression> parts;
    do {
      parts.push_back(expression(0));
    } while (take(","));
    need("]");
    return [parts = std::move(parts)](const Json& value, Context& context) {
      Json list;
      if (value.is_null()) return list;
      for (const Expression& part : parts) list.push_back(part(value, context));
      return list;
    };
  }

  Expression multiselect_map() {
    std::map<std::string, Expression> parts;
    do {
      const std::string key = name();
      need(":");
      parts[key] = expression(0);
    } while (take(","));
    need("}");
    return [parts = std::move(parts)](const Json& value, Context& context) {
      Json map;
      if (value.is_null()) return map;
      for (const auto& [key, part] : parts) map[key] = part(value, context);
      return map;
    };
  }

  std::string_view rest_;
  const Bindings& known_;
  int terms_ = 0;
};

}  // namespace

void Context::charge(std::size_t cost) {
  if (cost > budget) throw Error("the expression costs too much");
  budget -= cost;
}

void Context::charge_for(const Json& value) {
  constexpr std::size_t value_cost = 64;
  charge(value_cost + (value.is_string() ? value.get_ref<const std::string&>().size() : 0));
  if (!value.is_structured()) return;
  for (auto item = value.begin(); item != value.end(); ++item) {
    if (value.is_object()) charge(item.key().size());
    charge_for(*item);
  }
}

Expression compile(std::string_view text, const Bindings& known) { return Parser(text, known).whole(); }

}  // namespace skidpad::scenario::jmespath
