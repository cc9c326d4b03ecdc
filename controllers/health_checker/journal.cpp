#include "controllers/health_checker/journal.hpp"

#include <algorithm>

namespace skidpad::controllers::health_checker {
namespace {

constexpr char members_metric[] = "controller_health_members";
constexpr char replacements_metric[] = "controller_health_replacements_total";
/// The Event of an older line may have expired, and must not come back.
constexpr Duration audit_age_max = std::chrono::minutes(30);
/// The most member Events for one change of a status. The status itself lists all members.
constexpr int member_events_max = 20;

std::string step_of(const AuditLine& line) {
  std::string step = line.remark.reason;
  std::ranges::transform(step, step.begin(), [](unsigned char letter) { return static_cast<char>(std::tolower(letter)); });
  return step.starts_with("replacement") ? step.substr(std::string_view("replacement").size()) : step;
}

/// kubectl lists Events by name, so these sort in the order of the steps.
std::string audit_event_name(const Json& check, const AuditLine& line) {
  constexpr std::string_view first_steps[] = {"removing", "creating"};
  const auto place = std::ranges::find(first_steps, step_of(line)) - std::begin(first_steps);
  const std::string number = std::to_string(line.replacement);
  return "healthcheck." + client::uid_of(check) + "." + std::string(6 - std::min<std::size_t>(number.size(), 6), '0') + number + "." +
         std::to_string(place);
}

Json audit_event(const Json& check, const AuditLine& line) {
  const std::string time = runtime::format_rfc3339(line.time);
  return {{"metadata", {{"name", audit_event_name(check, line)}, {"namespace", client::namespace_of(check)}}},
          {"involvedObject", client::object_reference(check, health::health_checks)},
          {"reason", line.remark.reason},
          {"message", line.remark.message},
          {"type", line.remark.reason == "ReplacementFailed" ? "Warning" : "Normal"},
          {"firstTimestamp", time},
          {"lastTimestamp", time},
          {"count", 1},
          {"source", {{"component", program}}},
          {"reportingComponent", program}};
}

std::string votes_in_words(const Member& member) {
  std::string text;
  for (const auto& [host, vote] : member.reporters) text += (text.empty() ? "" : ", ") + host + ": " + std::string(to_text(vote));
  return " (" + text + ")" + (member.symptom.empty() ? "" : ": " + member.symptom);
}

}  // namespace

Journal::Journal(client::ControllerHost& host, const Caches& caches) : host_(host) {
  host.metrics().describe(members_metric, "Checked containers, by the counters of their HealthChecks.");
  host.metrics().describe(replacements_metric, "Steps of replacements.");
  for (const char* step : {"removing", "creating", "reconciled", "failed", "calledoff"}) {
    host.metrics().count(replacements_metric, {{"step", step}}, 0);
  }
  host.metrics().add_collector([&host, &caches](client::Metrics& metrics) {
    for (const char* state : {"healthy", "unhealthy", "bad", "incomplete"}) {
      double count = 0;
      for (const auto& [key, check] : caches.checks.store().objects()) {
        count += static_cast<double>(runtime::integer_at(*check, {"status", state}));
      }
      metrics.set(members_metric, host.may_act()() ? count : 0, {{"state", state}});
    }
  });
}

void Journal::report_changes(const Json& check, const Status& saved, WallTime now) {
  const auto warn = [&](const char* reason, const std::string& message) {
    host_.events().record(check, health::health_checks, client::EventType::warning, reason, message);
  };
  const auto earlier = [&](const char* type, const char* field) { return runtime::text_at(client::condition_of(check, type), {field}); };
  const Status before = status_of(check, now);
  int events = 0;
  for (const auto& [name, member] : saved.members) {
    const bool was_unhealthy = before.members.contains(name) && before.members.at(name).state == State::unhealthy;
    if (member.state != (was_unhealthy ? State::healthy : State::unhealthy) || ++events > member_events_max) continue;
    if (was_unhealthy) {
      host_.events().record(check, health::health_checks, client::EventType::normal, "MemberHealthy",
                            name + " is healthy" + votes_in_words(member));
    } else {
      warn("MemberUnhealthy", name + " is unhealthy" + votes_in_words(member));
    }
  }
  if (saved.refusal && saved.refusal->message != earlier("Accepted", "message")) warn("HealthCheckRefused", saved.refusal->message);
  if (saved.hold && saved.hold->reason != "Confirming" && saved.hold->reason != earlier("Healthy", "reason")) {
    warn("ReplacementHeld", saved.hold->message);
  }
  if (!saved.disagreement.empty() && saved.disagreement != earlier("ReportersAgree", "message")) {
    warn("ReportersDisagree", saved.disagreement);
  }
}

Task<Result<void>> Journal::write_audit(ObjectPointer check, std::vector<AuditLine> lines, WallTime now) {
  const std::string key = client::key_of(*check);
  std::set<std::string> names;
  for (const AuditLine& line : lines) {
    const std::string name = audit_event_name(*check, line);
    names.insert(name);
    if (now - line.time > audit_age_max || written_[key].contains(name)) continue;
    const auto created = co_await host_.client().create(client::types::events, audit_event(*check, line));
    if (!created && created.error().code != runtime::ErrorCode::already_exists) {
      unanswered_[key] = name;
      co_return created.error();
    }
    written_[key].insert(name);
    if (!created && unanswered_[key] != name) continue;  // another leader has counted it
    host_.metrics().count(replacements_metric, {{"step", step_of(line)}});
    host_.client().runtime().log().info("audit", {{"health_check", key}, {"line", line.remark.message}});
  }
  written_[key] = std::move(names);
  co_return runtime::success();
}

}  // namespace skidpad::controllers::health_checker
