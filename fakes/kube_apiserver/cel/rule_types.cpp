#include "fakes/kube_apiserver/cel/rule_types.hpp"

#include "harness/runtime/joined.hpp"

namespace skidpad::fakes::kube_apiserver {

namespace {

using client::cel::Node;
using client::cel::NodeKind;
using runtime::find;
using runtime::text_at;

bool is_number(const std::string& type) { return type == "int" || type == "double" || type == "uint"; }
bool is_plain(const std::string& type) { return is_number(type) || type == "string" || type == "bool"; }

Json titled_schema(const char* title) { return {{"type", "object"}, {"title", title}}; }

/// What a function or method returns: the name of a plain type, or the schema of another one.
struct CallResult {
  const char* plain;
  Json schema;
};

const Json timestamp_schema = {{"type", "string"}, {"format", "date-time"}};
const Json duration_schema = {{"type", "string"}, {"format", "duration"}};
const Json texts_schema = {{"type", "array"}, {"items", {{"type", "string"}}}};

const std::map<std::string, CallResult>& function_results() {
  static const std::map<std::string, CallResult> results = {
      {"size", {"int", {}}},
      {"int", {"int", {}}},
      {"uint", {"uint", {}}},
      {"double", {"double", {}}},
      {"bool", {"bool", {}}},
      {"string", {"string", {}}},
      {"isURL", {"bool", {}}},
      {"isIP", {"bool", {}}},
      {"isCIDR", {"bool", {}}},
      {"matches", {"bool", {}}},
      {"isQuantity", {"bool", {}}},
      {"duration", {nullptr, duration_schema}},
      {"timestamp", {nullptr, timestamp_schema}},
      {"dyn", {nullptr, anything_schema}},
      {"bytes", {nullptr, {{"type", "string"}, {"format", "byte"}}}},
      {"quantity", {nullptr, titled_schema("kubernetes.Quantity")}},
      {"url", {nullptr, titled_schema("kubernetes.URL")}},
      {"ip", {nullptr, titled_schema("net.IP")}},
      {"cidr", {nullptr, titled_schema("net.CIDR")}},
  };
  return results;
}

const std::map<std::string, CallResult>& method_results() {
  static const std::map<std::string, CallResult> results = [] {
    std::map<std::string, CallResult> made;
    const std::pair<const char*, std::vector<const char*>> plain[] = {
        {"bool",
         {"startsWith", "endsWith", "contains", "matches", "hasValue", "isSorted", "isInteger", "isGreaterThan", "isLessThan", "containsIP",
          "containsCIDR", "isUnspecified", "isLoopback", "isLinkLocalMulticast", "isLinkLocalUnicast", "isGlobalUnicast", "allowed",
          "errored"}},
        {"int",
         {"size", "indexOf", "lastIndexOf", "compareTo", "asInteger", "sign", "family", "prefixLength", "getFullYear", "getMonth",
          "getDate", "getDayOfMonth", "getDayOfWeek", "getDayOfYear", "getHours", "getMinutes", "getSeconds", "getMilliseconds"}},
        {"double", {"asApproximateFloat"}},
        {"string",
         {"join", "find", "lowerAscii", "upperAscii", "substring", "replace", "trim", "charAt", "format", "getScheme", "getHost",
          "getHostname", "getPort", "getEscapedPath", "reason", "error"}},
        {"", {"sum",         "min",       "max",  "add",           "sub",          "ip",   "masked", "validate",       "getQuery",
              "value",       "orValue",   "or",   "optMap",        "optFlatMap",   "path", "group",  "serviceAccount", "resource",
              "subresource", "namespace", "name", "fieldSelector", "labelSelector"}},
    };
    for (const auto& [type, names] : plain) {
      for (const char* name : names) made[name] = {*type == '\0' ? nullptr : type, {}};
    }
    made["split"] = made["findAll"] = {nullptr, texts_schema};
    made["check"] = {nullptr, titled_schema("kubernetes.authorization.Decision")};
    return made;
  }();
  return results;
}

/// Methods that only strings have.
bool is_of_texts(const std::string& name) {
  static const std::set<std::string> names = {"startsWith", "endsWith", "contains", "matches", "lowerAscii", "upperAscii", "substring",
                                              "replace",    "trim",     "charAt",   "split",   "find",       "findAll"};
  return names.contains(name);
}

constexpr std::string_view access_prefix = "kubernetes.authorization.";

/// The name of the type that a method of the authorizer library returns; "" if there is no such method.
std::string next_access_title(const std::string& title, const std::string& name) {
  const std::string_view kind = std::string_view(title).substr(access_prefix.size());
  const char* next = nullptr;
  if (kind == "Authorizer") {
    next = name == "path"              ? "PathCheck"
           : name == "group"           ? "GroupCheck"
           : name == "serviceAccount"  ? "Authorizer"
           : name == "requestResource" ? "ResourceCheck"
                                       : nullptr;
  }
  if (kind == "GroupCheck" && name == "resource") next = "ResourceCheck";
  if (kind == "ResourceCheck" &&
      (name == "subresource" || name == "namespace" || name == "name" || name == "fieldSelector" || name == "labelSelector")) {
    next = "ResourceCheck";
  }
  if ((kind == "ResourceCheck" || kind == "PathCheck") && name == "check") next = "Decision";
  return next == nullptr ? "" : std::string(access_prefix) + next;
}

bool is_access(const std::string& title) { return title.compare(0, access_prefix.size(), access_prefix) == 0; }

/// Adds the fields that every object has: kind, apiVersion and the name.
Json with_object_fields(Json schema) {
  const Json text = {{"type", "string"}};
  schema["properties"]["kind"] = text;
  schema["properties"]["apiVersion"] = text;
  schema["properties"]["metadata"] = {{"type", "object"}, {"properties", {{"name", text}, {"generateName", text}}}};
  return schema;
}

}  // namespace

RuleTypes::RuleTypes(const std::string& text, const Node& node, const Json& schema, bool root, bool optional_old)
    : text_(text),
      whole_(root || runtime::bool_at(schema, {"x-kubernetes-embedded-resource"}) ? with_object_fields(schema) : Json()),
      schema_(whole_.is_null() ? schema : whole_) {
  const Known self = known_of(schema_);
  const Names before{"oldSelf", optional_old ? Known() : self, nullptr};
  const Names now{"self", self, &before};
  result_ = of(node, &now);
}

RuleTypes::RuleTypes(const std::string& text, const Node& node, const Json& variables) : text_(text), schema_(variables) {
  std::deque<Names> names;
  for (const auto& [name, schema] : variables.items()) names.push_back({name, known_of(schema), names.empty() ? nullptr : &names.back()});
  result_ = of(node, names.empty() ? nullptr : &names.back());
}

bool RuleTypes::is_time(const Node& node) const {
  const Known& known = types_.at(&node);
  const std::string format = known.type == "other" ? text_at(*known.schema, {"format"}) : "";
  return format == "date" || format == "date-time" || format == "duration";
}

bool RuleTypes::holds_texts(const Node& node) const {
  const Known& known = types_.at(&node);
  return known.type == "list" && known_of(find(*known.schema, {"items"})).type == "string";
}

RuleTypes::Known RuleTypes::known_of(const Json& schema) {
  const std::string type = text_at(schema, {"type"});
  const std::string format = text_at(schema, {"format"});
  if (runtime::bool_at(schema, {"x-kubernetes-int-or-string"})) return {"dyn", nullptr, true};
  if (type == "integer") return {"int", nullptr, true};
  if (type == "number") return {"double", nullptr, true};
  if (type == "boolean") return {"bool", nullptr, true};
  if (type == "string" && (format == "date" || format == "date-time" || format == "duration" || format == "byte")) {
    return {"other", &schema, true};
  }
  if (type == "string") return {"string", nullptr, true};
  if (type == "array") return {"list", &schema, true};
  if (type == "object" && schema.contains("title") && !schema.contains("properties")) return {"other", &schema, true};
  if (type == "object") return {find(schema, {"additionalProperties"}).is_object() ? "map" : "object", &schema, true};
  return {};
}

Json RuleTypes::schema_of(const Known& known) {
  static const std::map<std::string, const char*> plain = {
      {"int", "integer"}, {"double", "number"}, {"bool", "boolean"}, {"string", "string"}};
  if (known.schema != nullptr) return *known.schema;
  if (const auto found = plain.find(known.type); found != plain.end()) return {{"type", found->second}};
  return known.known && known.type == "dyn" ? anything_schema : Json::object();
}

std::string RuleTypes::title_of(const Known& known, bool short_title) {
  if (known.type == "list") return "list(" + title_of(known_of(find(*known.schema, {"items"})), short_title) + ")";
  if (known.type == "map") {
    return std::string(known.schema->contains("x-any-keys") ? "map(dyn, " : "map(string, ") +
           title_of(known_of(find(*known.schema, {"additionalProperties"})), short_title) + ")";
  }
  if (known.type != "other" && known.type != "object") return known.type == "null" && !short_title ? "null_type" : known.type;
  const std::string format = text_at(*known.schema, {"format"});
  if (format == "byte") return "bytes";
  if (format == "duration") return short_title ? "duration" : "google.protobuf.Duration";
  if (format == "date" || format == "date-time") return short_title ? "timestamp" : "google.protobuf.Timestamp";
  return text_at(*known.schema, {"title"}, "object");
}

void RuleTypes::complain(const Node& node, const std::string& message) {
  complaints_ += (complaints_.empty() ? "" : "\n") + client::cel::complaint(text_, node.at, message);
}

void RuleTypes::complain_of_types(const Node& node, const std::string& function, const std::vector<Known>& operands, bool method) {
  std::vector<std::string> titles;
  for (const Known& each : operands) titles.push_back(title_of(each, true));
  const std::string target = method ? titles[0] + "." : "";
  if (method) titles.erase(titles.begin());
  complain(node, "found no matching overload for '" + function + "' applied to '" + target + "(" + runtime::joined(titles, ", ") + ")'");
}

void RuleTypes::need_bool(const Node& node, const Known& known) {
  if (known.known && known.type != "bool" && known.type != "dyn") {
    complain(node, "expected type 'bool' but found '" + title_of(known, true) + "'");
  }
}

RuleTypes::Known RuleTypes::access_step(const std::string& title) {
  made_.push_back({{"type", "object"}, {"title", title}});
  return {"other", &made_.back(), true};
}

RuleTypes::Known RuleTypes::field_of(const Node& node, const Known& object) {
  if (const std::string title = object.type == "other" ? title_of(object) : ""; is_access(title)) {
    const std::string next = node.name == "requestResource" ? next_access_title(title, node.name) : "";
    if (!next.empty()) return access_step(next);
    complain(node, "unexpected failed resolution of '" + title + "'");
    return {};
  }
  if (object.type == "map") return known_of(find(*object.schema, {"additionalProperties"}));
  if (is_plain(object.type)) complain(node, "type '" + object.type + "' does not support field selection");
  if (object.type == "dyn" && object.known) return object;
  if (object.type != "object") return {};
  const Json& property = find(*object.schema, {"properties", node.name});
  if (property.is_null()) complain(node, "undefined field '" + node.name + "'");
  return known_of(property);
}

RuleTypes::Known RuleTypes::call(const Node& node, const Names* names) {
  std::vector<Known> operands;
  for (const Node& part : node.parts) operands.push_back(of(part, names));
  const std::string& name = node.name;
  const Known truth{"bool", nullptr, true};
  const auto fits = [&](const Known& operand, std::initializer_list<const char*> types) {
    return !operand.known || operand.type == "dyn" ||
           std::any_of(types.begin(), types.end(), [&](const char* type) { return operand.type == type; });
  };
  if (name == "!" || (name == "-" && operands.size() == 1)) {
    if (name == "!" ? !fits(operands[0], {"bool"}) : !fits(operands[0], {"int", "double"})) complain_of_types(node, name + "_", operands);
    return name == "!" ? truth : operands[0];
  }
  if (const auto function = function_results().find(name); function != function_results().end()) {
    if (name == "size" && operands.size() == 1 && !fits(operands[0], {"string", "list", "map", "object", "other"})) {
      complain_of_types(node, name, operands);
    }
    return function->second.plain != nullptr ? Known{function->second.plain, nullptr, true} : known_of(function->second.schema);
  }
  if (name == "in" && operands.size() == 2) {
    if (!fits(operands[1], {"list", "map", "object", "other"})) complain_of_types(node, "@in", operands);
    return truth;
  }
  if (operands.size() != 2) return {};
  const std::string &left = operands[0].type, &right = operands[1].type;
  const bool equality = name == "==" || name == "!=";
  const bool comparison = equality || name[0] == '<' || name[0] == '>';
  const bool settled = operands[0].known && operands[1].known && left != "dyn" && right != "dyn";
  const bool times = left == "other" && right == "other";  // times have their own rules for + and -
  const bool null_beside = equality && (left == "null" || right == "null") && !(is_plain(left) || is_plain(right));
  const bool agree = left == right || (comparison && !equality && is_number(left) && is_number(right)) || times || null_beside;
  const bool arithmetic = name == "-" || name == "*" || name == "/" || name == "%";
  if (settled && (!agree || (arithmetic && (left == "string" || left == "bool")))) complain_of_types(node, "_" + name + "_", operands);
  if (comparison) return truth;
  if (settled && left == right && (is_plain(left) || left == "list")) return operands[0];
  return {"dyn", nullptr, left == "dyn" && right == "dyn" && operands[0].known && operands[1].known};
}

RuleTypes::Known RuleTypes::list_of(const Known& item) {
  made_.push_back({{"type", "array"}, {"items", schema_of(item)}});
  return {"list", &made_.back(), item.known};
}

RuleTypes::Known RuleTypes::comprehension(const Node& node, const Names* names) {
  const Known range = of(node.parts[0], names);
  Names inner{node.variable, {}, names};
  if (range.type == "list") inner.known = known_of(find(*range.schema, {"items"}));
  if (range.type == "map") inner.known = {"string", nullptr, true};
  if (range.type == "dyn" && range.known) inner.known = range;
  Known last;
  for (std::size_t i = 1; i < node.parts.size(); ++i) last = of(node.parts[i], &inner);
  if (node.name == "all" || node.name == "exists") need_bool(node.parts[1], last);
  if (node.name == "all" || node.name == "exists" || node.name == "exists_one") return {"bool", nullptr, true};
  if (node.name == "map") return list_of(last);
  if (node.name == "filter") return range.type == "list" ? range : list_of(range.known && range.type == "dyn" ? range : Known());
  return {};
}

RuleTypes::Known RuleTypes::result_of_method(const Node& node, const std::vector<Known>& operands) {
  const Known& target = operands[0];
  const std::string& name = node.name;
  if (target.type == "library") {
    static const std::set<std::string> tests = {"contains", "equivalent", "intersects", "isCanonical"};
    return tests.contains(name) ? Known{"bool", nullptr, true} : Known();
  }
  if (name == "orValue" || name == "value") {
    const auto optional = optionals_.find(&node.parts[0]);
    if (optional != optionals_.end()) return optional->second;
    return name == "orValue" && operands.size() == 2 ? operands[1] : Known();
  }
  const auto method = method_results().find(name);
  if (method == method_results().end()) {
    complain(node, "undeclared reference to '" + name + "' (in container '')");
    return {};
  }
  if (const std::string title = target.type == "other" ? title_of(target) : "";
      is_access(title) && title != std::string(access_prefix) + "Decision") {
    const std::string next = name == "requestResource" ? "" : next_access_title(title, name);
    const bool texts = std::all_of(operands.begin() + 1, operands.end(),
                                   [](const Known& each) { return !each.known || each.type == "string" || each.type == "dyn"; });
    const bool fits = !next.empty() && texts && operands.size() == (name == "serviceAccount" ? 3U : 2U);
    if (!fits) complain_of_types(node, name, operands, true);
    return fits ? access_step(next) : Known();
  }
  const bool wrong_target =
      target.known && target.type != "dyn" &&
      (is_of_texts(name) ? target.type != "string" && target.type != "other" : is_number(target.type) || target.type == "bool");
  if (wrong_target) complain_of_types(node, name, operands, true);
  if ((name == "min" || name == "max" || name == "sum") && target.type == "list") return known_of(find(*target.schema, {"items"}));
  return method->second.plain != nullptr ? Known{method->second.plain, nullptr, true} : known_of(method->second.schema);
}

RuleTypes::Known RuleTypes::choice(const Node& node, const Names* names) {
  const std::vector<Known> parts = {of(node.parts[0], names), of(node.parts[1], names), of(node.parts[2], names)};
  const Known &condition = parts[0], &one = parts[1], &other = parts[2];
  const bool no_condition = condition.known && condition.type != "bool" && condition.type != "dyn";
  const bool unlike = is_plain(one.type) && is_plain(other.type) && one.type != other.type;
  if (no_condition || unlike) complain_of_types(node, "_?_:_", parts);
  if (one.type == other.type) return one;
  return {"dyn", nullptr, one.known && other.known && (one.type == "dyn" || other.type == "dyn")};
}

RuleTypes::Known RuleTypes::of(const Node& node, const Names* names) {
  const Known known = judge(node, names);
  types_[&node] = known;
  return known;
}

RuleTypes::Known RuleTypes::judge(const Node& node, const Names* names) {
  switch (node.kind) {
    case NodeKind::literal:
      if (node.value.is_string()) return {"string", nullptr, true};
      if (node.value.is_boolean()) return {"bool", nullptr, true};
      if (node.value.is_number()) return {node.value.is_number_float() ? "double" : "int", nullptr, true};
      return {"null", nullptr, true};
    case NodeKind::identifier:
      for (; names != nullptr; names = names->outer) {
        if (names->name == node.name) return names->known;
      }
      return {"library", nullptr, false};
    case NodeKind::select: {
      const Known field = field_of(node, of(node.parts[0], names));
      if (!node.optional) return field;
      optionals_[&node] = field;
      return {};
    }
    case NodeKind::present: (void)field_of(node, of(node.parts[0], names)); return {"bool", nullptr, true};
    case NodeKind::index: {
      const Known range = of(node.parts[0], names);
      (void)of(node.parts[1], names);
      const Known item = range.type == "list"  ? known_of(find(*range.schema, {"items"}))
                         : range.type == "map" ? known_of(find(*range.schema, {"additionalProperties"}))
                         : range.type == "dyn" ? range
                                               : Known();
      if (!node.optional) return item;
      optionals_[&node] = item;
      return {};
    }
    case NodeKind::call: return call(node, names);
    case NodeKind::comprehension: return comprehension(node, names);
    case NodeKind::both:
    case NodeKind::either:
      for (const Node& part : node.parts) need_bool(part, of(part, names));
      return {"bool", nullptr, true};
    case NodeKind::ternary: return choice(node, names);
    case NodeKind::method: {
      std::vector<Known> operands;
      for (const Node& part : node.parts) operands.push_back(of(part, names));
      return result_of_method(node, operands);
    }
    case NodeKind::list: {
      Known item{"dyn", nullptr, true};
      for (std::size_t i = 0; i < node.parts.size(); ++i) {
        const Known each = of(node.parts[i], names);
        if (i == 0) item = each;
        else if (each.type != item.type) item = {"dyn", nullptr, true};
      }
      return list_of(item);
    }
    case NodeKind::map: {
      static const Json any_map = {{"type", "object"}, {"x-any-keys", true}, {"additionalProperties", anything_schema}};
      for (const Node& part : node.parts) (void)of(part, names);
      return {"map", &any_map, node.parts.empty()};
    }
  }
  return {};
}

}  // namespace skidpad::fakes::kube_apiserver
