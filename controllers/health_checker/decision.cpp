#include "controllers/health_checker/decision.hpp"

#include <algorithm>

#include "controllers/health_checker/member_states.hpp"
#include "harness/client/message_codes.hpp"

namespace skidpad::controllers::health_checker {
namespace {

/// How long an agent may take to kill a container, or a controller to create a new pod.
constexpr Duration order_time_max = std::chrono::seconds(30);
/// A kubelet's back-off grows to five minutes.
constexpr Duration restart_time_max = std::chrono::minutes(5) + order_time_max;
constexpr Duration withdrawal_time = std::chrono::seconds(5);
constexpr std::size_t audit_lines_kept = 9;

bool selects(const Service& service, const std::string& name, const std::string& uid) {
  const auto found = service.subjects.find(name);
  return found != service.subjects.end() && found->second.uid == uid;
}

bool share_a_member(const Service& one, const Service& other) {
  return std::ranges::any_of(one.subjects, [&](const auto& each) { return selects(other, each.first, each.second.uid); });
}

/// The service itself, and the others that select this member of it.
std::vector<const Service*> services_with(const std::string& name, const Service& service, const Surroundings& around) {
  std::vector<const Service*> found = {&service};
  for (const Service& other : around.others) {
    if (selects(other, name, service.subjects.at(name).uid)) found.push_back(&other);
  }
  return found;
}

/// How long after this service's verdict `affected` may still miss a failure that began at the same instant (H10).
Duration blind_time(const health::Spec& own, const health::Spec& affected) {
  return affected.interval + affected.response_timeout - own.interval * (own.unhealthy_threshold - 1);
}

class Decider {
 public:
  Decider(Service& service, const Surroundings& around, Moment& moment)
      : service_(service), status_(service.status), around_(around), moment_(moment) {}

  void decide() {
    status_.hold.reset();
    if (status_.replacement && status_.replacement->step != Step::creating) follow_removal(*status_.replacement);
    if (status_.replacement && status_.replacement->step == Step::creating) follow_successor(*status_.replacement);
    if (!status_.replacement) begin_next();
  }

 private:
  using Step = Replacement::Step;

  /// The member that has been unhealthy for longest comes first, so one that cannot be fixed does not starve the others.
  void begin_next() {
    std::set<std::pair<WallTime, std::string>> waiting;
    for (const auto& [name, member] : status_.members) {
      if (member.state == State::unhealthy) waiting.emplace(member.since, name);
    }
    for (const auto& [since, name] : waiting) {
      std::optional<Remark> hold = objection(name);
      if (!hold) hold = reason_to_wait(name);
      if (!hold) return begin(name);
      if (!status_.hold) status_.hold = Remark{hold->reason, name + " is not replaced: " + hold->message};
    }
  }

  void begin(const std::string& name) {
    const Subject& subject = service_.subjects.at(name);
    status_.hold.reset();
    status_.storm_count = storm_count(status_) + 1;
    status_.last_replacement = moment_.now();
    status_.replacement = Replacement{.number = ++status_.replacements,
                                      .member = name,
                                      .uid = subject.uid,
                                      .node = subject.node,
                                      .instance = subject.instance,
                                      .method = method_for(subject),
                                      .since = moment_.now()};
    audit("Removing", client::message_code::removing_verb);
  }

  Method method_for(const Subject& subject) const {
    return subject.restarts && !is_host_lost(around_.hosts, subject.node) ? Method::restart : Method::delete_pod;
  }

  /// Why this member must not be killed, if there is a reason. Checked again for as long as the order stands.
  std::optional<Remark> objection(const std::string& name) {
    if (status_.refusal) return status_.refusal;
    if (service_.spec.strategy == health::Strategy::none) return Remark{"StrategyNone", "the strategy is none"};
    for (const Service* affected : services_with(name, service_, around_)) {
      const std::int64_t quorum = health::quorum_of(affected->spec, affected->scale);
      const std::int64_t healthy = healthy_besides(name, *affected);
      if (healthy < quorum) {
        return Remark{"BelowQuorum", "the quorum of " + affected->name + " is " + std::to_string(quorum) + ", with only " +
                                         std::to_string(healthy) + " of the others healthy"};
      }
    }
    return obstacle(service_.subjects.at(name));
  }

