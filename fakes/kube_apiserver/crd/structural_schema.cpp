#include "fakes/kube_apiserver/crd/structural_schema.hpp"

#include <cmath>

#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/go_decoder.hpp"
#include "fakes/kube_apiserver/api/names.hpp"
#include "fakes/kube_apiserver/api/validation.hpp"
#include "fakes/kube_apiserver/crd/cel_rules.hpp"
#include "fakes/kube_apiserver/crd/custom_resources.hpp"
#include "fakes/kube_apiserver/crd/embedded_objects.hpp"
#include "harness/client/cel/text_patterns.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

std::string below(const std::string& path, const std::string& key) { return path.empty() ? key : path + "." + key; }

bool preserves(const Json& schema) { return runtime::bool_at(schema, {"x-kubernetes-preserve-unknown-fields"}); }

std::string shown(const Json& value) { return value.is_string() ? in_quotes(value.get<std::string>()) : value.dump(); }

const char* type_of(const Json& value) {
  switch (value.type()) {
    case Json::value_t::object: return "object";
    case Json::value_t::array: return "array";
    case Json::value_t::string: return "string";
    case Json::value_t::boolean: return "boolean";
    case Json::value_t::null: return "null";
    case Json::value_t::number_float: return "number";
    default: return "integer";
  }
}

/// The formats that are checked here; others are as good as none.
bool has_format(const std::string& text, const std::string& format) {
  static const std::map<std::string, std::string> patterns = {
      {"byte", "([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{4})"},
      {"uri", "(/|[A-Za-z][-A-Za-z0-9+.]*:)[^ ]*"},
      {"date", R"(\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01]))"},
      {"uuid", "[0-9a-fA-F]{8}-?([0-9a-fA-F]{4}-?){3}[0-9a-fA-F]{12}"},
      {"email", "[^@ ]+@[^@ ]+"},
  };
  runtime::WallTime time;
  if (format == "date-time") return runtime::parse_rfc3339(text, time);
  if (format == "ipv4") return is_ip_address(text) && text.find(':') == std::string::npos;
  if (format == "ipv6") return is_ip_address(text) && text.find(':') != std::string::npos;
  runtime::Duration length{};
  if (format == "duration") {  // "1h5m" as well as "1 day 3 hours"
    static const std::string spelled = R"((?i)\d\s*(ns|us|µs|ms|[smhdw]|hr|wk|nano\w*|micro\w*|milli\w*|sec\w*|min\w*|hour\w*|day\w*|week\w*)\b)";
    return runtime::parse_go_duration(text, length) || client::cel::has_match(text, spelled);
  }
  const auto found = patterns.find(format);
  return found == patterns.end() || client::cel::is_full_match(text, found->second);
}

/// Complaints about the whole carry no path of their own.
FieldError about_the_whole(const std::string& detail) { return invalid_text("<nil>", "", detail); }

void check_junctors(const Json& value, const Json& schema, const std::string& path, FieldErrors& errors) {
  struct Tried {
    std::size_t valid = 0;
    FieldErrors first;  ///< what is wrong by the first one
  };
  const auto try_all = [&](const char* key) {
    Tried tried;
    bool first = true;
    for (const Json& each : list_at(schema, {key})) {
      FieldErrors wrong;
      validate_value(value, each, path, wrong);
      if (wrong.empty()) ++tried.valid;
      if (std::exchange(first, false)) tried.first = std::move(wrong);
    }
    return tried;
  };
  const auto add = [&](const FieldErrors& more) { errors.insert(errors.end(), more.begin(), more.end()); };
  const std::string named = "\"" + path + "\" ";
  if (!list_at(schema, {"anyOf"}).empty()) {
    const Tried tried = try_all("anyOf");
    if (tried.valid == 0) {
      errors.push_back(about_the_whole(named + "must validate at least one schema (anyOf)"));
      add(tried.first);
    }
  }
  if (!list_at(schema, {"oneOf"}).empty()) {
    const Tried tried = try_all("oneOf");
    if (tried.valid != 1) {
      errors.push_back(about_the_whole(named + "must validate one and only one schema (oneOf). Found " + (tried.valid == 0 ? "none valid" : std::to_string(tried.valid) + " valid alternatives")));
      if (tried.valid == 0) add(tried.first);
    }
  }
  if (const std::size_t count = list_at(schema, {"allOf"}).size(); count > 0) {
    FieldErrors wrong;
    for (const Json& each : list_at(schema, {"allOf"})) validate_value(value, each, path, wrong);
    add(wrong);
    if (!wrong.empty()) errors.push_back(about_the_whole(named + "must validate all the schemas (allOf)" + (try_all("allOf").valid == 0 ? ". None validated" : "")));
  }
  if (find(schema, {"not"}).is_object()) {
    FieldErrors wrong;
    validate_value(value, schema["not"], path, wrong);
    if (wrong.empty()) errors.push_back(about_the_whole(named + "must not validate the schema (not)"));
  }
}

