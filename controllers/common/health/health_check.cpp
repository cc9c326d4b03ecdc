#include "controllers/common/health/health_check.hpp"

#include <algorithm>
#include <charconv>

#include "harness/client/cel/text_patterns.hpp"
#include "harness/client/kubernetes/selector.hpp"

namespace skidpad::controllers::health {
namespace {

/// One field of a spec. A single table of these drives parsing, annotations and the schema.
struct SpecField {
  enum Type {
    integer,
    time,
    flag,
    text
  };
  const char* name;
  std::string_view annotation;  ///< "" = has none
  Type type;
  const char* about;
  std::int64_t least = 0;
  std::int64_t most = 0;  ///< for a text: the maximum length
  const char* pattern = "";
  const char* expected = "";  ///< the pattern in words
};

constexpr std::int64_t day_in_milliseconds = 86'400'000;
constexpr char spec_time_pattern[] = R"(^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$)";
constexpr SpecField spec_fields[] = {
    {"workload", "", SpecField::text, "Selects the annotated pods of this workload. Set by the controller.", 0, 320,
     "^[A-Za-z0-9]+/[!-~]+$", "KIND/NAME"},
    {"hostService", "", SpecField::text, "Checks this service of the Nodes that the selector selects. Only in kube-system.", 0, 16,
     "^kubelet$", "kubelet"},
    {"container", "container", SpecField::text, "The container to recreate. By default the one that declares the port, or else the first.",
     0, 63, "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$", "the name of a container"},
    {"port", "port", SpecField::integer, "The port to check.", 1, 65535},
    {"requestLine", "request-line", SpecField::text, "Such as GET /healthz HTTP/1.0. Without it, the check only opens a TCP connection.", 0,
     2048, R"(^([A-Z]{1,20} +"?[/*][!#-~]{0,1000}"?( +"?HTTP/1\.[01]"?)?)?$)",
     "a line such as GET /healthz HTTP/1.0, without control characters, and with a path of up to 1000 characters"},
    {"tls", "tls", SpecField::flag, "Connects with TLS, without verifying the certificate."},
    {"loopback", "loopback", SpecField::flag, "Checks 127.0.0.1, from the member's own host alone. Only in kube-system."},
    {"interval", "interval", SpecField::time, "Milliseconds between checks; 2000 by default.", 100, day_in_milliseconds},
    {"responseTimeout", "response-timeout", SpecField::time, "Milliseconds after which a check fails; 2000 by default.", 1,
     day_in_milliseconds},
    {"healthyThreshold", "healthy-threshold", SpecField::integer, "Successes in a row after which a reporter says up; 2 by default.", 1,
     1000},
    {"unhealthyThreshold", "unhealthy-threshold", SpecField::integer, "Failures in a row after which a reporter says down; 3 by default.",
     1, 1000},
    {"initializingTimeout", "initializing-timeout", SpecField::time, "Milliseconds for which a new member may fail; 60000 by default.", 0,
     day_in_milliseconds},
    {"reinitializingTimeout", "reinitializing-timeout", SpecField::time,
     "Milliseconds for which a restarted member may fail; 60000 by default.", 0, day_in_milliseconds},
    {"strategy", "strategy", SpecField::text, "What happens to an unhealthy member: none, recreate (the default) or recreateOnQuorum.", 0,
     32, "^(none|recreate|recreateOnQuorum)$", "none, recreate or recreateOnQuorum"},
    {"quorum", "quorum", SpecField::integer,
     "With recreateOnQuorum, how many other members must be healthy. By default a majority of the scale.", 1, 100'000},
    {"scale", "scale", SpecField::integer, "How many members there should be. By default what their workloads request.", 1, 100'000},
    {"retainIP", "retain-ip", SpecField::flag, "Never replaces a member by a new pod while its Node is Ready."},
};

runtime::Error refuse_spec_field(std::string_view field, const std::string& why) {
  return {runtime::ErrorCode::invalid, std::string(field) + ": " + why};
}

/// Parses an integer. A time may also be a duration such as "2s", and is returned in milliseconds.
std::optional<std::int64_t> spec_number(const Json& value, SpecField::Type type) {
  if (value.is_number_integer()) return value.get<std::int64_t>();
  runtime::Duration duration{};
  if (type != SpecField::time || !value.is_string() || !runtime::parse_go_duration(value.get<std::string>(), duration)) return std::nullopt;
  return duration / std::chrono::milliseconds(1);
}

std::string spec_range(const SpecField& field) {
  return "must be from " + std::to_string(field.least) + " to " + std::to_string(field.most) +
         (field.type == SpecField::time ? " milliseconds" : "");
}

/// "" if the value is valid. The message never quotes the value, since it may hold anything.
std::string flaw_of_spec_value(const SpecField& field, const Json& value) {
  if (field.type == SpecField::flag) return value.is_boolean() ? "" : "must be true or false";
  if (field.type == SpecField::text) {
    const std::string text = runtime::text_at(value, {});
    if (std::ssize(text) > field.most) return "must have at most " + std::to_string(field.most) + " characters";
    return value.is_string() && client::cel::is_full_match(text, field.pattern) ? "" : std::string("must be ") + field.expected;
  }
  const auto number = spec_number(value, field.type);
  return number && *number >= field.least && *number <= field.most ? "" : spec_range(field);
}

/// Rancher's forms put quotes around the parts, and may leave the version out.
std::string plain_request_line(std::string line) {
  std::erase(line, '"');
  line.erase(std::unique(line.begin(), line.end(), [](char left, char right) { return left == ' ' && right == ' '; }), line.end());
  return std::ranges::count(line, ' ') == 1 ? line + " HTTP/1.0" : line;
}

Spec spec_from_valid_fields(const Json& json) {
  Spec spec;
  const auto read_time = [&json](const char* name, runtime::Duration& time) {
    if (const auto given = spec_number(runtime::find(json, {name}), SpecField::time)) time = std::chrono::milliseconds(*given);
  };
  spec.selector = runtime::find(json, {"selector"});
  spec.workload = runtime::text_at(json, {"workload"});
  spec.host_service = runtime::text_at(json, {"hostService"});
  spec.container = runtime::text_at(json, {"container"});
  spec.port = static_cast<std::uint16_t>(runtime::integer_at(json, {"port"}));
  spec.request_line = plain_request_line(runtime::text_at(json, {"requestLine"}));
  spec.tls = runtime::bool_at(json, {"tls"});
  spec.loopback = runtime::bool_at(json, {"loopback"});
  read_time("interval", spec.interval);
  read_time("responseTimeout", spec.response_timeout);
  spec.healthy_threshold = runtime::integer_at(json, {"healthyThreshold"}, spec.healthy_threshold);
  spec.unhealthy_threshold = runtime::integer_at(json, {"unhealthyThreshold"}, spec.unhealthy_threshold);
  read_time("initializingTimeout", spec.initializing_timeout);
  read_time("reinitializingTimeout", spec.reinitializing_timeout);
  for (const Strategy strategy : {Strategy::none, Strategy::recreate_on_quorum}) {
    if (runtime::text_at(json, {"strategy"}) == to_text(strategy)) spec.strategy = strategy;
  }
  spec.quorum = spec_number(runtime::find(json, {"quorum"}), SpecField::integer);
  spec.scale = spec_number(runtime::find(json, {"scale"}), SpecField::integer);
  spec.retain_ip = runtime::bool_at(json, {"retainIP"});
  return spec;
}

bool is_spec_annotation(std::string_view name) { return name.starts_with(annotation_prefix) && name != recovering_until_annotation; }

Json spec_value_of_annotation(const SpecField& field, const std::string& text) {
  if (field.type == SpecField::text) return text;
  if (text == "true" || text == "false") return text == "true";
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size() ? Json(number) : Json(text);
}

Json spec_rule(const std::string& rule, const std::string& message) { return {{"rule", rule}, {"message", message}}; }

Json schema_of_spec_field(const SpecField& field) {
  switch (field.type) {
    case SpecField::flag: return {{"type", "boolean"}};
    case SpecField::text: return {{"type", "string"}, {"maxLength", field.most}, {"pattern", field.pattern}};
    case SpecField::integer: return {{"type", "integer"}, {"minimum", field.least}, {"maximum", field.most}};
    case SpecField::time: break;
  }
  const std::string rule = "type(self) == int || (duration(self) >= duration('" + std::to_string(field.least) +
                           "ms') && duration(self) <= duration('" + std::to_string(field.most) + "ms'))";
  return {{"x-kubernetes-int-or-string", true},
          {"minimum", field.least},
          {"maximum", field.most},
          {"pattern", spec_time_pattern},
          {"x-kubernetes-validations", Json::array({spec_rule(rule, spec_range(field))})}};
}

Json label_selector_schema() {
  const Json text = {{"type", "string"}};
  Json expression = {{"type", "object"}, {"required", Json::array({"key", "operator"})}};
  expression["properties"] = {{"key", text},
                              {"operator", {{"type", "string"}, {"enum", {"In", "NotIn", "Exists", "DoesNotExist"}}}},
                              {"values", {{"type", "array"}, {"items", text}}}};
  // If unknown fields were dropped, the mistake `selector: {app: web}` would select every pod.
  Json selector = {{"type", "object"}, {"description", "The pods to check."}, {"x-kubernetes-preserve-unknown-fields", true}};
  selector["properties"] = {{"matchLabels", {{"type", "object"}, {"additionalProperties", text}}},
                            {"matchExpressions", {{"type", "array"}, {"items", expression}}}};
  return selector;
}

std::string flaw_of_selector(const Json& selector) {
  if (selector.is_null()) return "";
  if (!selector.is_object() || selector.size() != selector.count("matchLabels") + selector.count("matchExpressions")) {
    return "may have only matchLabels and matchExpressions";
  }
  const auto parsed = client::Selector::from_label_selector(selector);
  return parsed ? "" : parsed.error().message;
}

}  // namespace

std::string_view to_text(Strategy strategy) {
  constexpr std::string_view names[] = {"none", "recreate", "recreateOnQuorum"};
  return names[static_cast<std::size_t>(strategy)];
}

runtime::Result<Spec> spec_from_json(const Json& json) {
  for (const SpecField& field : spec_fields) {
    const Json& value = runtime::find(json, {field.name});
    if (value.is_null()) continue;
    if (const std::string flaw = flaw_of_spec_value(field, value); !flaw.empty()) return refuse_spec_field(field.name, flaw);
  }
  Spec spec = spec_from_valid_fields(json);
  if (spec.port == 0) return refuse_spec_field("port", "is required");
  if (spec.selector.is_null() == spec.workload.empty()) return refuse_spec_field("selector", "either it or workload is required");
  if (const std::string flaw = flaw_of_selector(spec.selector); !flaw.empty()) return refuse_spec_field("selector", flaw);
  if (spec.quorum && spec.strategy == Strategy::recreate) return refuse_spec_field("quorum", "needs the strategy recreateOnQuorum");
  if (spec.quorum && spec.scale && *spec.quorum > *spec.scale) {
    return refuse_spec_field("quorum", "must not be above the scale of " + std::to_string(*spec.scale));
  }
  return spec;
}

Json to_json(const Spec& spec) {
  constexpr std::chrono::milliseconds unit(1);
  Json json = {{"port", spec.port},
               {"interval", spec.interval / unit},
               {"responseTimeout", spec.response_timeout / unit},
               {"healthyThreshold", spec.healthy_threshold},
               {"unhealthyThreshold", spec.unhealthy_threshold},
               {"initializingTimeout", spec.initializing_timeout / unit},
               {"reinitializingTimeout", spec.reinitializing_timeout / unit},
               {"strategy", to_text(spec.strategy)}};
  if (!spec.selector.is_null()) json["selector"] = spec.selector;
  if (!spec.workload.empty()) json["workload"] = spec.workload;
  if (!spec.host_service.empty()) json["hostService"] = spec.host_service;
  if (!spec.container.empty()) json["container"] = spec.container;
  if (!spec.request_line.empty()) json["requestLine"] = spec.request_line;
  if (spec.tls) json["tls"] = true;
  if (spec.loopback) json["loopback"] = true;
  if (spec.quorum) json["quorum"] = *spec.quorum;
  if (spec.scale) json["scale"] = *spec.scale;
  if (spec.retain_ip) json["retainIP"] = true;
  return json;
}

bool asks_for_check(const Json& annotations) {
  for (const auto& each : annotations.items()) {
    if (is_spec_annotation(each.key())) return true;
  }
  return false;
}

runtime::Result<Spec> spec_from_annotations(const Json& annotations, const std::string& workload) {
  Json json = {{"workload", workload}};
  for (const auto& each : annotations.items()) {
    const std::string name = each.key();
    if (!is_spec_annotation(name)) continue;
    const auto field = std::ranges::find(spec_fields, std::string_view(name).substr(annotation_prefix.size()), &SpecField::annotation);
    if (field == std::end(spec_fields) || field->annotation.empty()) {
      return refuse_spec_field(name, "is not an annotation of health checks");
    }
    json[field->name] = spec_value_of_annotation(*field, runtime::text_at(each.value(), {}));
    if (const std::string flaw = flaw_of_spec_value(*field, json[field->name]); !flaw.empty()) return refuse_spec_field(name, flaw);
  }
  auto spec = spec_from_json(json);
  if (!spec) return runtime::Error(runtime::ErrorCode::invalid, std::string(annotation_prefix) + spec.error().message);
  return spec;
}

Json spec_schema() {
  Json schema = {{"type", "object"}, {"required", Json::array({"port"})}};
  schema["properties"]["selector"] = label_selector_schema();
  for (const SpecField& field : spec_fields) {
    schema["properties"][field.name] = schema_of_spec_field(field);
    schema["properties"][field.name]["description"] = field.about;
  }
  schema["properties"]["strategy"]["default"] = to_text(Spec().strategy);
  schema["x-kubernetes-validations"] =
      Json::array({spec_rule("has(self.selector) != has(self.workload)", "either selector or workload is required"),
                   spec_rule("!has(self.quorum) || self.strategy != 'recreate'", "quorum needs the strategy recreateOnQuorum"),
                   spec_rule("!has(self.quorum) || !has(self.scale) || self.quorum <= self.scale", "quorum must not be above the scale")});
  return schema;
}

}  // namespace skidpad::controllers::health
