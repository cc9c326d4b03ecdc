#include "controllers/health_checker/member_states.hpp"

#include <algorithm>

#include "harness/runtime/sha256.hpp"

namespace skidpad::controllers::health_checker {
namespace {

/// The time for an assignment to reach an agent, and for its report to come back.
constexpr Duration report_delay_max = std::chrono::seconds(4);

bool is_starting(const Member& member) { return member.state == State::initializing || member.state == State::reinitializing; }

bool has_vote(const Member& member, Vote vote) {
  return std::ranges::any_of(member.reporters, [vote](const auto& each) { return each.second == vote; });
}

bool may_report(const std::string& name, const Host& host, const Subject& subject, const health::Spec& spec) {
  const bool is_own = name == subject.node;
  if (!host.reports || host.skipped || (spec.loopback && !is_own)) return false;
  // A pod in the host network may be unreachable from all other hosts.
  return !host.cordoned || (is_own && subject.host_network);
}

/// Prefers the member's own host, then its current reporters, then other hosts, starting at a position that depends on the member.
std::map<std::string, Vote> choose_reporters(const Member& member, const Subject& subject, const health::Spec& spec, const Hosts& hosts) {
  std::map<std::string, Vote> chosen;
  if (subject.address.empty() || subject.instance.empty() || hosts.empty()) return chosen;
  const auto consider = [&](const std::string& name) {
    const auto host = hosts.find(name);
    if (chosen.size() == reporters_max || host == hosts.end() || !may_report(name, host->second, subject, spec)) return;
    const auto opinion = subject.opinions.find(name);
    chosen[name] = opinion == subject.opinions.end() ? Vote::init : opinion->second.vote;
  };
  consider(subject.node);
  for (const auto& [name, vote] : member.reporters) {
    if (vote == Vote::up) consider(name);
  }
  for (const auto& [name, vote] : member.reporters) consider(name);
  if (chosen.size() == reporters_max) return chosen;
  const runtime::Sha256 digest = runtime::sha256(subject.uid);
  const auto first = std::next(hosts.begin(), (digest[0] * 256 + digest[1]) % std::ssize(hosts));
  for (auto host = first; host != hosts.end(); ++host) consider(host->first);
  for (auto host = hosts.begin(); host != first; ++host) consider(host->first);
  return chosen;
}

/// Nothing that was known about the earlier instance holds for a new one.
void begin_instance(Member& member, const Subject& subject, const Status& status, WallTime now) {
  const bool is_replacement = status.replacement && status.replacement->uid == subject.uid;
  const bool is_restart = member.uid == subject.uid && member.state != State::initializing && !is_replacement;
  member.state = is_restart ? State::reinitializing : State::initializing;
  member.since = now;
  member.uid = subject.uid;
  member.instance = subject.instance;
  member.unsettled_since = now;
}

void take_votes(Member& member, std::map<std::string, Vote> votes, WallTime now) {
  if (votes != member.reporters) member.unsettled_since = now;
  member.reporters = std::move(votes);
  const bool is_unsettled = has_vote(member, Vote::init) || (has_vote(member, Vote::up) && has_vote(member, Vote::down));
  if (!is_unsettled) member.unsettled_since.reset();
}

bool stays_unsettled(const Member& member, const health::Spec& spec, Moment& moment) {
  return member.unsettled_since && moment.has_reached(*member.unsettled_since + verdict_time(spec));
}

/// Waits for a reporter without a verdict: indefinitely if its latest check passed, otherwise for a limited time. After that time, a member
/// that has flapped since its start counts as down.
Vote joint_vote(const Member& member, const Subject& subject, const health::Spec& spec, Moment& moment) {
  const bool is_overdue = stays_unsettled(member, spec, moment);
  std::vector<Vote> votes;
  for (const auto& [host, vote] : member.reporters) {
    const auto opinion = subject.opinions.find(host);
    const bool checks = opinion != subject.opinions.end();
    if (vote != Vote::init || !is_overdue || (checks && !opinion->second.failing)) votes.push_back(vote);
    else if (checks && member.state != State::healthy) votes.push_back(Vote::down);
  }
  return health::aggregate(votes);
}

bool is_in_window(const Member& member, const health::Spec& spec, Moment& moment) {
  const Duration window = member.state == State::initializing ? spec.initializing_timeout : spec.reinitializing_timeout;
  return is_starting(member) && !moment.has_reached(member.since + window);
}

State next_state(const Member& member, const Subject& subject, const health::Spec& spec, Moment& moment) {
  if (!subject.recovery.empty()) return State::initializing;
  const Vote vote = joint_vote(member, subject, spec, moment);
  if (vote == Vote::up) return State::healthy;
  if (vote == Vote::down && !is_in_window(member, spec, moment)) return State::unhealthy;
  return member.state;
}

bool is_bad(const Member& member, const Subject& subject, const health::Spec& spec, const Hosts& hosts, Moment& moment) {
  if (!subject.recovery.empty()) return false;
  if (subject.instance.empty()) return !is_in_window(member, spec, moment);
  return !subject.running || (is_host_lost(hosts, subject.node) && !has_vote(member, Vote::up));
}

std::string hosts_voting(const Member& member, Vote wanted) {
  std::string text;
  for (const auto& [host, vote] : member.reporters) {
    if (vote == wanted) text += (text.empty() ? "" : " and ") + host;
  }
  return text;
}

void sum_up(Service& service, const Hosts& hosts, Moment& moment) {
  Status& status = service.status;
  Counters& count = status.counters = {
      .requested = service.scale, .created = std::ssize(status.members), .quorum = health::quorum_of(service.spec, service.scale)};
  status.hosts.clear();
  status.disagreement.clear();
  for (const auto& [name, member] : status.members) {
    const bool bad = is_bad(member, service.subjects.at(name), service.spec, hosts, moment);
    if (bad) ++count.bad;
    if (member.state == State::unhealthy) ++count.unhealthy;
    else if (!bad) ++(is_starting(member) ? count.incomplete : count.healthy);
    if (is_host_lost(hosts, member.node)) status.hosts[member.node] = to_text(hosts.at(member.node).state);
    if (status.disagreement.empty() && stays_unsettled(member, service.spec, moment) && has_vote(member, Vote::up) &&
        has_vote(member, Vote::down)) {
      status.disagreement = name + " is up for " + hosts_voting(member, Vote::up) + ", but down for " + hosts_voting(member, Vote::down);
    }
  }
}

}  // namespace

void update_members(Service& service, const Hosts& hosts, Moment& moment) {
  Status& status = service.status;
  std::erase_if(status.members, [&](const auto& each) { return !service.subjects.contains(each.first); });
  for (const auto& [name, subject] : service.subjects) {
    Member& member = status.members[name];
    if (member.uid != subject.uid || member.instance != subject.instance) begin_instance(member, subject, status, moment.now());
    member.node = subject.node;
    member.recovery = subject.recovery;
    take_votes(member, choose_reporters(member, subject, service.spec, hosts), moment.now());
    const State state = next_state(member, subject, service.spec, moment);
    if (state != member.state) member.since = moment.now();
    member.state = state;
    member.symptom = state == State::unhealthy ? subject.symptom : "";
  }
  sum_up(service, hosts, moment);
}

bool is_surely_healthy(const Member& member, const Subject& subject) {
  const auto confirms = [&](const auto& each) { return each.second == Vote::up && !subject.opinions.at(each.first).failing; };
  return member.state == State::healthy && subject.running && std::ranges::any_of(member.reporters, confirms);
}

bool is_surely_down(const Member& member, const Subject& subject, const health::Spec& spec, Moment& moment) {
  return joint_vote(member, subject, spec, moment) == Vote::down;
}

bool is_host_lost(const Hosts& hosts, const std::string& node) {
  const auto host = hosts.find(node);
  return host != hosts.end() && host->second.state != HostState::active;
}

std::string_view to_text(HostState state) {
  constexpr std::string_view words[] = {"active", "reconnecting", "disconnected"};
  return words[static_cast<std::size_t>(state)];
}

Duration verdict_time(const health::Spec& spec) {
  return (spec.interval + spec.response_timeout) * std::max(spec.healthy_threshold, spec.unhealthy_threshold) + report_delay_max;
}

}  // namespace skidpad::controllers::health_checker
