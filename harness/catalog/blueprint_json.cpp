// Converts a Blueprint to and from the JSON in run.json and the API. One list of members for each type serves both directions.
#include <algorithm>
#include <array>

#include "harness/catalog/blueprint.hpp"

namespace skidpad::catalog {
namespace {
namespace blueprint_json {

constexpr std::array<std::string_view, 5> names_of(Plane) { return {"any", "etcd", "orchestration", "compute", "not_compute"}; }
constexpr std::array<std::string_view, 3> names_of(UnhealthyStrategy) { return {"none", "recreate", "recreateOnQuorum"}; }

void members(HealthCheck& it, auto&& f) {
  f("port", it.port), f("request_line", it.request_line), f("interval", it.interval), f("response_timeout", it.response_timeout),
      f("name", it.name);
  f("healthy_threshold", it.healthy_threshold), f("unhealthy_threshold", it.unhealthy_threshold), f("strategy", it.strategy),
      f("quorum", it.quorum);
  f("initializing_timeout", it.initializing_timeout), f("reinitializing_timeout", it.reinitializing_timeout);
}
void members(ScalePolicy& it, auto&& f) { f("min", it.least), f("max", it.most), f("increment", it.increment); }
void members(UpgradeStrategy& it, auto&& f) {
  f("batch_size", it.batch_size), f("interval_millis", it.interval_millis), f("start_first", it.start_first);
}
void members(Untested& it, auto&& f) { f("service", it.service), f("field", it.field), f("reason", it.reason); }
void members(Flaw& it, auto&& f) {
  f("rule", it.rule), f("service", it.service), f("file", it.problem.file), f("line", it.problem.line), f("field", it.problem.field),
      f("what", it.problem.what);
}
void members(PlannedService& it, auto&& f) {
  f("name", it.name), f("component", it.component), f("image", it.image), f("plane", it.plane), f("global", it.is_global),
      f("scale", it.scale), f("scale_policy", it.scale_policy);
  f("health_check", it.health_check), f("running_check", it.running_check), f("retain_ip", it.retains_ip),
      f("upgrade_strategy", it.upgrade_strategy), f("flags", it.flags);
  f("stand_in", it.is_stand_in), f("entrypoint", it.entrypoint), f("command", it.command), f("environment", it.environment);
}
void members(Blueprint& it, auto&& f) {
  f("version", it.version), f("digest", it.digest), f("release", it.release), f("answers", it.answers), f("given", it.given),
      f("not_run", it.not_run);
  f("one_host", it.has_one_host), f("separates_planes", it.separates_planes), f("services", it.services), f("untested", it.untested),
      f("flaws", it.flaws);
  f("etcd_labels", it.host_labels[Plane::etcd]), f("orchestration_labels", it.host_labels[Plane::orchestration]),
      f("compute_labels", it.host_labels[Plane::compute]);
}

template <class T>
constexpr bool is_plain =
    std::is_arithmetic_v<T> || std::is_same_v<T, std::string> || std::is_same_v<T, Answers> || std::is_same_v<T, std::set<std::string>>;

template <class T>
Json write(T& value) {
  if constexpr (is_plain<T>) {
    return value;
  } else if constexpr (std::is_enum_v<T>) {
    return names_of(value)[static_cast<std::size_t>(value)];
  } else if constexpr (requires { value.has_value(); }) {
    return value ? write(*value) : Json();
  } else if constexpr (requires { value.emplace_back(); }) {
    Json list = Json::array();
    for (auto& item : value) list.push_back(write(item));
    return list;
  } else {
    Json object = Json::object();
    members(value, [&object](const char* name, auto& member) {
      if (Json written = write(member); !written.is_null()) object[name] = std::move(written);
    });
    return object;
  }
}

/// Throws where the JSON does not fit.
template <class T>
void read(const Json& json, T& value) {
  if constexpr (is_plain<T>) {
    value = json.get<T>();
  } else if constexpr (std::is_enum_v<T>) {
    const auto names = names_of(value);
    const auto found = std::ranges::find(names, json.get<std::string>());
    if (found == names.end()) throw std::invalid_argument("a plane or strategy is not known");
    value = static_cast<T>(found - names.begin());
  } else if constexpr (requires { value.has_value(); }) {
    if (!json.is_null()) read(json, value.emplace());
  } else if constexpr (requires { value.emplace_back(); }) {
    if (!json.is_array()) throw std::invalid_argument("a list is missing");
    for (const Json& item : json) read(item, value.emplace_back());
  } else {
    members(value, [&json](const char* name, auto& member) { read(runtime::find(json, {name}), member); });
  }
}

bool has_possible_scale(const PlannedService& service) {
  return service.component.empty() ? service.scale >= 0 && service.scale <= service_scale_max
                                   : service.scale >= 1 && service.scale <= component_scale_max;
}

}  // namespace blueprint_json
}  // namespace

Json to_json(const Blueprint& blueprint) {
  Blueprint copy = blueprint;
  Json json = blueprint_json::write(copy);
  json["run"] = blueprint.is_run();
  json["answers_digest"] = answers_digest(blueprint.answers);
  return json;
}

runtime::Result<Blueprint> blueprint_from_json(const Json& json) {
  Blueprint blueprint;
  try {
    blueprint_json::read(json, blueprint);
  } catch (const std::exception& error) {
    return runtime::Error(runtime::ErrorCode::invalid, std::string("not a template as skidpad records it: ") + error.what());
  }
  if (!std::ranges::all_of(blueprint.services, blueprint_json::has_possible_scale)) {
    return runtime::Error(runtime::ErrorCode::invalid, "a service's scale is out of range");
  }
  return blueprint;
}

}  // namespace skidpad::catalog
