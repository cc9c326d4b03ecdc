// The functions of the JMESPath specification, and those of Chainsaw that assert files use most.
#include <boost/algorithm/string/case_conv.hpp>
#include <cmath>

#include "harness/client/cel/text_patterns.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/scenario/objects/jmespath.hpp"

namespace skidpad::scenario::jmespath {
namespace {

/// An argument of the wrong type throws Json::type_error.
struct Call {
  std::vector<Json> values;  ///< without the reference
  const Expression* reference;
  Context& context;

  const std::string& text(std::size_t index = 0) const { return values[index].get_ref<const std::string&>(); }
  const Json::array_t& list(std::size_t index = 0) const { return values[index].get_ref<const Json::array_t&>(); }
  const Json::object_t& map(std::size_t index = 0) const { return values[index].get_ref<const Json::object_t&>(); }
  double number() const { return values[0].get<double>(); }
  Json key_of(const Json& item) const { return reference != nullptr ? (*reference)(item, context) : item; }
};

template <class Range, class Change>
Json list_from(const Range& range, Change change) {
  Json list = Json::array();
  for (const auto& item : range) list.push_back(change(item));
  return list;
}

Json sorted(const Call& call) {
  std::multimap<Json, Json> by_key;
  for (const Json& item : call.list()) {
    Json key = call.key_of(item);
    if ((!key.is_number() && !key.is_string()) || (!by_key.empty() && by_key.begin()->first.is_string() != key.is_string())) {
      throw Error("only numbers or strings can be ordered");
    }
    by_key.emplace(std::move(key), item);
  }
  return list_from(by_key, [](const auto& entry) { return entry.second; });
}
Json least(const Call& call) { return call.list().empty() ? Json() : sorted(call).front(); }
Json greatest(const Call& call) { return call.list().empty() ? Json() : sorted(call).back(); }

Json sum(const Call& call) {
  double total = 0;
  for (const Json& item : call.list()) total += item.get<double>();
  return total;
}

Json length(const Call& call) {
  if (call.values[0].is_structured()) return call.values[0].size();
  return std::ranges::count_if(call.text(), [](unsigned char c) { return (c & 0xC0) != 0x80; });
}

Json contains(const Call& call) {
  if (call.values[0].is_string()) return call.text().find(call.text(1)) != std::string::npos;
  return std::count(call.list().begin(), call.list().end(), call.values[1]) > 0;
}

Json join(const Call& call) {
  call.context.charge(call.text().size() * call.list(1).size());
  std::string text;
  for (const Json& item : call.list(1)) text += (&item == call.list(1).data() ? "" : call.text()) + item.get<std::string>();
  return text;
}

Json split(const Call& call) {
  if (call.text(1).empty()) throw Error("split() needs a separator");
  Json parts;
  for (std::size_t start = 0, end = 0; end != std::string::npos; start = end + call.text(1).size()) {
    end = call.text().find(call.text(1), start);
    call.context.charge(sizeof(Json));
    parts.push_back(call.text().substr(start, end - start));
  }
  return parts;
}

Json merge(const Call& call) {
  Json merged = Json::object();
  for (const Json& one : call.values) merged.update(one);
  return merged;
}

Json not_null(const Call& call) {
  const auto found = std::ranges::find_if_not(call.values, &Json::is_null);
  return found == call.values.end() ? Json() : *found;
}

Json to_number(const Call& call) {
  const runtime::Result<Json> value =
      call.values[0].is_string() ? runtime::parse_json(call.text(), 1) : runtime::Result<Json>(call.values[0]);
  return value && value.value().is_number() ? value.value() : Json();
}

Json from_json(const Call& call) {
  auto value = runtime::parse_json(call.text(), 100);
  if (!value) throw Error("the text is not JSON");
  return std::move(value.value());
}

Json from_base64(const Call& call) {
  std::string bytes;
  if (!runtime::base64_decode(call.text(), bytes)) throw Error("the text is not base64");
  return bytes;
}

struct Function {
  std::string_view name;
  std::string_view takes;  ///< v for a value and & for an expression; "" for one or more values
  Json (*body)(const Call&);
};

constexpr Function functions[] = {
    {"abs", "v", [](const Call& call) -> Json { return std::abs(call.number()); }},
    {"avg", "v",
     [](const Call& call) {
  return call.list().empty() ? Json() : Json(sum(call).get<double>() / static_cast<double>(call.list().size()));
}},
    {"base64_decode", "v", from_base64},
    {"base64_encode", "v", [](const Call& call) -> Json { return runtime::base64_encode(call.text()); }},
    {"ceil", "v", [](const Call& call) -> Json { return std::ceil(call.number()); }},
    {"concat", "vv", [](const Call& call) -> Json { return call.text() + call.text(1); }},
    {"contains", "vv", contains},
    {"ends_with", "vv", [](const Call& call) -> Json { return call.text().ends_with(call.text(1)); }},
    {"floor", "v", [](const Call& call) -> Json { return std::floor(call.number()); }},
    {"join", "vv", join},
    {"json_parse", "v", from_json},
    {"keys", "v", [](const Call& call) { return list_from(call.map(), [](const auto& member) { return member.first; }); }},
    {"length", "v", length},
    {"map", "&v", [](const Call& call) { return list_from(call.list(), [&](const Json& item) { return call.key_of(item); }); }},
    {"max", "v", greatest},
    {"max_by", "v&", greatest},
    {"merge", "", merge},
    {"min", "v", least},
    {"min_by", "v&", least},
    {"not_null", "", not_null},
    {"parse_json", "v", from_json},
    {"regex_match", "vv", [](const Call& call) -> Json { return client::cel::has_match(call.text(1), call.text()); }},
    {"reverse", "v", [](const Call& call) -> Json { return Json::array_t(call.list().rbegin(), call.list().rend()); }},
    {"sort", "v", sorted},
    {"sort_by", "v&", sorted},
    {"split", "vv", split},
    {"starts_with", "vv", [](const Call& call) -> Json { return call.text().starts_with(call.text(1)); }},
    {"sum", "v", sum},
    {"to_array", "v", [](const Call& call) { return call.values[0].is_array() ? call.values[0] : Json(call.values); }},
    {"to_lower", "v", [](const Call& call) -> Json { return boost::to_lower_copy(call.text()); }},
    {"to_number", "v", to_number},
    {"to_string", "v", [](const Call& call) -> Json { return call.values[0].is_string() ? call.text() : call.values[0].dump(); }},
    {"to_upper", "v", [](const Call& call) -> Json { return boost::to_upper_copy(call.text()); }},
    {"type", "v", [](const Call& call) -> Json { return call.values[0].type_name(); }},
    {"values", "v", [](const Call& call) { return list_from(call.map(), [](const auto& member) { return member.second; }); }},
};

}  // namespace

Expression compile_call(const std::string& name, std::vector<std::pair<Expression, bool>> arguments) {
  const Function* const function = std::ranges::find(functions, name, &Function::name);
  if (function == std::end(functions)) throw Error("the function " + name + "() is not supported");
  std::string given;
  for (const auto& [argument, is_reference] : arguments) given += is_reference ? '&' : 'v';
  if (function->takes.empty() ? given.empty() || given.find('&') != std::string::npos : given != function->takes) {
    throw Error(name + "() has the wrong number or kind of arguments");
  }
  return [function, arguments = std::move(arguments)](const Json& value, Context& context) {
    Call call{{}, nullptr, context};
    for (const auto& [argument, is_reference] : arguments) {
      if (is_reference) call.reference = &argument;
      else call.values.push_back(argument(value, context));
    }
    try {
      return function->body(call);
    } catch (const Json::type_error&) {
      throw Error("an argument of " + std::string(function->name) + "() is missing or has the wrong type");
    } catch (const client::cel::PatternError& error) {
      throw Error(error.what());
    }
  };
}

}  // namespace skidpad::scenario::jmespath
