#include "harness/scenario/testing/schema.hpp"

#include <nlohmann/json.hpp>
#include <vector>

#include "harness/scenario/fields.hpp"
#include "harness/scenario/selectors/chaos_mesh.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::scenario {
namespace {

using OrderedJson = nlohmann::ordered_json;

OrderedJson reference_to(std::string_view definition) { return {{"$ref", "#/$defs/" + std::string(definition)}}; }

template <Record T>
OrderedJson record_schema();

/// Visits the fields of a record and describes each.
struct SchemaVisitor {
  OrderedJson properties = OrderedJson::object();
  OrderedJson required = OrderedJson::array();
  bool kind_is_fixed = false;  ///< `kind` stands for one alternative of a tagged record

  template <class T, class Rule>
  void field(const Field& field, T& member, const Rule& rule) {
    OrderedJson schema = describe_type(member, rule);
    if constexpr (Worded<T>) {
      if (kind_is_fixed && field.name == "kind") schema = {{"const", std::string(to_word(member))}};
    }
    schema["description"] = std::string(field.about);
    if (field.need == Need::required)
      required.push_back(std::string(field.name));
    else if (OrderedJson value = default_of(member); field.need == Need::optional && !value.is_null())
      schema["default"] = std::move(value);
    properties[std::string(field.name)] = std::move(schema);
  }

  OrderedJson object() && {
    OrderedJson schema = {{"type", "object"}, {"additionalProperties", false}};
    schema["properties"] = std::move(properties);
    if (!required.empty()) schema["required"] = std::move(required);
    return schema;
  }

  static OrderedJson default_of(bool value) { return value; }
  static OrderedJson default_of(std::uint32_t value) { return value; }
  static OrderedJson default_of(const Amount& value) {
    const auto* share = std::get_if<Ratio>(&value.value);
    return share != nullptr ? OrderedJson(to_text(*share)) : OrderedJson();
  }
  static OrderedJson default_of(const std::string& value) { return value.empty() ? OrderedJson() : OrderedJson(value); }
  template <class Enum>
    requires Worded<Enum>
  static OrderedJson default_of(const Enum& value) {
    return std::string(to_word(value));
  }
  template <class T>
  static OrderedJson default_of(const T&) {
    return {};
  }

