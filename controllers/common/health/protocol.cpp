#include "controllers/common/health/protocol.hpp"

#include <algorithm>

#include "harness/runtime/sha256.hpp"

namespace skidpad::controllers::health {
namespace {

using runtime::bool_at;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

constexpr char assignment_file[] = "assignment.json";
constexpr std::size_t wire_depth_max = 8;

runtime::Error wire_error(const std::string& message) { return runtime::Error(runtime::ErrorCode::invalid, message); }

std::int64_t wire_milliseconds(runtime::Duration duration) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(duration).count();
}

/// At most a year, so that sums of times cannot overflow.
runtime::Duration wire_duration(const Json& object, std::string_view key) {
  return std::chrono::milliseconds(std::clamp<std::int64_t>(integer_at(object, {key}), 0, wire_milliseconds(std::chrono::years(1))));
}

std::vector<std::string> wire_texts(const Json& object, std::string_view key) {
  std::vector<std::string> texts;
  for (const Json& text : list_at(object, {key})) texts.push_back(text_at(text, {}));
  return texts;
}

Json write_assigned_target(const AssignedTarget& it) {
  Json json = {{"name", it.name}, {"container", it.container}, {"instance", it.instance},
               {"host", it.host}, {"address", it.address},     {"reporters", it.reporters}};
  if (it.recreate) json["recreate"] = true;
  if (it.in_recovery) json["inRecovery"] = true;
  return json;
}

AssignedTarget read_assigned_target(const Json& json) {
  return {.name = text_at(json, {"name"}),
          .container = text_at(json, {"container"}),
          .instance = text_at(json, {"instance"}),
          .host = text_at(json, {"host"}),
          .address = text_at(json, {"address"}),
          .reporters = wire_texts(json, "reporters"),
          .recreate = bool_at(json, {"recreate"}),
          .in_recovery = bool_at(json, {"inRecovery"})};
}

Json write_assigned_check(const AssignedCheck& it) {
  Json json = {{"namespace", it.namespace_name},
               {"name", it.name},
               {"uid", it.uid},
               {"port", it.probe.port},
               {"requestLine", it.probe.request_line},
               {"interval", wire_milliseconds(it.probe.interval)},
               {"responseTimeout", wire_milliseconds(it.probe.response_timeout)},
               {"healthyThreshold", it.probe.healthy_threshold},
               {"unhealthyThreshold", it.probe.unhealthy_threshold},
               {"tls", it.probe.tls},
               {"loopback", it.probe.loopback}};
  for (const AssignedTarget& target : it.targets) json["targets"].push_back(write_assigned_target(target));
  if (!it.outage) return json;
  Json& rule = json["outage"] = {
      {"scale", it.outage->scale}, {"quorum", it.outage->quorum}, {"stormInterval", wire_milliseconds(it.outage->storm_interval)}};
  if (it.outage->initializing_timeout) rule["initializingTimeout"] = wire_milliseconds(*it.outage->initializing_timeout);
  if (it.outage->reinitializing_timeout) rule["reinitializingTimeout"] = wire_milliseconds(*it.outage->reinitializing_timeout);
  return json;
}

runtime::Result<ProbeSettings> read_probe_settings(const Json& json) {
  for (const char* field : {"port", "interval", "responseTimeout", "healthyThreshold", "unhealthyThreshold"}) {
    if (integer_at(json, {field}) < 1) return wire_error(std::string(field) + " must be at least 1");
  }
  if (integer_at(json, {"port"}) > 65535) return wire_error("port must be at most 65535");
  const std::string line = text_at(json, {"requestLine"});
  if (std::ranges::any_of(line, [](unsigned char letter) { return letter < ' ' || letter == 0x7f; })) {
    return wire_error("requestLine has a control character");
  }
  return ProbeSettings{.port = static_cast<std::uint16_t>(integer_at(json, {"port"})),
                       .request_line = line,
                       .interval = wire_duration(json, "interval"),
                       .response_timeout = wire_duration(json, "responseTimeout"),
                       .healthy_threshold = integer_at(json, {"healthyThreshold"}),
                       .unhealthy_threshold = integer_at(json, {"unhealthyThreshold"}),
                       .tls = bool_at(json, {"tls"}),
                       .loopback = bool_at(json, {"loopback"})};
}

runtime::Result<AssignedCheck> read_assigned_check(const Json& json) {
  AssignedCheck check;
  check.namespace_name = text_at(json, {"namespace"});
  check.name = text_at(json, {"name"});
  check.uid = text_at(json, {"uid"});
  auto probe = read_probe_settings(json);
  if (!probe) return runtime::wrap(probe.error(), check.key());
  check.probe = std::move(probe.value());
  for (const Json& target : list_at(json, {"targets"})) check.targets.push_back(read_assigned_target(target));
  const Json& rule = runtime::find(json, {"outage"});
  if (!rule.is_object()) return check;
  OutageRule& outage = check.outage.emplace();
  outage.scale = integer_at(rule, {"scale"});
  outage.quorum = integer_at(rule, {"quorum"}, -1);
  outage.storm_interval = wire_duration(rule, "stormInterval");
  if (outage.quorum < 0) return wire_error(check.key() + ": outage.quorum must be at least 0");
  if (rule.contains("initializingTimeout")) outage.initializing_timeout = wire_duration(rule, "initializingTimeout");
  if (rule.contains("reinitializingTimeout")) outage.reinitializing_timeout = wire_duration(rule, "reinitializingTimeout");
  return check;
}

runtime::Result<ProbeStatus> read_probe_status(const std::string& text) {
  for (const ProbeStatus status : {ProbeStatus::init, ProbeStatus::up, ProbeStatus::down}) {
    if (to_text(status) == text) return status;
  }
  return wire_error("a status must be INIT, UP or DOWN");
}

TargetKey read_target_key(const Json& json) { return {text_at(json, {"check"}), text_at(json, {"target"})}; }

}  // namespace

