#include "harness/scenario/running/stop_watch.hpp"

#include "harness/client/prometheus.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/scenario/subjects/subjects_watcher.hpp"
#include "harness/suites/core/events.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

namespace {

constexpr Duration stop_look_interval = 250ms;
constexpr Duration alerts_interval = 5s;
/// A single check may miss a member that answers a moment late.
constexpr Duration below_for = 1s;
/// A Prometheus may be down with its node for this long before that is reported.
constexpr Duration blind_max = 30s;

}  // namespace

std::vector<std::string> StopWatch::texts() const {
  std::vector<std::string> all;
  const auto below = [&all](const std::optional<std::size_t>& floor, const char* what) {
    if (floor) all.push_back("fewer than " + std::to_string(*floor) + " " + what);
  };
  if (wanted_.api_down) all.push_back("no API server for " + to_text(*wanted_.api_down));
  below(wanted_.nodes_ready_below, "nodes ready");
  below(wanted_.etcd_healthy_below, "etcd members healthy");
  below(wanted_.pods_ready_below, "pods ready");
  if (wanted_.alerts) {
    all.push_back(wanted_.alerts->alerts.empty() ? "a " + wanted_.alerts->severity + " alert"
                                                 : "an alert " + runtime::joined(wanted_.alerts->alerts, " or "));
  }
  return all;
}

std::optional<StopWatch::Met> StopWatch::look() {
  const Instant now = run_.runtime.now();
  if (!api_seen_ || run_.view->api_servers().healthy > 0) api_seen_ = now;
  if (wanted_.api_down && now - *api_seen_ >= *wanted_.api_down) {
    return Met{"api_down", "no API server has been ready for " + to_text(*wanted_.api_down)};
  }
  const auto below = [&](const char* condition, const std::optional<std::size_t>& floor, Health health,
                         const char* what) -> std::optional<Met> {
    if (!floor || health.healthy >= *floor) {
      below_since_.erase(condition);
      return std::nullopt;
    }
    const Instant since = below_since_.emplace(condition, now).first->second;
    if (now - since < below_for) return std::nullopt;
    return Met{condition, std::to_string(health.healthy) + " of " + std::to_string(health.wanted) + " " + what + ", and fewer than " +
                              std::to_string(*floor) + " end the run"};
  };
  if (auto met = below("nodes_ready_below", wanted_.nodes_ready_below, run_.view->nodes(), "nodes are ready")) return met;
  if (auto met = below("etcd_healthy_below", wanted_.etcd_healthy_below, run_.view->etcd(), "etcd members are healthy")) return met;
  // The administrator's minimum applies to every scenario, and some have a smaller workload.
  const Health pods = workload_pods(run_);
  const auto floor = wanted_.pods_ready_below ? std::optional(std::min(*wanted_.pods_ready_below, pods.wanted)) : std::nullopt;
  return below("pods_ready_below", floor, pods, "pods are ready");
}

std::optional<StopWatch::Met> StopWatch::met_by(const std::vector<std::string>& firing) {
  if (firing.empty()) return std::nullopt;
  return Met{"alerts", "an alert fires in Prometheus: " + runtime::joined(firing, ", ")};
}

Task<void> StopWatch::begin(std::function<void()> end_run) {
  if (!wanted_.any()) co_return;
  end_run_ = std::move(end_run);
  if (wanted_.etcd_healthy_below && run_.assets.plan.etcd_nodes().empty()) {
    run_.abort("a stop condition (etcd_healthy_below) needs an etcd that can be asked, and no fault was made");
  }
  std::optional<Met> met;
  if (wanted_.alerts) {
    auto firing = co_await client::firing_alerts(run_.runtime, *wanted_.alerts);
    if (!firing) run_.abort("nobody could tell whether an alert fires, and no fault was made: " + firing.error().message);
    met = met_by(firing.value());
  }
  for (const Instant due = run_.runtime.now() + below_for + stop_look_interval; !met;) {
    met = look();
    if (met || run_.runtime.now() >= due || below_since_.empty()) break;
    co_await run_.runtime.sleep_for(stop_look_interval);
  }
  if (met) run_.abort("a stop condition (" + met->condition + ") holds before the first fault: " + met->reason);
  run_.recorder.event(run_.now(), "run", suites::core::StopConditions{.watched = texts()});
  run_.observer.note("the run ends at once, should there be " + runtime::joined(texts(), ", or "));
  run_.tasks.spawn("stop conditions", look_on());
  if (wanted_.alerts) run_.tasks.spawn("alerts", ask_on());
}

Task<void> StopWatch::look_on() {
  while (!over_) {
    if (const auto met = look()) co_return stop(*met);
    co_await run_.runtime.sleep_for(stop_look_interval);
  }
}

Task<void> StopWatch::ask_on() {
  Instant answered = run_.runtime.now();
  bool told = false;
  while (!over_) {
    co_await run_.runtime.sleep_for(alerts_interval);
    auto firing = co_await client::firing_alerts(run_.runtime, *wanted_.alerts);
    if (over_) co_return;
    if (firing) {
      answered = run_.runtime.now();
      if (const auto met = met_by(firing.value())) co_return stop(*met);
    } else if (run_.runtime.now() - answered >= blind_max && !std::exchange(told, true)) {
      run_.recorder.event(run_.now(), "run", suites::core::Blind{.reason = firing.error().message});
      run_.observer.note("nobody can tell whether an alert fires: " + firing.error().message);
    }
  }
}

void StopWatch::stop(const Met& met) {
  if (std::exchange(over_, true)) return;
  reason_ = met.reason;
  run_.recorder.event(run_.now(), "run", suites::core::Stopped{.condition = met.condition, .reason = met.reason});
  run_.observer.note("the run is ended, and everything taken back: " + met.reason);
  end_run_();
}

}  // namespace skidpad::scenario
