#include "harness/scenario/running/steady_state_watch.hpp"

#include "harness/check/patience.hpp"
#include "harness/scenario/probes/probe_checks.hpp"
#include "harness/scenario/subjects/subjects_watcher.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

namespace {

constexpr char controller_manager[] = "kube-controller-manager";

}  // namespace

void SteadyStateWatch::require(std::vector<Condition>& conditions, const char* name, const std::optional<Amount>& wanted, Health health,
                               std::size_t given_up) {
  if (!wanted) return;
  std::size_t least = resolve(*wanted, health.wanted);
  if (given_up > 0) least = std::min(least, health.wanted - given_up);
  Condition condition;
  condition.name = name;
  condition.ok = health.healthy >= least;
  condition.observed = std::to_string(health.healthy) + " of " + std::to_string(health.wanted);
  condition.expected = "at least " + std::to_string(least);
  conditions.push_back(std::move(condition));
}

std::vector<Condition> SteadyStateWatch::look() const {
  const SteadyState& wanted = run_.plan.scenario.steady_state;
  std::vector<Condition> conditions;
  require(conditions, "nodes_ready", wanted.nodes_ready, run_.view->nodes(), nodes_given_up_);
  require(conditions, "pods_ready", wanted.pods_ready, workload_pods(run_));
  require(conditions, "etcd_healthy", wanted.etcd_healthy, run_.view->etcd());
  require(conditions, "api_servers_ready", wanted.api_servers_ready, run_.view->api_servers());
  if (run_.managed_etcd) require(conditions, "managed_etcd_healthy", wanted.managed_etcd_healthy, run_.managed_etcd->health());
  for (const auto& watcher : run_.watchers) watcher->add_conditions(conditions);
  if (wanted.probe_success) conditions.push_back(look_at_probes(*wanted.probe_success));
  return conditions;
}

/// Uses only the last two rounds of probes. The hold time already covers a longer period, which must not count twice.
Condition SteadyStateWatch::look_at_probes(Ratio least) const {
  Duration interval = 250ms;
  const Scenario& scenario = run_.plan.scenario;
  for (const Probe& probe : scenario.probes) {
    if (counts_for_probe_success(scenario, probe)) interval = std::max(interval, run_.plan.resolved(probe.interval));
  }
  const workload::ProbeTally::Count count = run_.workload->probes().since(run_.now() - 2 * interval);
  Condition condition;
  condition.name = "probe_success";
  condition.ok = count.answered * least.denominator >= count.sent * least.numerator;
  condition.observed = std::to_string(count.answered) + " of " + std::to_string(count.sent);
  const bool have_own_conditions =
      std::ranges::none_of(scenario.probes, [&scenario](const Probe& probe) { return is_basic(scenario, probe); });
  if (count.sent == 0 && have_own_conditions) condition.observed = "see the condition of each probe";
  condition.expected = "at least " + to_text(least);
  return condition;
}

Json SteadyStateWatch::status() const {
  const auto text = [](Health health) { return std::to_string(health.healthy) + "/" + std::to_string(health.wanted); };
  return {{"nodes", text(run_.view->nodes())},
          {"pods", text(workload_pods(run_))},
          {"etcd", text(run_.view->etcd())},
          {"api", text(run_.view->api_servers())}};
}

bool SteadyStateWatch::all_hold(const std::vector<Condition>& conditions) {
  return std::all_of(conditions.begin(), conditions.end(), [](const Condition& condition) { return condition.ok; });
}

std::string SteadyStateWatch::missing() const {
  std::string missing;
  for (const Condition& condition : look()) {
    if (!condition.ok) missing += (missing.empty() ? "" : ", ") + condition.name + " " + condition.observed;
  }
  return missing;
}

std::map<std::string, std::string> SteadyStateWatch::failing_probes() const {
  std::map<std::string, std::string> failing;
  for (const Condition& condition : look()) {
    if (!condition.ok && condition.name.starts_with("probe")) failing[condition.name] = condition.observed;
  }
  return failing;
}

void SteadyStateWatch::tell(const char* stage, const std::vector<Condition>& conditions) {
  run_.recorder.event(run_.now(), stage, history::SteadyStateLook{.ok = all_hold(conditions), .conditions = conditions});
}