void check_number(const Json& value, const Json& schema, const std::string& path, FieldErrors& errors) {
  const double number = value.get<double>();
  const Json& most = find(schema, {"maximum"});
  const Json& least = find(schema, {"minimum"});
  const bool below_most = runtime::bool_at(schema, {"exclusiveMaximum"});
  const bool above_least = runtime::bool_at(schema, {"exclusiveMinimum"});
  const auto say = [&](const std::string& what) { errors.push_back(invalid_value(path, value.dump(), path + " in body should be " + what)); };
  if (most.is_number() && (number > most.get<double>() || (below_most && number == most.get<double>()))) say((below_most ? "less than " : "less than or equal to ") + most.dump());
  if (least.is_number() && (number < least.get<double>() || (above_least && number == least.get<double>()))) say((above_least ? "greater than " : "greater than or equal to ") + least.dump());
  const Json& step = find(schema, {"multipleOf"});
  if (!step.is_number() || step.get<double>() <= 0) return;
  const double times = number / step.get<double>();
  if (std::abs(times - std::round(times)) > 1e-9) say("a multiple of " + step.dump());
}

/// Of length and pattern only the first fault is told.
std::optional<FieldError> text_fault(const std::string& text, const Json& schema, const std::string& path) {
  const auto length = static_cast<std::size_t>(std::count_if(text.begin(), text.end(), [](char c) { return (static_cast<unsigned char>(c) & 0xC0) != 0x80; }));
  const Json& most = find(schema, {"maxLength"});
  const Json& least = find(schema, {"minLength"});
  if (most.is_number() && length > most.get<std::size_t>()) return too_long(path, "may not be more than " + most.dump() + " bytes");
  if (least.is_number() && length < least.get<std::size_t>()) return invalid_value(path, in_quotes(text), path + " in body should be at least " + least.dump() + " chars long");
  const Json& pattern = find(schema, {"pattern"});
  if (!pattern.is_string()) return std::nullopt;
  try {
    if (client::cel::has_match(text, pattern.get<std::string>())) return std::nullopt;
  } catch (const client::cel::PatternError&) {
    return std::nullopt;
  }
  return invalid_value(path, in_quotes(text), path + " in body should match '" + pattern.get<std::string>() + "'");
}

void check_text(const std::string& text, const Json& schema, const std::string& path, FieldErrors& errors) {
  if (auto fault = text_fault(text, schema, path)) errors.push_back(std::move(*fault));
  const std::string format = text_at(schema, {"format"});
  if (!format.empty() && !has_format(text, format)) {
    errors.push_back({"FieldValueTypeInvalid", path, "Invalid value: " + in_quotes(text) + ": " + path + " in body must be of type " + format + ": " + in_quotes(text)});
  }
}

bool is_whole(const Json& number) { return number.is_number() && std::trunc(number.get<double>()) == number.get<double>(); }

}  // namespace

bool find_deletion(const Json& definition) { return !find(definition, {"metadata", "deletionTimestamp"}).is_null(); }

