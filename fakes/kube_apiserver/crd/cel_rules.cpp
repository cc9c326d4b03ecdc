#include "fakes/kube_apiserver/crd/cel_rules.hpp"

#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/crd/schema_bounds.hpp"
#include "fakes/kube_apiserver/crd/schema_validation.hpp"
#include "harness/client/cel/cel_program.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using client::cel::CelError;
using client::cel::CelProgram;
using runtime::find;
using runtime::list_at;
using runtime::text_at;

constexpr const char* no_path = "<nil>";  ///< Go's name of the object itself
const std::vector<std::string> rule_variables = {"self", "oldSelf"};

std::string trimmed(const std::string& text) {
  const std::size_t start = text.find_first_not_of(" \t\r\n");
  return start == std::string::npos ? "" : text.substr(start, text.find_last_not_of(" \t\r\n") - start + 1);
}

/// From messageExpression if that gives a line of text, else from message, else from the rule itself.
std::string detail_of(const Json& rule, const client::cel::Variables& variables) {
  const std::string expression = text_at(rule, {"messageExpression"});
  if (!expression.empty()) {
    try {
      const Json made = CelProgram::compile(expression, rule_variables).evaluate(variables);
      const std::string text = made.is_string() ? trimmed(made.get<std::string>()) : "";
      if (!text.empty() && text.find('\n') == std::string::npos) return text;
    } catch (const CelError&) {
    }
  }
  const std::string message = trimmed(text_at(rule, {"message"}));
  return message.empty() ? "failed rule: " + trimmed(text_at(rule, {"rule"})) : message;
}

FieldError failure_of(const Json& rule, const std::string& path, const std::string& type, const std::string& detail) {
  const std::string reason = text_at(rule, {"reason"});
  const std::string below = text_at(rule, {"fieldPath"});
  std::string where = path + below;
  if (path.empty()) where = below.empty() ? no_path : below.substr(1);
  if (reason == "FieldValueForbidden") return forbidden_value(where, detail);
  if (reason == "FieldValueRequired") return required_value(where, detail);
  if (reason == "FieldValueDuplicate") return duplicate_value(where, in_quotes(type));
  return invalid_value(where, in_quotes(type), detail);
}

/// Texts of these formats are times in rules.
Json with_times(const Json& value, const Json& schema) {
  if (value.is_string()) {
    const std::string format = text_at(schema, {"format"});
    const char* function = format == "date-time" || format == "date" ? "timestamp" : format == "duration" ? "duration" : nullptr;
    return function == nullptr ? value : client::cel::call_function(function, {format == "date" ? Json(value.get<std::string>() + "T00:00:00Z") : value});
  }
  if (!value.is_structured()) return value;
  Json made = value;
  if (made.is_array()) {
    for (Json& item : made) item = with_times(item, find(schema, {"items"}));
    return made;
  }
  const Json& properties = find(schema, {"properties"});
  for (const auto& [key, member] : value.items()) made[key] = with_times(member, properties.is_object() && properties.contains(key) ? properties[key] : find(schema, {"additionalProperties"}));
  return made;
}

/// One look at an object.
struct RuleLook {
  client::cel::Budget budget;
  FieldErrors& errors;
  std::vector<std::string>* warnings;
};