/// Without an API, the view of nodes and pods is stale. Without a controller-manager, a dead node stays Ready.
Task<void> SteadyStateWatch::require_fresh_view(std::vector<Condition>& conditions) {
  const history::Timers& timers = run_.plan.timers;
  if (run_.runtime.now() - api_seen_at_ > timers.node_monitor_grace_period) {
    co_return require(conditions, "api_servers_ready", Amount(1U), run_.view->api_servers());
  }
  const Duration patience = timers.node_monitor_grace_period + timers.leader_lease_duration;
  if (std::min(run_.view->unrenewed_for(controller_manager), run_.runtime.now() - api_back_at_) <= patience) co_return;
  // Read the Lease directly, because skidpad's watch may be what is stale. Also, a controller-manager without leader election may have
  // abandoned its Lease long before the run.
  const auto lease = co_await run_.admin->get(client::types::leases, "kube-system", controller_manager);
  const auto renewed = lease ? client::time_at(lease.value(), {"spec", "renewTime"}) : std::nullopt;
  const Duration age = renewed ? run_.runtime.wall_now() - *renewed : Duration::zero();
  if (age > patience && age < run_.now()) require(conditions, "controller_managers_leading", Amount(1U), {.healthy = 0, .wanted = 1});
}

Task<bool> SteadyStateWatch::hold(const char* stage, Instant due, std::function<bool()> enough, Instant given_up) {
  const Duration hold = run_.plan.resolved(run_.plan.scenario.steady_state.hold);
  const Duration between = run_.plan.scenario.trial ? 100ms : std::max<Duration>(run_.plan.timers.node_monitor_period / 5, 50ms);
  std::optional<Instant> since;
  std::optional<bool> told;
  for (;;) {
    std::vector<Condition> conditions = look();
    run_.observer.status(status());
    const bool holds = all_hold(conditions);
    watch_for_outage();
    if (told != holds) tell(stage, conditions);
    told = holds;
    if (!holds) since.reset();
    if (holds && !since) since = run_.runtime.now();
    if (since && run_.runtime.now() - *since >= hold && (!enough || enough())) {
      tell(stage, conditions);
      co_return true;
    }
    if (run_.runtime.now() >= (holds ? due : std::min(due, given_up))) {
      if (holds) co_await require_fresh_view(conditions);
      if (!all_hold(conditions)) tell(stage, conditions);  // what is missing now may differ from what was missing at first
      if (!all_hold(conditions) || run_.runtime.now() >= confirmed_by_) co_return false;
    }
    co_await run_.runtime.sleep_for(between);
  }
}

Task<bool> SteadyStateWatch::regain(Instant due, std::function<bool()> healed, Instant given_up) {
  noticed_from_ = run_.runtime.now();
  nodes_given_up_ = run_.plan.nodes_given_up;
  // A trial has already waited for its faults to take effect, before it came to rest.
  std::function<bool()> enough = [this, healed = std::move(healed)] {
    return (run_.plan.scenario.trial || run_.runtime.now() >= noticed_from_ + felt_within()) && healed();
  };
  return hold("after", due, std::move(enough), given_up);
}

Task<bool> SteadyStateWatch::regain_for_good(Instant due, std::function<bool()> healed, Instant given_up) {
  const history::Timers& timers = run_.plan.timers;
  confirmed_by_ = due + run_.plan.resolved(run_.plan.scenario.steady_state.hold) + felt_within() + 2 * timers.leader_lease_duration +
                  check::rest_after_errors_max(timers);
  return regain(due, std::move(healed), given_up);
}

Task<void> SteadyStateWatch::look_on() {
  std::function<bool()> never = [] { return false; };
  co_await regain(Instant::max(), std::move(never), Instant::max());
}

/// Nothing notices a silent node while the API is down, or while the controller-manager has no leader. When a server comes back, the
/// controllers first elect a leader, whose grace period starts again.
void SteadyStateWatch::watch_for_outage() {
  const history::Timers& timers = run_.plan.timers;
  const std::size_t before = std::exchange(api_servers_, run_.view->api_servers().healthy);
  if (api_servers_ > 0) api_seen_at_ = run_.runtime.now();
  if (api_servers_ == 0 || before == 0) api_back_at_ = run_.runtime.now();
  if (api_servers_ == 0 || api_servers_ > before) {
    noticed_from_ = run_.runtime.now() + timers.leader_lease_duration + timers.leader_retry_period;
  }
  if (run_.view->unrenewed_for(controller_manager) > timers.leader_renew_deadline) {
    noticed_from_ = std::max(noticed_from_, run_.runtime.now());
  }
}

/// The longest that a node's silence can stay unnoticed.
Duration SteadyStateWatch::felt_within() const {
  const history::Timers& timers = run_.plan.timers;
  return timers.node_monitor_grace_period + 2 * timers.node_monitor_period + timers.node_lease_renew_interval;
}

}  // namespace skidpad::scenario