  std::int64_t healthy_besides(const std::string& name, const Service& service) {
    const auto counts = [&](const auto& each) { return is_surely_healthy(each.second, service.subjects.at(each.first)); };
    const auto [known, is_new] = healthy_counts_.try_emplace(service.name);
    if (is_new) known->second = std::ranges::count_if(service.status.members, counts);
    return known->second - (counts(*service.status.members.find(name)) ? 1 : 0);
  }

  std::optional<Remark> obstacle(const Subject& subject) const {
    const auto host = around_.hosts.find(subject.node);
    if (host == around_.hosts.end()) return Remark{"CannotRecreate", "its Node is gone"};
    if (method_for(subject) == Method::restart) {
      if (!host->second.reports) return Remark{"AgentSilent", "the agent of " + subject.node + " does not report"};
      if (!subject.running) return Remark{"NotRunning", "its container has ended, and waits for the kubelet"};
      return std::nullopt;
    }
    const std::string cause = subject.restarts ? "its host is lost" : "its restartPolicy is Never";
    if (!subject.movable) return Remark{"CannotRecreate", cause + ", and Kubernetes would not start it elsewhere"};
    if (service_.spec.retain_ip && host->second.ready) {
      return Remark{"CannotRetainIP", cause + ", and a new pod would have another address"};
    }
    // A NetworkPolicy may keep all other hosts out.
    if (subject.restarts && subject.ready && host->second.ready) {
      return Remark{"AgentSilent", "the agent of " + subject.node + " does not report, but the Node and the pod are Ready"};
    }
    return std::nullopt;
  }

  std::optional<Remark> reason_to_wait(const std::string& name) {
    if (!is_surely_down(status_.members.at(name), service_.subjects.at(name), service_.spec, moment_)) {
      return Remark{"Confirming", "it waits for the verdict of new reporters"};
    }
    std::int64_t recent = 0;
    WallTime last{};
    for (const Service* affected : services_with(name, service_, around_)) {
      if (is_being_worked_on(*affected)) return Remark{"OneAtATime", "a member of " + affected->name + " is being replaced"};
      const bool has_quorum = affected->spec.strategy == health::Strategy::recreate_on_quorum;
      const WallTime sure = status_.members.at(name).since + blind_time(service_.spec, affected->spec);
      if (has_quorum && !moment_.has_reached(sure)) return Remark{"Confirming", "the other members are checked once more"};
      recent += storm_count(affected->status);
      last = std::max(last, affected->status.last_replacement);
    }
    if (recent < health::replacements_before_storm || moment_.has_reached(last + around_.storm_interval)) return std::nullopt;
    return Remark{"BackOff", "after " + std::to_string(recent) + " replacements, there is only one in " +
                                 runtime::format_go_duration(around_.storm_interval)};
  }

  bool is_being_worked_on(const Service& affected) const {
    const auto works_on_it = [&](const Service& other) { return other.status.replacement && share_a_member(other, affected); };
    return affected.agents_busy || std::ranges::any_of(around_.others, works_on_it);
  }

  std::int64_t storm_count(const Status& status) const {
    return moment_.now() - status.last_replacement < around_.storm_interval * health::storm_intervals_remembered ? status.storm_count : 0;
  }