void prune(Json& value, const Json& schema, const std::string& path, FieldComplaints* complaints) {
  if (value.is_array()) {
    const Json& items = find(schema, {"items"});
    if (!items.is_object()) return;  // a list of anything
    std::size_t position = 0;
    for (Json& item : value) prune(item, items, path + "[" + std::to_string(position++) + "]", complaints);
    return;
  }
  if (!value.is_object()) return;
  const Json& properties = find(schema, {"properties"});
  const Json& additional = find(schema, {"additionalProperties"});
  const bool embedded = runtime::bool_at(schema, {"x-kubernetes-embedded-resource"});
  if (embedded) shape_embedded(value, path, complaints);
  for (auto member = value.begin(); member != value.end();) {
    const std::string& key = member.key();
    if (embedded && (key == "apiVersion" || key == "kind" || key == "metadata")) {
      ++member;
    } else if (properties.is_object() && properties.contains(key)) {
      prune(*member, properties[key], below(path, key), complaints);
      ++member;
    } else if (additional.is_object()) {
      prune(*member, additional, below(path, key), complaints);
      ++member;
    } else if (additional == true || preserves(schema)) {
      ++member;
    } else {
      if (complaints != nullptr) complaints->push_back("unknown field \"" + below(path, key) + "\"");
      member = value.erase(member);
    }
  }
}

void fill_defaults(Json& value, const Json& schema) {
  if (value.is_array()) {
    for (Json& item : value) fill_defaults(item, find(schema, {"items"}));
    return;
  }
  if (!value.is_object()) return;
  const Json& properties = find(schema, {"properties"});
  if (properties.is_object()) {
    for (const auto& [key, property] : properties.items()) {
      if (property.contains("default") && (!value.contains(key) || (value[key].is_null() && !runtime::bool_at(property, {"nullable"})))) value[key] = property["default"];
      if (value.contains(key) && value[key].is_null() && !runtime::bool_at(property, {"nullable"}) && property.is_object()) value.erase(key);
      if (value.contains(key)) fill_defaults(value[key], property);
    }
  }
  const Json& additional = find(schema, {"additionalProperties"});
  if (!additional.is_object()) return;
  for (auto member = value.begin(); member != value.end();) {
    const bool declared = properties.is_object() && properties.contains(member.key());
    if (!declared && member->is_null() && !runtime::bool_at(additional, {"nullable"})) {
      member = value.erase(member);
      continue;
    }
    if (!declared) fill_defaults(*member, additional);
    ++member;
  }
}

void validate_value(const Json& value, const Json& schema, const std::string& path, FieldErrors& errors) {
  if (!schema.is_object()) return;
  if (value.is_null() && runtime::bool_at(schema, {"nullable"})) return;
  const std::string type = text_at(schema, {"type"});
  const bool int_or_string = runtime::bool_at(schema, {"x-kubernetes-int-or-string"});
  if (!type.empty()) {
    const std::string own = type_of(value);
    const bool fits = own == type || (type == "number" && own == "integer") || (type == "integer" && is_whole(value));
    if (!fits) errors.push_back({"FieldValueTypeInvalid", path, "Invalid value: " + in_quotes(own) + ": " + path + " in body must be of type " + type + ": " + in_quotes(own)});
  }
  if (int_or_string && !value.is_string() && !value.is_number_integer()) {
    const std::string own = in_quotes(type_of(value));
    errors.push_back({"FieldValueTypeInvalid", path, "Invalid value: " + own + ": " + path + " in body must be of type integer,string: " + own});
  }
  if (!value.is_null()) check_junctors(value, schema, path, errors);
  if (value.is_string()) check_text(value.get_ref<const std::string&>(), schema, path, errors);
  if (value.is_number()) check_number(value, schema, path, errors);
  const Json& options = find(schema, {"enum"});
  if (options.is_array() && std::find(options.begin(), options.end(), value) == options.end()) {
    std::vector<std::string> texts;
    for (const Json& option : options) texts.push_back(option.is_string() ? option.get<std::string>() : option.dump());
    errors.push_back(unsupported_value(path, value.is_structured() ? shown_any(value) : shown(value), texts));
  }
  if (value.is_array()) {
    const Json& most = find(schema, {"maxItems"});
    const Json& least = find(schema, {"minItems"});
    if (most.is_number() && value.size() > most.get<std::size_t>()) {
      errors.push_back({"FieldValueTooMany", path, "Too many: " + std::to_string(value.size()) + ": must have at most " + most.dump() + " items"});
    }
    if (least.is_number() && value.size() < least.get<std::size_t>()) errors.push_back(invalid_value(path, std::to_string(value.size()), path + " in body should have at least " + least.dump() + " items"));
    std::size_t position = 0;
    for (const Json& item : value) validate_value(item, find(schema, {"items"}), path + "[" + std::to_string(position++) + "]", errors);
    const std::string list_type = text_at(schema, {"x-kubernetes-list-type"});
    const Json& keys = list_at(schema, {"x-kubernetes-list-map-keys"});
    for (std::size_t i = 0; i < value.size() && (list_type == "map" || list_type == "set"); ++i) {
      for (std::size_t j = 0; j < i; ++j) {
        const auto key_of = [&](const Json& item) {
          if (list_type == "set") return item;
          Json key = Json::object();
          for (const Json& name : keys) key[name.get<std::string>()] = find(item, {name.get<std::string>()});
          return key;
        };
        if (key_of(value[i]) == key_of(value[j])) {
          errors.push_back(duplicate_value(path + "[" + std::to_string(i) + "]", list_type == "set" ? shown(value[i]) : "map[string]interface {}" + key_of(value[i]).dump()));
          break;
        }
      }
    }
  }
  if (value.is_object()) {
    for (const Json& name : list_at(schema, {"required"})) {
      if (!value.contains(name.get<std::string>())) errors.push_back(required_value(below(path, name.get<std::string>())));
    }
    const Json& properties = find(schema, {"properties"});
    const Json& additional = find(schema, {"additionalProperties"});
    for (const auto& [key, member] : value.items()) {
      if (properties.is_object() && properties.contains(key)) {
        validate_value(member, properties[key], below(path, key), errors);
      } else if (additional.is_object()) {
        validate_value(member, additional, below(path, key), errors);
      }
    }
    const Json& least = find(schema, {"minProperties"});
    if (least.is_number() && value.size() < least.get<std::size_t>()) errors.push_back(invalid_value(path, std::to_string(value.size()), path + " in body should have at least " + least.dump() + " properties"));
    const Json& most = find(schema, {"maxProperties"});
    if (most.is_number() && value.size() > most.get<std::size_t>()) {
      errors.push_back({"FieldValueTooMany", path, "Too many: " + std::to_string(value.size()) + ": must have at most " + most.dump() + " items"});
    }
  }
}

