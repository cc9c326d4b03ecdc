#include "harness/scenario/writer.hpp"

#include <nlohmann/json.hpp>

#include "harness/scenario/document.hpp"
#include "harness/scenario/fields.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::scenario {
namespace {

using OrderedJson = nlohmann::ordered_json;

/// Visits the fields of a record and keeps what is there.
struct JsonWriter {
  OrderedJson object = OrderedJson::object();

  template <class T, class Rule>
  void field(const Field& field, T& member, const Rule&) {
    if constexpr (Record<T>) {
      if (field.need == Need::optional && member == T{}) return;
    }
    OrderedJson value = encode(member);
    const bool says_nothing = value.is_null() || (field.need == Need::optional && !value.is_primitive() && value.empty());
    if (!says_nothing || field.need == Need::required) object[std::string(field.name)] = std::move(value);
  }
  /// An empty map says that they are there.
  void field(const Field& field, std::optional<Settings>& member, const KeysRule& rule) {
    if (!member) return;
    SettingsRecord settings{rule.keys, *member};
    object[std::string(field.name)] = encode(settings);
  }
  void field(const Field& field, std::optional<TrialSpec>& member, const Plain&) {
    if (member) object[std::string(field.name)] = encode(*member);
  }

  static OrderedJson encode(ImageSource& value) {
    const std::string text = short_form_of(value);
    return text.empty() ? encode<ImageSource>(value) : OrderedJson(text);
  }
  static OrderedJson encode(AddCommand& value) { return value.acknowledged ? encode<AddCommand>(value) : OrderedJson(value.command); }
  static OrderedJson encode(Topology& value) {
    OrderedJson topology = encode<Topology>(value);
    if (value.dns_replicas == 0) topology.erase("dns_replicas");  // which stands for its absence
    return topology;
  }
  static OrderedJson encode(bool value) { return value; }
  static OrderedJson encode(std::uint32_t value) { return value; }
  static OrderedJson encode(const std::string& value) { return value; }
  static OrderedJson encode(const TimeSpan& value) { return to_text(value); }
  static OrderedJson encode(Ratio value) { return to_text(value); }
  static OrderedJson encode(Target value) {
    if (value.choice == Target::Choice::none) return {};
    return value.choice == Target::Choice::selected ? encode(value.selection) : OrderedJson(to_text(value));
  }
  static OrderedJson encode(const InlineJson& value) { return value.text; }
  static OrderedJson encode(const WhenKey& value) { return value.map && value.word == value.map->word() ? encode(value.map) : encode(value.word); }
  static OrderedJson encode(const Amount& value) {
    if (const auto* count = std::get_if<std::uint32_t>(&value.value)) return *count;
    if (const auto* share = std::get_if<Ratio>(&value.value)) return to_text(*share);
    return "all";
  }
  template <class Enum>
    requires Worded<Enum>
  static OrderedJson encode(Enum value) {
    return std::string(to_word(value));
  }
  template <class T>
  static OrderedJson encode(std::optional<T>& value) {
    return value ? encode(*value) : OrderedJson();
  }
  template <class T>
  static OrderedJson encode(std::vector<T>& values) {
    OrderedJson list = OrderedJson::array();
    for (T& value : values) list.push_back(encode(value));
    return list;
  }
  template <class T>
  static OrderedJson encode(std::map<std::string, T>& values) {
    OrderedJson map = OrderedJson::object();
    for (auto& [key, value] : values) map[key] = encode(value);
    return map;
  }
  template <Record T>
  static OrderedJson encode(T& record) {
    JsonWriter writer;
    describe(writer, record);
    return std::move(writer.object);
  }
};

/// A scalar of ours as YAML; text goes without quotes only where no reader can take it for something else.
std::string scalar(const OrderedJson& value) {
  if (!value.is_string()) return value.dump();
  const auto& text = value.get_ref<const std::string&>();
  const bool plain = !text.empty() && plain_type(text) == PlainType::text && ((text[0] >= 'a' && text[0] <= 'z') || (text[0] >= 'A' && text[0] <= 'Z')) &&
                     text.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-") == std::string::npos;
  return plain ? text : value.dump();
}

void write(const OrderedJson& value, std::size_t indent, std::string& out);

void write_map(const OrderedJson& map, std::size_t indent, bool first_is_indented, std::string& out) {
  bool indented = first_is_indented;
  for (const auto& [key, value] : map.items()) {
    if (!indented) out.append(indent, ' ');
    indented = false;
    out += scalar(key) + ":";
    write(value, indent, out);
  }
}

/// Writes what follows "key:" or "-", with its line end.
void write(const OrderedJson& value, std::size_t indent, std::string& out) {
  if (value.is_object() && !value.empty()) {
    out += "\n";
    write_map(value, indent + 2, false, out);
  } else if (value.is_object()) {
    out += " {}\n";
  } else if (value.is_array() && !value.empty() && value.front().is_object()) {
    out += "\n";
    for (const OrderedJson& item : value) {
      out.append(indent + 2, ' ');
      out += "- ";
      write_map(item, indent + 4, true, out);
    }
  } else if (value.is_array()) {
    out += " [";
    for (std::size_t i = 0; i < value.size(); ++i) out += (i > 0 ? ", " : "") + scalar(value[i]);
    out += "]\n";
  } else {
    out += " " + scalar(value) + "\n";
  }
}

std::string on_one_line(const OrderedJson& value) {
  if (value.is_primitive()) return scalar(value);
  std::string items;
  for (const auto& [key, item] : value.items()) items += (items.empty() ? "" : ", ") + (value.is_object() ? scalar(key) + ": " : "") + on_one_line(item);
  return value.is_object() ? "{" + items + "}" : "[" + items + "]";
}

std::string text_of(const std::string& hypothesis, const OrderedJson& document) {
  std::string out = "# " + hypothesis + "\n";
  write_map(document, 0, false, out);
  return out;
}

bool reads_as(const std::string& text, const Scenario& scenario, const std::vector<std::string>& defaults) {
  try {
    const Scenario read = parse_scenario(text, scenario.name + ".yaml");
    return read == scenario && read.defaults.keys == defaults;
  } catch (const UsageError&) {
    return false;
  }
}

/// Leaves out each key whose absence says the same, whatever else is edited later. @param part  of the document that `says_the_same` reads
void shorten(OrderedJson& part, const std::function<bool()>& says_the_same) {
  if (part.is_array()) {
    for (OrderedJson& item : part) shorten(item, says_the_same);
  }
  if (!part.is_object()) return;
  std::vector<std::string> keys;
  for (const auto& [key, value] : part.items()) keys.push_back(key);
  for (const std::string& key : keys) {
    const OrderedJson before = part;
    part.erase(key);
    if (says_the_same()) continue;
    part = before;
    shorten(part[key], says_the_same);
  }
}

std::string brief_text_of(const std::string& hypothesis, const OrderedJson& document) {
  std::string out = "# " + hypothesis + "\n";
  for (const auto& [key, value] : document.items()) {
    out += key + ":";
    if (value.is_array() && value.size() > 1 && value.front().is_object()) {
      for (const OrderedJson& item : value) out += "\n  - " + on_one_line(item);
    } else {
      out += " " + on_one_line(value);
    }
    out += "\n";
  }
  return out;
}

/// Turns texts that hold JSON, such as patches, into maps and lists.
void unfold_inline_json(OrderedJson& part, const std::function<bool()>& says_the_same) {
  if (part.is_structured()) {
    for (OrderedJson& item : part) unfold_inline_json(item, says_the_same);
  }
  if (!part.is_string() || !runtime::parse_json(part.get<std::string>())) return;  // which limits the depth
  OrderedJson other = OrderedJson::parse(part.get<std::string>(), nullptr, false);
  if (!other.is_structured()) return;
  part.swap(other);
  if (!says_the_same()) part.swap(other);
}

OrderedJson without_defaults(const Scenario& scenario) {
  OrderedJson document = to_json(scenario);
  // What is empty on purpose must not get its default.
  document.emplace("controllers", OrderedJson::object());
  document.emplace("probes", OrderedJson::array());
  document["workload"].emplace("traffic", OrderedJson::array());
  document["expect"].emplace("guarantees", OrderedJson::array());
  for (const std::string& key : scenario.defaults.keys) {
    const std::size_t dot = key.find('.');
    if (dot != std::string::npos && document.contains(key.substr(0, dot))) document[key.substr(0, dot)].erase(key.substr(dot + 1));
    else if (key != "name") document.erase(key);
  }
  return document;
}

}  // namespace

