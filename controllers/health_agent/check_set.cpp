#include "controllers/health_agent/check_set.hpp"

#include <algorithm>
#include <set>

#include "controllers/health_agent/probe.hpp"

namespace skidpad::controllers::health_agent {

CheckSet::CheckSet(Runtime& runtime, const Settings& settings, client::Metrics& metrics, std::function<void()> changed)
    : runtime_(runtime), settings_(settings), metrics_(metrics), changed_(std::move(changed)) {
  metrics_.describe("controller_health_agent_checks_total", "Checks that this agent has run, by result.");
  metrics_.describe("controller_health_agent_targets", "Containers that this agent checks.");
}

void CheckSet::assign(const health::Assignment& assignment) {
  std::set<TargetKey> wanted;
  for (const AssignedCheck& check : assignment.checks) {
    const std::int64_t question = fingerprint(check.probe);
    for (const AssignedTarget& target : check.targets) {
      if (target.host != settings_.node_name && std::ranges::count(target.reporters, settings_.node_name) == 0) continue;
      update(*wanted.emplace(check.key(), target.name).first, check, target, question);
    }
  }
  if (std::erase_if(entries_, [&wanted](const auto& entry) { return !wanted.contains(entry.first); }) > 0) changed_();
  metrics_.set("controller_health_agent_targets", static_cast<double>(entries_.size()));
}

void CheckSet::update(const TargetKey& key, const AssignedCheck& check, const AssignedTarget& target, std::int64_t question) {
  Entry& entry = entries_[key];
  health::ProbeFinding& finding = entry.state.finding;
  const bool is_other_question = !entry.task || finding.settings != question || entry.address != target.address;
  const bool is_other_pace = entry.settings != check.probe;
  entry.settings = check.probe;
  entry.address = target.address;
  // Only in kube-system. Otherwise anyone who may create a pod could make the agent send requests to the host's private ports.
  entry.is_in_host_network = target.address == settings_.node_address && check.namespace_name == "kube-system";
  finding.settings = question;
  if (finding.instance != target.instance) {
    finding.instance = target.instance;
    note_instance(key, target.instance);
    changed_();
  }
  if (is_other_question) count_anew(key, Origin::assigned);
  else if (is_other_pace) start(key, entry);
}

void CheckSet::note_instance(const TargetKey& target, const std::string& instance) {
  const auto found = entries_.find(target);
  if (found == entries_.end() || std::exchange(found->second.running_instance, instance) == instance) return;
  count_anew(target, found->second.state.origin == Origin::ended ? Origin::recreated : Origin::restarted);
}

void CheckSet::count_anew(const TargetKey& target, Origin origin) {
  const auto found = entries_.find(target);
  if (found == entries_.end()) return;
  Entry& entry = found->second;
  const health::ProbeFinding blank{.instance = entry.state.finding.instance, .reason = "", .settings = entry.state.finding.settings};
  entry.hysteresis = Hysteresis();
  entry.state = {.origin = origin, .finding = blank, .since = runtime_.now()};
  start(target, entry);
  changed_();
}

void CheckSet::start(const TargetKey& key, Entry& entry) {
  entry.task = std::make_unique<runtime::TaskGroup>(runtime_.stop());
  entry.task->spawn("check", keep_checking(key, entry));
}

Task<void> CheckSet::keep_checking(TargetKey key, Entry& entry) {
  Probe probe(runtime_, entry.address, entry.is_in_host_network);
  // Many targets that are assigned together must not connect in the same instant.
  const Duration spread = std::min<Duration>(entry.settings.interval, std::chrono::milliseconds(std::ssize(entries_)));
  co_await runtime_.sleep_for(runtime_.random().between(Duration{}, spread));
  while (true) {
    const Result<void> checked = co_await probe.check(entry.settings);
    record(key, entry, checked);
    co_await runtime_.sleep_for(entry.settings.interval);
  }
}

void CheckSet::record(const TargetKey& key, Entry& entry, const Result<void>& checked) {
  metrics_.count("controller_health_agent_checks_total", {{"result", checked ? "passed" : "failed"}});
  entry.hysteresis.record(checked.has_value(), entry.settings);
  health::ProbeFinding& finding = entry.state.finding;
  if (std::exchange(finding.failing, entry.hysteresis.is_failing()) != entry.hysteresis.is_failing()) changed_();
  if (finding.status == entry.hysteresis.status()) return;
  finding.status = entry.hysteresis.status();
  finding.reason = checked ? "" : checked.error().message;
  if (finding.status == ProbeStatus::up) entry.state.was_up = true;
  runtime_.log().info("target_changed",
                      {{"check", key.first}, {"target", key.second}, {"status", to_text(finding.status)}, {"reason", finding.reason}});
  changed_();
}

const TargetState* CheckSet::find(const TargetKey& target) const {
  const auto found = entries_.find(target);
  return found == entries_.end() ? nullptr : &found->second.state;
}

std::map<TargetKey, health::ProbeFinding> CheckSet::findings() const {
  std::map<TargetKey, health::ProbeFinding> findings;
  for (const auto& [key, entry] : entries_) findings.emplace_hint(findings.end(), key, entry.state.finding);
  return findings;
}

}  // namespace skidpad::controllers::health_agent