  void follow_removal(Replacement& open) {
    if (const std::string successor = successor_of(open); !successor.empty()) {
      open.member = successor;
      open.uid = service_.subjects.at(successor).uid;
      enter(Step::creating);
      status_.last_replacement = moment_.now();
      return audit("Creating", "creating");
    }
    if (!selects(service_, open.member, open.uid)) {
      if (moment_.has_reached(open.since + order_time_max)) fail("no new member has appeared");
      return;
    }
    const Subject& subject = service_.subjects.at(open.member);
    if (!subject.running && open.method == Method::restart && !is_host_lost(around_.hosts, open.node)) {
      if (moment_.has_reached(open.since + restart_time_max)) fail("the kubelet has not started it again");
      return;
    }
    const Member& member = status_.members.at(open.member);
    const bool is_needed = member.state == State::unhealthy && is_surely_down(member, subject, service_.spec, moment_) &&
                           method_for(subject) == open.method && !objection(open.member);
    if (open.step == Step::removing && (!is_needed || moment_.has_reached(open.since + order_time_max))) enter(Step::withdrawn);
    if (open.step != Step::withdrawn || !moment_.has_reached(open.since + withdrawal_time)) return;
    if (is_needed) return fail(subject.order_error.empty() ? "it was not ended in time" : subject.order_error);
    finish("ReplacementCalledOff", "called off");
  }

  /// The new instance of the same name or, once the pod is gone, a member that has started since. "" if there is none yet.
  std::string successor_of(const Replacement& open) const {
    if (const auto same = service_.subjects.find(open.member); same != service_.subjects.end()) {
      return same->second.instance.empty() || same->second.instance == open.instance ? "" : open.member;
    }
    for (const auto& [name, member] : status_.members) {
      if (member.state == State::initializing && member.since >= open.since) return name;
    }
    return "";
  }

  void follow_successor(const Replacement& open) {
    const auto found = status_.members.find(open.member);
    if (found == status_.members.end()) return fail("the new member is gone");
    const Member& successor = found->second;
    if (successor.state == State::healthy) return finish("Reconciled", "reconciled");
    const WallTime due = open.since + service_.spec.initializing_timeout + verdict_time(service_.spec) + order_time_max;
    if (successor.state == State::unhealthy || (successor.recovery.empty() && moment_.has_reached(due))) {
      fail("it has not become healthy in time");
    }
  }

  void enter(Step step) {
    status_.replacement->step = step;
    status_.replacement->since = moment_.now();
  }

  /// The member goes to the end of the queue.
  void fail(const std::string& why) {
    const auto member = status_.members.find(status_.replacement->member);
    if (member != status_.members.end() && member->second.state == State::unhealthy) member->second.since = moment_.now();
    finish("ReplacementFailed", "failed", "; " + why);
  }

  void finish(const char* reason, const char* verb, const std::string& more = "") {
    audit(reason, verb, more);
    status_.replacement.reset();
  }

  void audit(const char* reason, const std::string& verb, const std::string& more = "") {
    using std::to_string;
    const Replacement& open = *status_.replacement;
    const Counters& count = status_.counters;
    const std::string line = client::message_code::audited(verb, open.member).text + "(replacement " + to_string(open.number) +
                             "): Requested: " + to_string(count.requested) + ", Created: " + to_string(count.created) +
                             ", Unhealthy: " + to_string(count.unhealthy) + ", Bad: " + to_string(count.bad) +
                             ", Incomplete: " + to_string(count.incomplete) + more;
    status_.audit.push_back({open.number, {reason, line}, moment_.now()});
    if (status_.audit.size() > audit_lines_kept) status_.audit.erase(status_.audit.begin());
  }

  const Service& service_;
  Status& status_;
  const Surroundings& around_;
  Moment& moment_;
  std::map<std::string, std::int64_t> healthy_counts_;  ///< by service
};

}  // namespace

void decide(Service& service, const Surroundings& around, Moment& moment) { Decider(service, around, moment).decide(); }

std::set<std::string> rivals_of(const Service& service, const Surroundings& around) {
  std::set<std::string> rivals;
  for (const Service* affected : services_with(service.status.replacement.value().member, service, around)) {
    for (const Service& other : around.others) {
      if (share_a_member(other, *affected)) rivals.insert(other.name);
    }
  }
  return rivals;
}

}  // namespace skidpad::controllers::health_checker