namespace {

/// The value at "a.b[2].c", or one that it lies in, is as it was. Items of lists are known again only if the whole list is as it was.
bool is_unchanged(const Json& now, const Json& then, const std::string& path) {
  const Json* left = &now;
  const Json* right = &then;
  std::size_t at = 0;
  while (*left != *right) {
    if (at >= path.size() || !left->is_object() || !right->is_object()) return false;
    const bool key = path[at] == '[';
    const std::size_t start = key || path[at] == '.' ? at + 1 : at;
    const std::size_t end = std::min(key ? path.find(']', start) : path.find_first_of(".[", start), path.size());
    const std::string name = path.substr(start, end - start);
    if (!left->contains(name) || !right->contains(name)) return false;
    left = &(*left)[name];
    right = &(*right)[name];
    at = key ? end + 1 : end;
  }
  return true;
}

}  // namespace

void shape_by_schema(Json& object, const Json& schema, bool defaults, FieldComplaints* complaints) {
  if (!schema.is_object()) return;
  Json metadata = object["metadata"];
  const Json kind = object["kind"];
  const Json version = object["apiVersion"];
  for (const char* key : {"metadata", "kind", "apiVersion"}) object.erase(key);
  const std::size_t known = complaints == nullptr ? 0 : complaints->size();
  prune(object, schema, "", complaints);
  if (complaints != nullptr) {  // the metadata of embedded objects is looked at last
    std::stable_partition(complaints->begin() + static_cast<std::ptrdiff_t>(known), complaints->end(), [](const std::string& complaint) { return complaint.find(".metadata.") == std::string::npos; });
  }
  if (defaults) fill_defaults(object, schema);
  object["metadata"] = std::move(metadata);
  object["kind"] = kind;
  object["apiVersion"] = version;
}

void prune_and_default(Json& object, const Resource& resource, FieldComplaints* complaints) { shape_by_schema(object, resource.custom->schema, true, complaints); }