/// @param same  the value, or what it lies in if it cannot be told from others there, is as it was
void check_rule(const Json& rule, const Json& value, const Json& old, const Json& schema, const std::string& path, bool same, RuleLook& look) {
  const std::string type = text_at(schema, {"type"});  // int-or-string has none
  client::cel::Budget& budget = look.budget;
  FieldErrors& errors = look.errors;
  const std::string text = text_at(rule, {"rule"});
  const std::string named = trimmed(text_at(rule, {"message"}).empty() ? text : text_at(rule, {"message"}));
  try {
    const CelProgram program = CelProgram::compile(text, rule_variables);
    const bool optional_old = runtime::bool_at(rule, {"optionalOldSelf"});
    const bool transition = program.mentions("oldSelf");
    if (old.is_null() && !optional_old && transition) return;
    client::cel::Variables variables;
    variables["self"] = with_times(value, schema);
    const Json before = with_times(old, schema);
    variables["oldSelf"] = !optional_old ? before : old.is_null() ? client::cel::nothing() : client::cel::some(before);
    bool holds = false;
    try {
      holds = program.evaluate(variables, &budget) == true;
    } catch (const CelError& error) {
      std::string detail = error.message;
      if (budget.is_spent) {
        // says it all
      } else if (error.message == client::cel::too_costly) {
        detail = "'" + error.message + "': no further validation rules will be run due to call cost exceeds limit for rule: " + named;
        budget.is_spent = true;
      } else if (error.message.starts_with("no such overload")) {
        detail = "'" + error.message + "': call arguments did not match a supported operator, function or macro signature for rule: " + named;
      } else {
        detail += " evaluating rule: " + named;
      }
      errors.push_back(invalid_value(path.empty() ? no_path : path, in_quotes(type), detail));
      return;
    }
    if (holds) return;
    FieldError failure = failure_of(rule, path, type, detail_of(rule, variables));
    if (transition || !same) {
      errors.push_back(std::move(failure));
    } else if (look.warnings != nullptr) {  // what did not change may stay as it is
      look.warnings->push_back(failure.field + ": " + failure.message);
    }
  } catch (const CelError& error) {
    errors.push_back(invalid_value(path.empty() ? no_path : path, in_quotes(type), "rule compile error: " + error.message));
  }
}

/// The item of the old list that a rule of the new one may look back to: lists of type map correlate by their keys, others do not.
Json old_item(const Json& item, const Json& old, const Json& schema) {
  if (!old.is_array() || text_at(schema, {"x-kubernetes-list-type"}) != "map") return {};
  const Json& keys = list_at(schema, {"x-kubernetes-list-map-keys"});
  for (const Json& each : old) {
    if (std::all_of(keys.begin(), keys.end(), [&](const Json& key) { return find(each, {key.get<std::string>()}) == find(item, {key.get<std::string>()}); })) return each;
  }
  return {};
}

void check_rules_within(const Json& value, const Json& old, const Json& schema, const std::string& path, bool same_above, RuleLook& look) {
  if (!schema.is_object() || value.is_null()) return;
  const bool same = old.is_null() ? same_above : value == old;
  for (const Json& rule : list_at(schema, {"x-kubernetes-validations"})) {
    if (look.budget.is_spent) return;
    check_rule(rule, value, old, schema, path, same, look);
  }
  if (value.is_object()) {
    const Json& properties = find(schema, {"properties"});
    const Json& additional = find(schema, {"additionalProperties"});
    for (const auto& [key, member] : value.items()) {
      const bool named = properties.is_object() && properties.contains(key);
      const std::string below = !named ? path + "[" + key + "]" : path.empty() ? key : path + "." + key;
      check_rules_within(member, find(old, {key}), named ? properties[key] : additional, below, same, look);
    }
  }
  if (value.is_array()) {
    std::size_t position = 0;
    for (const Json& item : value) check_rules_within(item, old_item(item, old, schema), find(schema, {"items"}), path + "[" + std::to_string(position++) + "]", same, look);
  }
}

}  // namespace

void check_rules(const Json& value, const Json& old, const Json& schema, const std::string& path, FieldErrors& errors, std::vector<std::string>* warnings) {
  RuleLook look{{}, errors, warnings};
  check_rules_within(value, old, schema, path, false, look);
}

