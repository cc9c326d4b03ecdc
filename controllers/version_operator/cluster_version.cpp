#include "controllers/version_operator/cluster_version.hpp"

#include <array>

namespace skidpad::controllers::version_operator {

using runtime::bool_at;
using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

namespace {

constexpr std::array states{ComponentState::not_started, ComponentState::running, ComponentState::completed, ComponentState::failed,
                            ComponentState::back_off};

Duration duration_at(const Json& object, std::initializer_list<std::string_view> path, Duration otherwise) {
  Duration duration{};
  return runtime::parse_go_duration(text_at(object, path), duration) ? duration : otherwise;
}

std::optional<Window> window_of(const Json& json) {
  const std::string start = text_at(json, {"start"});
  if (start.size() != 5) return std::nullopt;
  Window window;
  window.start = std::chrono::hours(std::stoi(start.substr(0, 2))) + std::chrono::minutes(std::stoi(start.substr(3)));
  window.length = duration_at(json, {"duration"}, std::chrono::hours(24));
  return window;
}

WallTime wall_time_at(const Json& object, std::initializer_list<std::string_view> path) {
  return client::time_at(object, path).value_or(WallTime());
}

ComponentStatus component_of(const Json& json) {
  ComponentStatus component;
  component.name = text_at(json, {"name"});
  component.kind = text_at(json, {"kind"});
  for (const ComponentState state : states) {
    if (text_at(json, {"state"}) == to_text(state)) component.state = state;
  }
  component.from = text_at(json, {"from"});
  component.to = text_at(json, {"to"});
  component.done = std::size_t(integer_at(json, {"done"}));
  component.of = std::size_t(integer_at(json, {"of"}));
  component.message = text_at(json, {"message"});
  return component;
}

Json to_json(const ComponentStatus& component) {
  return {{"name", component.name}, {"kind", component.kind},      {"state", to_text(component.state)},
          {"from", component.from}, {"to", component.to},          {"done", component.done},
          {"of", component.of},     {"message", component.message}};
}

std::optional<Upgrade> upgrade_of(const Json& json) {
  const auto from = Version::parse(text_at(json, {"from"}));
  const auto to = Version::parse(text_at(json, {"to"}));
  if (!from || !to) return std::nullopt;
  Upgrade upgrade;
  upgrade.from = *from;
  upgrade.to = *to;
  upgrade.back = bool_at(json, {"back"});
  upgrade.why = text_at(json, {"why"});
  upgrade.regretted = bool_at(json, {"regretted"});
  upgrade.halted = bool_at(json, {"halted"});
  upgrade.paused = bool_at(json, {"paused"});
  upgrade.started = wall_time_at(json, {"started"});
  upgrade.progressed = wall_time_at(json, {"progressed"});
  upgrade.exchanged = std::size_t(integer_at(json, {"exchanged"}));
  upgrade.steps = int(integer_at(json, {"steps"}, 1));
  upgrade.emulated = text_at(json, {"emulated"});
  upgrade.proving_since = client::time_at(json, {"provingSince"});
  upgrade.stored = integer_at(json, {"stored"});
  return upgrade;
}

Json to_json(const Upgrade& upgrade) {
  Json json = {{"from", upgrade.from.text()},
               {"to", upgrade.to.text()},
               {"back", upgrade.back},
               {"why", upgrade.why},
               {"halted", upgrade.halted},
               {"paused", upgrade.paused},
               {"started", runtime::format_rfc3339_micro(upgrade.started)},
               {"progressed", runtime::format_rfc3339_micro(upgrade.progressed)},
               {"exchanged", upgrade.exchanged},
               {"steps", upgrade.steps},
               {"stored", upgrade.stored}};
  if (upgrade.regretted) json["regretted"] = true;
  if (!upgrade.emulated.empty()) json["emulated"] = upgrade.emulated;
  if (upgrade.proving_since) json["provingSince"] = runtime::format_rfc3339_micro(*upgrade.proving_since);
  return json;
}

EtcdStatus etcd_status_of(const Json& json) {
  EtcdStatus etcd;
  etcd.version = text_at(json, {"version"});
  etcd.from = text_at(json, {"from"});
  etcd.to = text_at(json, {"to"});
  etcd.back = bool_at(json, {"back"});
  etcd.halted = bool_at(json, {"halted"});
  etcd.done = std::size_t(integer_at(json, {"done"}));
  etcd.of = std::size_t(integer_at(json, {"of"}));
  etcd.started = wall_time_at(json, {"started"});
  etcd.progressed = wall_time_at(json, {"progressed"});
  etcd.failed = text_at(json, {"failed"});
  etcd.message = text_at(json, {"message"});
  return etcd;
}

Json to_json(const EtcdStatus& etcd) {
  Json json = {{"version", etcd.version}, {"message", etcd.message}};
  if (!etcd.failed.empty()) json["failed"] = etcd.failed;
  if (etcd.to.empty()) return json;
  json.update(
      Json{{"from", etcd.from}, {"to", etcd.to}, {"back", etcd.back}, {"halted", etcd.halted}, {"done", etcd.done}, {"of", etcd.of}});
  json["started"] = runtime::format_rfc3339_micro(etcd.started);
  json["progressed"] = runtime::format_rfc3339_micro(etcd.progressed);
  return json;
}

HistoryEntry history_entry_of(const Json& json) {
  HistoryEntry entry;
  entry.version = text_at(json, {"version"});
  entry.state = text_at(json, {"state"});
  entry.started = wall_time_at(json, {"started"});
  entry.completed = client::time_at(json, {"completed"});
  entry.requested_by = text_at(json, {"requestedBy"});
  entry.forced = bool_at(json, {"forced"});
  return entry;
}

Json to_json(const HistoryEntry& entry) {
  Json json = {{"version", entry.version},
               {"state", entry.state},
               {"started", runtime::format_rfc3339(entry.started)},
               {"requestedBy", entry.requested_by},
               {"forced", entry.forced}};
  if (entry.completed) json["completed"] = runtime::format_rfc3339(*entry.completed);
  return json;
}

}  // namespace

std::string_view to_text(ComponentState state) {
  switch (state) {
    case ComponentState::not_started: return "NotStarted";
    case ComponentState::running: return "Running";
    case ComponentState::completed: return "Completed";
    case ComponentState::failed: return "Failed";
    case ComponentState::back_off: return "BackOff";
  }
  return "?";
}

Spec spec_of(const Json& object) {
  const Json& json = find(object, {"spec"});
  Spec spec;
  spec.desired = Version::parse(text_at(json, {"desired"}));
  spec.channel = text_at(json, {"channel"});
  spec.automatic = bool_at(json, {"automatic"});
  spec.delay = duration_at(json, {"delay"}, spec.delay);
  spec.window = window_of(find(json, {"window"}));
  spec.paused = bool_at(json, {"paused"});
  spec.cancel = bool_at(json, {"cancel"});
  spec.force = bool_at(json, {"force"});
  if (json.contains("provingTime")) spec.proving_time = duration_at(json, {"provingTime"}, Duration::zero());
  if (json.contains("backupMaxAge")) spec.backup_age_max = duration_at(json, {"backupMaxAge"}, Duration::zero());
  return spec;
}

Status status_of(const Json& object) {
  const Json& json = find(object, {"status"});
  Status status;
  status.version = Version::parse(text_at(json, {"version"}));
  status.observed_generation = integer_at(json, {"observedGeneration"});
  status.progress = text_at(json, {"progress"});
  status.step = text_at(json, {"step"});
  status.way_back = text_at(json, {"wayBack"});
  status.failure = text_at(json, {"failure"});
  for (const Json& component : list_at(json, {"components"})) status.components.push_back(component_of(component));
  for (const Json& entry : list_at(json, {"history"})) status.history.push_back(history_entry_of(entry));
  status.upgrade = upgrade_of(find(json, {"upgrade"}));
  if (const auto version = Version::parse(text_at(json, {"failed", "version"}))) {
    status.failed.emplace();
    status.failed->version = *version;
    status.failed->generation = integer_at(json, {"failed", "generation"});
  }
  status.pruning = bool_at(json, {"pruning"});
  status.etcd = etcd_status_of(find(json, {"etcd"}));
  if (const Json& conditions = find(json, {"conditions"}); conditions.is_array()) status.conditions = conditions;
  return status;
}

Json to_json(const Status& status) {
  Json json = {{"observedGeneration", status.observed_generation},
               {"progress", status.progress},
               {"failure", status.failure},
               {"conditions", status.conditions}};
  if (!status.step.empty()) json["step"] = status.step;
  if (!status.way_back.empty()) json["wayBack"] = status.way_back;
  if (status.version) json["version"] = status.version->text();
  json["components"] = Json::array();
  for (const ComponentStatus& component : status.components) json["components"].push_back(to_json(component));
  json["history"] = Json::array();
  for (const HistoryEntry& entry : status.history) json["history"].push_back(to_json(entry));
  if (!status.etcd.version.empty()) json["etcd"] = to_json(status.etcd);
  if (status.upgrade) json["upgrade"] = to_json(*status.upgrade);
  if (status.upgrade && status.upgrade->paused) json["paused"] = true;
  if (status.pruning) json["pruning"] = true;
  if (status.failed) json["failed"] = {{"version", status.failed->version.text()}, {"generation", status.failed->generation}};
  return json;
}

std::string requester_of(const Json& object) {
  std::string requester;
  for (const Json& entry : list_at(object, {"metadata", "managedFields"})) {
    if (find(entry, {"fieldsV1", "f:spec", "f:desired"}).is_object()) requester = text_at(entry, {"manager"});
  }
  return requester;
}

}  // namespace skidpad::controllers::version_operator