OrderedJson to_json(const Scenario& scenario) {
  Scenario visited = scenario;  // a visitor may write; this one does not, but shares describe() with those that do
  return JsonWriter::encode(visited);
}

std::string write_scenario(const Scenario& scenario) { return text_of(scenario.hypothesis, to_json(scenario)); }

std::string write_key(const Scenario& scenario, const std::string& path) {
  std::string pointer = "/" + path;
  std::replace(pointer.begin(), pointer.end(), '.', '/');
  return path + ": " + on_one_line(to_json(scenario).value(OrderedJson::json_pointer(pointer), OrderedJson::object()));
}

std::string write_short_scenario(const Scenario& scenario) {
  OrderedJson document = to_json(scenario);
  shorten(document, [&] { return reads_as(text_of(scenario.hypothesis, document), scenario, {}); });
  return text_of(scenario.hypothesis, document);
}

std::string write_brief_scenario(const Scenario& scenario) {
  OrderedJson document = without_defaults(scenario);
  const Scenario meant = parse_scenario(brief_text_of(scenario.hypothesis, document), scenario.name + ".yaml");
  const auto says_the_same = [&] { return reads_as(brief_text_of(scenario.hypothesis, document), meant, meant.defaults.keys); };
  shorten(document, says_the_same);
  unfold_inline_json(document, says_the_same);
  return brief_text_of(scenario.hypothesis, document);
}

}  // namespace skidpad::scenario