namespace {

const char* go_type(const Json& value) {
  if (value.is_string()) return "string";
  if (value.is_boolean()) return "bool";
  if (value.is_number()) return value.is_number_integer() ? "int64" : "float64";
  return value.is_array() ? "[]interface {}" : "map[string]interface {}";
}
std::string shown_number(const Json& value) { return is_whole(value) ? std::to_string(value.get<std::int64_t>()) : printed_value(value); }

/// What the scale subresource would show as a number of replicas has to be one.
void check_replicas(const Json& object, const std::string& path, FieldErrors& errors) {
  const Json* value = &object;
  for (std::size_t start = 1; start < path.size() && !value->is_null();) {
    const std::size_t dot = std::min(path.find('.', start), path.size());
    if (!value->is_object()) {
      errors.push_back(invalid_value(path, "0", path + " accessor error: " + shown_number(*value) + " is of the type " + go_type(*value) + ", expected map[string]interface{}"));
      return;
    }
    value = &find(*value, {path.substr(start, dot - start)});
    start = dot + 1;
  }
  if (value->is_null()) return;
  if (!value->is_number_integer()) {
    errors.push_back(invalid_value(path, "0", path + " accessor error: " + shown_number(*value) + " is of the type " + go_type(*value) + ", expected int64"));
    return;
  }
  const auto count = value->get<std::int64_t>();
  if (count < 0) errors.push_back(invalid_value(path, value->dump(), "should be a non-negative integer"));
  if (count > INT32_MAX) errors.push_back(invalid_value(path, value->dump(), "should be less than or equal to " + std::to_string(INT32_MAX)));
}

bool has_rules(const Json& schema) {
  if (!schema.is_structured()) return false;
  if (schema.is_object() && schema.contains("x-kubernetes-validations")) return true;
  return std::any_of(schema.begin(), schema.end(), has_rules);
}

/// Errors after which the real server does not look at the rules any more.
bool is_blocking(const FieldError& error) {
  for (const char* reason : {"FieldValueNotSupported", "FieldValueRequired", "FieldValueTooLong", "FieldValueTooMany", "FieldValueTypeInvalid"}) {
    if (error.reason == reason) return true;
  }
  return false;
}

}  // namespace

void check_custom(const Json& object, const Json& old, const Resource& resource, bool status_only, std::vector<std::string>* warnings) {
  FieldErrors errors;
  for (FieldError& error : old.is_null() ? validate_create(object, resource) : validate_update(object, old, resource, "custom")) errors.push_back(std::move(error));
  FieldErrors found;
  validate_value(object, resource.custom->schema, "", found);
  const auto is_tolerated = [&](const FieldError& error) { return error.field != "kind" && error.field != "apiVersion" && is_unchanged(object, old, error.field); };
  if (!old.is_null()) std::erase_if(found, is_tolerated);
  const Json& scale = resource.custom->scale;
  if (scale.is_object()) {
    if (!status_only) check_replicas(object, text_at(scale, {"specReplicasPath"}), found);
    check_replicas(object, text_at(scale, {"statusReplicasPath"}), found);
  }
  check_embedded_objects(object, resource.custom->schema, "", found);
  std::stable_partition(found.begin(), found.end(), [](const FieldError& error) { return error.reason != "FieldValueDuplicate"; });  // lists that are sets or maps come last
  const bool blocked = std::any_of(found.begin(), found.end(), is_blocking) && has_rules(resource.custom->schema);
  if (!blocked) check_rules(object, old, resource.custom->schema, "", found, warnings);
  for (FieldError& error : found) {
    if (status_only) {  // the status is validated by itself: messages name paths inside it
      if (error.field.compare(error.field[0] == '.' ? 1 : 0, 6, "status") != 0) continue;
      const std::size_t at = error.message.find(error.field + " in body");
      if (at != std::string::npos && error.field.size() > 7) error.message.erase(at, 7);
    }
    errors.push_back(std::move(error));
  }
  if (blocked && !errors.empty()) {
    errors.push_back(invalid_value("<nil>", "\"null\"", "some validation rules were not checked because the object was invalid; correct the existing errors to complete validation"));
  }
  if (!errors.empty()) throw invalid(resource.group, resource.kind, text_at(object, {"metadata", "name"}), errors);
}

}  // namespace skidpad::fakes::kube_apiserver
