#include "controllers/health_agent/outage_watch.hpp"

#include <algorithm>

#include "controllers/common/health/report_feed.hpp"
#include "controllers/health_agent/node_runtime.hpp"

namespace skidpad::controllers::health_agent {
namespace {

using namespace std::chrono_literals;

/// The time to notice a failure, plus the time to notice the recovery.
Duration time_to_recover(const health::ProbeSettings& probe) {
  const auto checks = [](std::int64_t threshold) { return std::min<std::int64_t>(threshold, 50); };
  return (probe.interval + probe.response_timeout) * (checks(probe.unhealthy_threshold) + checks(probe.healthy_threshold));
}

/// As in the controller, every check that selects the member must keep its quorum and replace one member at a time.
std::string_view reason_of_any_check(const health::Assignment& assignment, const AssignedCheck& check, const AssignedTarget& target,
                                     const Poll& poll) {
  if (const std::string_view own = reason_to_hold(check, target, poll); !own.empty()) return own;
  for (AssignedCheck other : assignment.checks) {
    if (!other.outage || other.namespace_name != check.namespace_name || other.name == check.name) continue;
    if (std::erase_if(other.targets, [&target](const AssignedTarget& it) { return it.name == target.name; }) == 0) continue;
    if (take_census(other, poll).healthy < other.outage->quorum) return below_quorum;
    const auto is_busy = [&other](const auto& answer) { return std::ranges::count(answer.second.busy, other.key()) > 0; };
    if (std::ranges::any_of(poll.answers, is_busy)) return "another check is replacing a member";
  }
  return "";
}

/// Uses a new feed, which accepts only a response to this very request.
Task<void> ask_agent(Runtime& runtime, std::string host, std::string address, Poll& poll) {
  health::ReportFeed feed(runtime, host, {address, health::agent_port});
  if (co_await feed.pull(0s, 1s)) poll.answers[host] = feed.last();
}

}  // namespace

OutageWatch::OutageWatch(Runtime& runtime, const Settings& settings, const AssignmentFollower& follower, CheckSet& checks,
                         Recreator& recreator, AuditLog& audit)
    : runtime_(runtime), settings_(settings), follower_(follower), checks_(checks), recreator_(recreator), audit_(audit) {}

Task<void> OutageWatch::run() {
  while (true) {
    woken_.reset();
    const Instant began = runtime_.now();
    const auto assignment = follower_.assignment();
    bool is_idle = true;
    for (const AssignedCheck& check : assignment->checks) {
      for (const AssignedTarget& target : check.targets) {
        if (assignment != follower_.assignment() || !needs_attention(check, target)) continue;
        is_idle = false;
        co_await attend(check, target);
      }
    }
    if (is_idle) co_await woken_.wait_for(runtime_, 5s);
    // A dead peer prolongs every claim. The pause grows with that, or claims would always overlap.
    else co_await runtime_.sleep_for(runtime_.random().between(200ms, 600ms + 3 * std::min<Duration>(runtime_.now() - began, 1s)));
  }
}

bool OutageWatch::needs_attention(const AssignedCheck& check, const AssignedTarget& target) const {
  if (!check.outage || target.host != settings_.node_name || target.container.empty()) return false;
  const TargetKey key(check.key(), target.name);
  const TargetState& state = *checks_.find(key);
  return state.is_suspect() || !state.was_up || audit_.open_replacement(key).has_value();
}

Task<void> OutageWatch::attend(const AssignedCheck& check, AssignedTarget target) {
  const auto running = find_running(runtime_, settings_, check.namespace_name, target);
  if (!running || running.value().processes.empty()) co_return;  // starting it is the kubelet's job
  target.instance = running.value().instance;
  checks_.note_instance({check.key(), target.name}, target.instance);
  if (audit_.open_replacement({check.key(), target.name})) co_await follow_replacement(check, target);
  else if (is_candidate(check, target)) co_await try_recreate(check, target);
}

Task<void> OutageWatch::follow_replacement(const AssignedCheck& check, const AssignedTarget& target) {
  const TargetKey key(check.key(), target.name);
  const AuditLog::OpenReplacement open = *audit_.open_replacement(key);
  AuditStep step = AuditStep::creating;
  if (open.is_created || open.instance == target.instance) {
    if (is_initializing(check, target.name)) co_return;
    step = open.is_created && checks_.find(key)->was_up ? AuditStep::reconciled : AuditStep::failed;
  }
  const Poll poll = co_await ask_agents();
  audit_.add(step, check, target.name, open.instance, take_census(check, poll));
}

Task<void> OutageWatch::try_recreate(const AssignedCheck& check, const AssignedTarget& target) {
  claim_ = check.key();
  const Instant asked_at = runtime_.now();
  const Poll poll = co_await ask_agents();
  const std::string_view hold = reason_of_any_check(*follower_.assignment(), check, target, poll);
  if (std::exchange(held_[check.key()], hold) != hold && !hold.empty()) {
    runtime_.log().info("recreation_held", {{"check", check.key()}, {"target", target.name}, {"reason", hold}});
  }
  Instant& spared_until = spared_until_[check.key()];
  if (hold == cut_off || hold == below_quorum) spared_until = runtime_.now() + time_to_recover(check.probe);
  const bool is_fresh = runtime_.now() - asked_at < 2s;  // this host may have been paused
  if (hold.empty() && is_fresh && runtime_.now() >= spared_until && is_candidate(check, target)) {
    audit_.add(AuditStep::removing, check, target.name, target.instance, take_census(check, poll));
    (void)co_await recreator_.recreate(check, target, Recreator::DecidedBy::agents);  // follow_replacement() notices a failure
  }
  claim_.clear();
}

Task<Poll> OutageWatch::ask_agents() {
  std::map<std::string, std::string> peers = follower_.assignment()->peers;
  peers.erase(settings_.node_name);
  Poll poll;
  poll.asked_count = peers.size() + 1;
  runtime::TaskGroup asking(runtime_.stop());
  for (const auto& [host, address] : peers) asking.spawn("peer", ask_agent(runtime_, host, address, poll));
  co_await asking.join();
  poll.answers[settings_.node_name] = own_report();
  co_return poll;
}

bool OutageWatch::is_candidate(const AssignedCheck& check, const AssignedTarget& target) const {
  const TargetState* state = checks_.find({check.key(), target.name});
  if (!follower_.is_api_away() || state == nullptr || state->finding.status != ProbeStatus::down) return false;
  return !is_initializing(check, target.name) && !is_replacing(check);
}

bool OutageWatch::is_initializing(const AssignedCheck& check, const std::string& member) const {
  const TargetState* state = checks_.find({check.key(), member});
  if (state == nullptr || state->was_up) return false;
  const Duration first = check.outage->initializing_timeout.value_or(Duration::max()),
                 again = check.outage->reinitializing_timeout.value_or(Duration::max());
  Duration timeout = state->origin == Origin::restarted ? again : first;
  if (state->origin == Origin::assigned) timeout = std::max(first, again);  // its history is unknown here
  return runtime_.now() - state->since < timeout;
}

bool OutageWatch::is_replacing(const AssignedCheck& check) const {
  return std::ranges::any_of(recreator_.recreations(), [&](const health::Recreation& it) {
    return it.target.first == check.key() && it.age < check.outage->initializing_timeout.value_or(Duration::max()) &&
           is_initializing(check, it.target.second);
  });
}

AgentReport OutageWatch::own_report() const {
  AgentReport report;
  report.host = settings_.node_name;
  report.findings = checks_.findings();
  report.recreations = recreator_.recreations();
  report.api_away = follower_.is_api_away();
  const auto assignment = follower_.assignment();
  for (const AssignedCheck& check : assignment->checks) {
    if (check.outage && (claim_ == check.key() || is_replacing(check))) report.busy.push_back(check.key());
  }
  return report;
}

}  // namespace skidpad::controllers::health_agent