std::int64_t fingerprint(const ProbeSettings& settings) {
  const std::string question =
      std::to_string(settings.port) + (settings.tls ? "s" : "") + (settings.loopback ? "l " : " ") + settings.request_line;
  return std::stoll(runtime::to_hex(runtime::sha256(question)).substr(0, 8), nullptr, 16);
}

std::string assignment_name(const std::string& host) {
  constexpr std::size_t name_size_max = 253;
  const std::string prefix = std::string(agent_name) + "-";
  return prefix + (prefix.size() + host.size() <= name_size_max ? host : runtime::to_hex(runtime::sha256(host)));
}

Json assignment_config_map(const std::string& host, const Assignment& assignment) {
  Json json = {{"checks", Json::array()}};
  for (const AssignedCheck& check : assignment.checks) json["checks"].push_back(write_assigned_check(check));
  for (const auto& [peer, address] : assignment.peers) json["peers"][peer] = address;
  return {{"apiVersion", "v1"},
          {"kind", "ConfigMap"},
          {"metadata", {{"name", assignment_name(host)}, {"namespace", "kube-system"}, {"labels", {{assignment_label, "true"}}}}},
          {"data", {{assignment_file, json.dump()}}}};
}

runtime::Result<Assignment> read_assignment(const Json& config_map) {
  TRY(const Json json, runtime::parse_json(text_at(config_map, {"data", assignment_file}), wire_depth_max));
  if (!runtime::find(json, {"checks"}).is_array()) return wire_error("checks must be a list");
  Assignment assignment;
  for (const Json& each : list_at(json, {"checks"})) {
    TRY(AssignedCheck check, read_assigned_check(each));
    assignment.checks.push_back(std::move(check));
  }
  for (const auto& peer : list_at(json, {"peers"}).items()) assignment.peers[peer.key()] = text_at(peer.value(), {});
  return assignment;
}

std::string_view to_text(ProbeStatus status) { return status == ProbeStatus::up ? "UP" : status == ProbeStatus::down ? "DOWN" : "INIT"; }

std::string write_report(const AgentReport& report) {
  Json json = {{"host", report.host},   {"epoch", report.epoch},      {"sequence", report.sequence},
               {"nonce", report.nonce}, {"apiAway", report.api_away}, {"busy", report.busy}};
  for (const auto& [key, finding] : report.findings) {
    Json one = {{"check", key.first},
                {"target", key.second},
                {"instance", finding.instance},
                {"status", to_text(finding.status)},
                {"settings", finding.settings}};
    if (!finding.reason.empty()) one["reason"] = finding.reason;
    if (finding.failing) one["failing"] = true;
    json["findings"].push_back(std::move(one));
  }
  for (const Recreation& it : report.recreations) {
    json["recreations"].push_back({{"check", it.target.first},
                                   {"target", it.target.second},
                                   {"instance", it.instance},
                                   {"ordered", it.ordered},
                                   {"error", it.error},
                                   {"age", wire_milliseconds(it.age)}});
  }
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

runtime::Result<AgentReport> read_report(std::string_view text) {
  TRY(const Json json, runtime::parse_json(text, wire_depth_max));
  if (!json.is_object()) return wire_error("a report must be an object");
  AgentReport report;
  report.host = text_at(json, {"host"});
  report.epoch = text_at(json, {"epoch"});
  report.sequence = integer_at(json, {"sequence"});
  report.nonce = text_at(json, {"nonce"});
  report.api_away = bool_at(json, {"apiAway"});
  report.busy = wire_texts(json, "busy");
  for (const Json& one : list_at(json, {"findings"})) {
    TRY(const ProbeStatus status, read_probe_status(text_at(one, {"status"})));
    report.findings[read_target_key(one)] = {text_at(one, {"instance"}), status, text_at(one, {"reason"}), bool_at(one, {"failing"}),
                                             integer_at(one, {"settings"})};
  }
  for (const Json& one : list_at(json, {"recreations"})) {
    report.recreations.push_back(
        {read_target_key(one), text_at(one, {"instance"}), bool_at(one, {"ordered"}), text_at(one, {"error"}), wire_duration(one, "age")});
  }
  return report;
}

}  // namespace skidpad::controllers::health