void check_rule_fields(const Json& schema, const std::string& path, FieldErrors& errors) {
  std::size_t position = 0;
  for (const Json& rule : list_at(schema, {"x-kubernetes-validations"})) {
    const std::string at = at_index(path + ".x-kubernetes-validations", position++);
    const std::string text = trimmed(text_at(rule, {"rule"}));
    const std::string message = text_at(rule, {"message"});
    const std::string below = text_at(rule, {"fieldPath"});
    const auto has_lines = [](const std::string& words) { return words.find_first_of("\r\n") != std::string::npos; };
    if (text.empty()) {
      errors.push_back(required_value(at + ".rule", "rule is not specified"));
    } else if (!message.empty() && trimmed(message).empty()) {
      errors.push_back(invalid_text(at + ".message", message, "message must be non-empty if specified"));
    } else if (has_lines(trimmed(message))) {
      errors.push_back(invalid_text(at + ".message", message, "message must not contain line breaks"));
    } else if (has_lines(text) && message.empty()) {
      errors.push_back(required_value(at + ".message", "message must be specified if rule contains line breaks"));
    }
    const std::string made = text_at(rule, {"messageExpression"});
    if (!made.empty() && trimmed(made).empty()) errors.push_back(required_value(at + ".messageExpression", "messageExpression must be non-empty if specified"));
    check_one_of(rule, "reason", at, {"FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired"}, errors);
    if (!below.empty() && trimmed(below).empty()) errors.push_back(invalid_text(at + ".fieldPath", below, "fieldPath must be non-empty if specified"));
    if (has_lines(below)) errors.push_back(invalid_text(at + ".fieldPath", below, "fieldPath must not contain line breaks"));
    if (!below.empty() && schema_at(schema, below) == nullptr) errors.push_back(invalid_text(at + ".fieldPath", below, "fieldPath must be a valid path"));
  }
}

void check_rule_texts(const Json& schema, const RulePlace& place, RuleBudget& budget, FieldErrors& errors) {
  std::size_t position = 0;
  for (const Json& rule : list_at(schema, {"x-kubernetes-validations"})) {
    const std::string at = at_index(place.path + ".x-kubernetes-validations", position++);
    const std::string text = text_at(rule, {"rule"});
    const std::string shown = "apiextensions.ValidationRule{Rule:" + in_quotes(text) + ", Message:" + in_quotes(text_at(rule, {"message"})) + "}";
    const bool optional_old = runtime::bool_at(rule, {"optionalOldSelf"});
    /// @param wanted  the type of the result
    /// @param count  how often it may have to be worked out for one object
    const auto check = [&](const std::string& expression, const char* key, const std::string& start, const std::string& wanted, const std::string& unwanted, std::uint64_t count) {
      try {
        const CelProgram program = CelProgram::compile(expression, rule_variables);
        const RuleTypes types(expression, program.root(), schema, place.root, optional_old);
        if (!types.complaints().empty()) {
          errors.push_back(invalid_value(at + key, shown, start + "compilation failed: " + types.complaints()));
        } else if (!types.result_title().empty() && types.result() != wanted) {
          errors.push_back(invalid_value(at + key, shown, unwanted));
        } else {
          budget.charge(at + key, capped_product(rule_cost_max(program.root(), types), count), "estimated " + std::string(key + 1) + " cost", errors);
        }
        return program.mentions("oldSelf");
      } catch (const CelError& error) {
        errors.push_back(invalid_value(at + key, shown, start + "compilation failed: " + error.message));
      }
      return false;
    };
    const std::uint64_t count = place.count_max ? *place.count_max : occurrences_max(bounds_of(schema).value_or(SchemaBounds{}));
    const bool looks_back = check(text, ".rule", "", "bool", "cel expression must evaluate to a bool", count);
    const std::string message = text_at(rule, {"messageExpression"});
    if (!message.empty()) (void)check(message, ".messageExpression", "messageExpression ", "string", "messageExpression must evaluate to a string", 1);
    if (looks_back && !place.without_past.empty()) {
      errors.push_back(invalid_text(at + ".rule", text, "oldSelf cannot be used on the uncorrelatable portion of the schema within " + place.without_past));
    }
    if (!looks_back && rule.contains("optionalOldSelf")) errors.push_back(invalid_value(at + ".optionalOldSelf", optional_old ? "true" : "false", "may not be set if oldSelf is not used in rule"));
  }
}

}  // namespace skidpad::fakes::kube_apiserver