  static OrderedJson describe_type(const ImageSource&, ImageSourceRule) {
    return {{"anyOf", OrderedJson::array({describe_type(std::string(), image_file_rule()), record_schema<ImageSource>()})}};
  }
  static OrderedJson describe_type(const AddCommand&, AddCommandRule) {
    return {{"anyOf", OrderedJson::array({describe_type(std::string(), shell_command_rule()), record_schema<AddCommand>()})}};
  }
  static OrderedJson describe_type(bool, Plain) { return {{"type", "boolean"}}; }
  static OrderedJson describe_type(std::uint32_t, const CountRule& rule) {
    return {{"type", "integer"}, {"minimum", rule.min}, {"maximum", rule.max}};
  }
  static OrderedJson describe_type(const TimeSpan&, const SpanRule& rule) {
    return reference_to(rule.floor_allowed ? "span_with_floor" : "span");
  }
  static OrderedJson describe_type(Ratio, const ShareRule&) { return reference_to("share"); }
  static OrderedJson describe_type(const Amount&, const AmountRule& rule) {
    OrderedJson forms = OrderedJson::array();
    if (rule.all_allowed) forms.push_back({{"const", "all"}});
    forms.push_back(describe_type(std::uint32_t{}, rule.count));
    if (rule.share_allowed) forms.push_back(reference_to("share"));
    return {{"anyOf", std::move(forms)}};
  }
  static OrderedJson describe_type(const InlineJson&, Plain) { return {{"anyOf", {{{"type", "object"}}, {{"type", "array"}}, {{"type", "string"}}}}}; }
  static OrderedJson describe_type(const WhenKey&, const ChoiceRule& rule) { return reference_to(rule.definition); }
  static OrderedJson describe_type(const Target&, Plain) { return reference_to("target"); }
  static OrderedJson describe_type(const std::string&, const TextRule& rule) {
    OrderedJson text = {{"type", "string"}, {"pattern", std::string(rule.pattern)}};
    if (!rule.verbatim) return text;
    return {{"anyOf", OrderedJson::array({std::move(text), {{"type", "integer"}}, {{"type", "boolean"}}})}};
  }
  static OrderedJson describe_type(const std::string&, const ChoiceRule& rule) {
    if (!rule.definition.empty()) return reference_to(rule.definition);
    OrderedJson choices = OrderedJson::array();
    for (std::string_view choice : rule.choices) choices.push_back(std::string(choice));
    return {{"enum", std::move(choices)}};
  }
  template <class Enum>
    requires Worded<Enum>
  static OrderedJson describe_type(Enum, Plain) {
    OrderedJson choices = OrderedJson::array();
    for (const auto& word : words(Enum{})) choices.push_back(std::string(word.text));
    return {{"enum", std::move(choices)}};
  }
  template <class T, class Rule>
  static OrderedJson describe_type(const std::optional<T>&, const Rule& rule) {
    return describe_type(T{}, rule);
  }
  template <class T, class ItemRule>
  static OrderedJson describe_type(const std::vector<T>&, const ListRule<ItemRule>& rule) {
    OrderedJson schema = {{"type", "array"}, {"minItems", rule.items_min}, {"maxItems", rule.items_max}};
    if (rule.distinct) schema["uniqueItems"] = true;
    schema["items"] = describe_type(T{}, rule.item);
    if (rule.single_allowed) return {{"anyOf", OrderedJson::array({schema["items"], schema})}};
    return schema;
  }
  template <class T, class ItemRule>
  static OrderedJson describe_type(const std::map<std::string, T>&, const MapRule<ItemRule>& rule) {
    return {{"type", "object"},
            {"propertyNames", {{"pattern", std::string(rule.key.pattern)}}},
            {"additionalProperties", describe_type(T{}, rule.item)}};
  }
  template <Record T>
  static OrderedJson describe_type(const T&, Plain) {
    return record_schema<T>();
  }
  static OrderedJson describe_type(const Settings&, const KeysRule& rule) {
    SchemaVisitor visitor;
    Settings blank;
    describe_settings(visitor, rule.keys, blank);
    return std::move(visitor).object();
  }
};

template <Record T>
OrderedJson record_schema() {
  T record;
  if constexpr (is_tagged<T>) {
    OrderedJson alternatives = OrderedJson::array();
    for (const auto& word : words(record.kind)) {
      record.kind = word.value;
      SchemaVisitor visitor;
      visitor.kind_is_fixed = true;
      describe(visitor, record);
      OrderedJson schema = {{"title", std::string(word.text)}, {"description", std::string(word.about)}};
      schema.update(std::move(visitor).object());
      alternatives.push_back(std::move(schema));
    }
    return {{"oneOf", std::move(alternatives)}};
  } else {
    SchemaVisitor visitor;
    describe(visitor, record);
    return std::move(visitor).object();
  }
}

OrderedJson pattern_schema(const std::string& pattern) { return {{"type", "string"}, {"pattern", pattern}}; }

OrderedJson target_schema() {
  OrderedJson known = OrderedJson::array();
  for (const TargetWord& word : target_words()) known.push_back(std::string(word.text));
  OrderedJson forms = OrderedJson::array();
  forms.push_back({{"enum", std::move(known)}});
  forms.push_back(pattern_schema(target_pattern()));
  forms.push_back(pattern_schema("^[a-z][-_a-z0-9]*_leader$"));  // of `controllers.own`
  forms.push_back(record_schema<Selection>());
  return {{"anyOf", std::move(forms)}};
}

OrderedJson process_schema() {
  const OrderedJson known = {{"enum", process_rule().choices}};
  return {{"anyOf", OrderedJson::array({known, pattern_schema(std::string(own_name_rule().pattern))})}};
}

OrderedJson chaos_mesh_schema(const std::string& file_key) {
  Fault lasting{.kind = fault_kind("kill_process")};
  SchemaVisitor all, entry;
  describe(all, lasting);
  entry.properties[file_key] = {{"type", "string"}, {"description", "a Chaos Mesh file, relative to the scenario"}};
  entry.required.push_back(file_key);
  for (const std::string_view key : keys_beside_chaos_mesh) entry.properties[std::string(key)] = all.properties[std::string(key)];
  return std::move(entry).object();
}

OrderedJson trigger_schema() {
  OrderedJson known = OrderedJson::array();
  for (const Trigger& trigger : triggers()) known.push_back(trigger.text);
  const OrderedJson word = {{"enum", std::move(known)}};
  return {{"anyOf", OrderedJson::array({word, record_schema<Awaited>()})}};
}

}  // namespace

OrderedJson scenario_schema() {
  OrderedJson schema = {{"$schema", "https://json-schema.org/draft/2020-12/schema"},
                        {"title", "skidpad scenario"},
                        {"description", "One hypothesis about a cluster; see docs/reference/scenario-language.md"}};
  schema.update(record_schema<Scenario>());
  for (const char* key : {"chaos_mesh", "file"}) schema["properties"]["faults"]["items"]["oneOf"].push_back(chaos_mesh_schema(key));
  schema["$defs"]["span"] = pattern_schema(time_span_pattern(false));
  schema["$defs"]["span_with_floor"] = pattern_schema(time_span_pattern(true));
  schema["$defs"]["share"] = pattern_schema(ratio_pattern());
  schema["$defs"]["target"] = target_schema();
  schema["$defs"]["process"] = process_schema();
  schema["$defs"]["trigger"] = trigger_schema();
  return schema;
}

std::string write_schema() { return scenario_schema().dump(2) + "\n"; }

}  // namespace skidpad::scenario
