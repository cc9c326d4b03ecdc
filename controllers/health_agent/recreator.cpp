#include "controllers/health_agent/recreator.hpp"

#include <algorithm>

#include "controllers/health_agent/node_runtime.hpp"
#include "controllers/health_agent/state_file.hpp"

namespace skidpad::controllers::health_agent {
namespace {

constexpr Duration recreations_kept_for = std::chrono::minutes(10);

}  // namespace

Recreator::Recreator(Runtime& runtime, const Settings& settings, CheckSet& checks, client::Metrics& metrics, std::function<void()> changed)
    : runtime_(runtime), settings_(settings), checks_(checks), metrics_(metrics), changed_(std::move(changed)) {
  metrics_.describe("controller_health_agent_recreations_total", "Attempts to end a container, by who decided and by result.");
  const auto saved = health::read_report(load_state(runtime_, path()).dump());
  if (!saved) return;
  for (const health::Recreation& recreation : saved.value().recreations) entries_.push_back({recreation, runtime_.now() - recreation.age});
}

Task<Result<void>> Recreator::recreate(const AssignedCheck& check, AssignedTarget target, DecidedBy decided_by) {
  ASSERT(target.host == settings_.node_name);
  const TargetKey key(check.key(), target.name);
  const auto is_same = [&](const Entry& entry) { return entry.recreation.target == key && entry.recreation.instance == target.instance; };
  const auto earlier = std::ranges::find_if(entries_, is_same);
  if (earlier != entries_.end() && earlier->recreation.error.empty()) co_return runtime::success();

  const Result<void> ended = co_await end_instance(check, target);
  const bool ordered = decided_by == DecidedBy::controller;
  const std::string error = ended ? "" : ended.error().message;
  std::erase_if(entries_, [&](const Entry& entry) { return is_same(entry) || runtime_.now() - entry.at > recreations_kept_for; });
  entries_.push_back({{key, target.instance, ordered, error}, runtime_.now()});
  AgentReport saved;
  saved.recreations = recreations();
  save_state(runtime_, path(), health::write_report(saved));
  runtime_.log().info(
      "recreation", {{"check", key.first}, {"target", key.second}, {"instance", target.instance}, {"ordered", ordered}, {"error", error}});
  metrics_.count("controller_health_agent_recreations_total",
                 {{"decided_by", ordered ? "controller" : "agents"}, {"result", ended ? "ended" : "failed"}});
  changed_();
  co_return ended;
}

Task<Result<void>> Recreator::end_instance(const AssignedCheck& check, const AssignedTarget& target) {
  CO_TRY(const RunningInstance running, find_running(runtime_, settings_, check.namespace_name, target));
  if (running.instance != target.instance) co_return runtime::success();
  checks_.count_anew({check.key(), target.name}, Origin::ended);
  co_return co_await end_processes(runtime_, running.processes);
}

std::vector<health::Recreation> Recreator::recreations() const {
  std::vector<health::Recreation> all;
  for (const Entry& entry : entries_) {
    const Duration age = runtime_.now() - entry.at;
    if (age <= recreations_kept_for) all.emplace_back(entry.recreation).age = age;
  }
  return all;
}

}  // namespace skidpad::controllers::health_agent
