// Records each HealthCheck twice: as the harness finds its members, and as the health checker reports them.
#include "harness/cluster/existing_cluster.hpp"
#include "harness/suites/health_checks/judges.hpp"
#include "harness/suites/health_checks/objects.hpp"
#include "harness/suites/health_checks/suite.hpp"
#include "harness/suites/health_checks/watchers/bad_specs.hpp"
#include "harness/suites/health_checks/watchers/own_probes.hpp"
#include "harness/suites/health_checks/watchers/survey.hpp"

namespace skidpad::suites::health_checks {
namespace {

using client::ObjectPointer;
using runtime::Task;
using runtime::text_at;

/// The last recorded state of some subjects. A subject that has disappeared is recorded without fields.
template <class T>
class RecordedStates {
 public:
  void update(scenario::RunContext& run, const std::map<std::string, T>& states) {
    for (const auto& [subject, state] : states) {
      const Json fields = history::EventFields::write(state);
      if (std::exchange(recorded_[subject], fields) != fields) run.recorder.event(run.now(), subject, state);
    }
    for (const auto& [subject, fields] : recorded_) {
      if (!states.contains(subject)) run.recorder.event(run.now(), subject, T());
    }
    std::erase_if(recorded_, [&states](const auto& each) { return !states.contains(each.first); });
  }

 private:
  std::map<std::string, Json> recorded_;
};

CheckerSettings settings_of(const scenario::RunPlan& plan) {
  const language::Settings& given = plan.scenario.controllers.settings.at(checker_word);
  const auto time = [&](std::string_view key, Duration otherwise) { return given.has(key) ? plan.resolved(*given.span(key)) : otherwise; };
  return {.ping = time("ping_interval", std::max<Duration>(1s, plan.timers.node_monitor_grace_period / 10)),
          .storm = time("storm_interval", 1min),
          .remove_delay = time("host_remove_delay", 0s),
          .removes_hosts = given.has("host_remove_delay")};
}

class HealthCheckWatcher final : public scenario::Watcher {
 public:
  using Watcher::Watcher;

  void begin_before_creation() override {
    if (!run_.plan.scenario.controllers.runs(checker_word)) return;
    settings_ = settings_of(run_.plan);
    informers_.emplace(*run_.admin);
    client::Informer& checks = informer(health_check_type);
    const auto saw = [this](const ObjectPointer& check) { record_status(client::key_of(*check), *check); };
    checks.add_handler({.added = saw, .updated = [saw](const ObjectPointer&, const ObjectPointer& now) {
      saw(now);
    }, .deleted = [this](const ObjectPointer& last) { record_status(client::key_of(*last), Json()); }});
    client::InformerOptions of_checks = scenario::eagerly_in("");
    of_checks.field_selector = "involvedObject.kind=HealthCheck";
    client::Informer& events = informers_->informer(client::types::events, of_checks);
    events.add_handler({.added = [this, &events](const ObjectPointer& event) {
      if (events.has_synced() || run_.driver.existing() == nullptr) record_audit(*event);
    }});
    const std::array surveyed{&checks, &run_.view->pod_informer(), &run_.view->node_informer(), &informer(client::types::deployments),
                              &informer(client::types::stateful_sets)};
    for (client::Informer* const one : surveyed) one->add_handler(client::on_any_change([this](const ObjectPointer&) { changed_.set(); }));
    stores_.emplace(
        SurveyedStores{surveyed[0]->store(), surveyed[1]->store(), surveyed[2]->store(), surveyed[3]->store(), surveyed[4]->store()});
  }

  Task<void> before_install() override {
    if (!informers_) co_return;
    run_.recorder.event(run_.now(), checker_word, settings_);
    informers_->start(run_.tasks);
    run_.tasks.spawn("health checks", keep_surveying());
  }

  void add_conditions(std::vector<scenario::Condition>& conditions) const override {
    if (!informers_) return;
    std::vector<std::string> stuck;
    if (!informers_->has_synced()) stuck.emplace_back("HealthChecks cannot be listed");
    for (const auto& [key, spec] : survey_.checks) add_stuck(key, stuck);
    for (const auto& [pod, seen] : survey_.annotations) {
      if (!run_.faults_began) {
        stuck.push_back("pod " + pod + " is not checked as its annotation " + (seen.invalid.empty() ? seen.unheeded : seen.invalid) +
                        " asks");
      }
    }
    conditions.push_back({.name = "health_checks",
                          .ok = stuck.empty(),
                          .observed = stuck.empty() ? "all are healthy" : listed(stuck, 3),
                          .expected = "all are healthy"});
  }

  Task<void> look_before_faults() override {
    if (informers_ && run_.asks_for(guarantee::bad_health_input_refused)) co_await try_bad_specs(run_);
  }

 private:
  struct Account {
    std::map<std::string, MemberStatus> members;
    RecordedStates<MemberStatus> recorded_members;
    RecordedStates<CheckStatus> recorded;
  };

  client::Informer& informer(const client::ResourceType& type) { return informers_->informer(type, scenario::eagerly_in("")); }

  void record_status(const std::string& key, const Json& check) {
    Account& account = accounts_[key];
    account.members.clear();
    for (const Json& member : runtime::list_at(check, {"status", "members"})) {
      account.members[key + "/" + text_at(member, {"name"})] = read_member_status(member);
    }
    account.recorded_members.update(run_, account.members);
    account.recorded.update(run_, {{key, read_status(check)}});
  }

  void record_audit(const Json& event) {
    AuditLineSeen seen{.reason = text_at(event, {"reason"}),
                       .line = text_at(event, {"message"}),
                       .by_agent = text_at(event, {"source", "component"}) == "health-agent"};
    constexpr std::string_view steps[] = {"Removing", "Creating", "Reconciled", "ReplacementFailed", "ReplacementCalledOff"};
    if (std::ranges::count(steps, seen.reason) == 0) return;
    const runtime::WallTime now = run_.runtime.wall_now();
    seen.age = std::clamp<Duration>(now - client::time_at(event, {"firstTimestamp"}).value_or(now), 0s, run_.now());
    run_.recorder.event(run_.now(), client::make_key(client::namespace_of(event), text_at(event, {"involvedObject", "name"})), seen);
  }

  Task<void> keep_surveying() {
    RecordedStates<CheckSeen> checks;
    RecordedStates<MemberSeen> members;
    RecordedStates<HostSeen> hosts;
    RecordedStates<AnnotationsSeen> annotations;
    for (;;) {
      changed_.reset();
      survey_ = take_survey(*stores_, run_.runtime.wall_now());
      // A joining node gets its role label late.
      for (auto& [subject, member] : survey_.members) member.may_recover |= !run_.view->is_worker(member.node);
      checks.update(run_, survey_.checks);
      members.update(run_, survey_.members);
      hosts.update(run_, survey_.hosts);
      annotations.update(run_, survey_.annotations);
      probes_.keep(probe_orders());
      const bool may_expire = std::ranges::any_of(survey_.members, [](const auto& each) { return each.second.marked; });
      const Duration pause = may_expire ? 500ms : 1min;
      co_await run_.runtime.sleep_for(20ms + std::ssize(survey_.members) * 500us);
      (void)co_await changed_.wait_for(run_.runtime, pause);
    }
  }

  /// The address of a node that is known only through the API may mean another host here.
  bool may_dial(const std::string& node) const {
    const cluster::ExistingCluster* const existing = run_.driver.existing();
    if (existing == nullptr || run_.driver.name() == "kind") return true;
    return !existing->nodes_without_access.contains(node) &&
           std::ranges::count(run_.assets.plan.nodes, run_.view->node_address(node), &cluster::NodePlan::address) > 0;
  }

  std::map<std::string, ProbeOrder> probe_orders() const {
    std::map<std::string, ProbeOrder> orders;
    for (const auto& [subject, member] : survey_.members) {
      const CheckSeen& spec = survey_.checks.at(check_of(subject));
      if (member.address.empty() || (spec.of_hosts && !may_dial(member.node))) continue;
      const bool is_at_node = spec.of_hosts || (member.host_network && !spec.loopback && may_dial(member.node));
      const std::string pod = is_at_node ? "" : subject.substr(0, subject.find('/') + 1) + member_of(subject);
      orders[subject] = {{pod, {member.address, static_cast<std::uint16_t>(spec.port)}, spec.tls},
                         spec.request_line,
                         spec.interval / 4,
                         spec.timeout,
                         member.host_network};
    }
    for (const auto& [node, host] : survey_.hosts) {
      const std::string address = run_.view->node_address(node);
      if (!address.empty() && may_dial(node)) {
        orders[node] = {{"", {address, agent_port}}, "GET /readyz", settings_.ping / 4, std::max<Duration>(settings_.ping / 2, 2s), true};
      }
    }
    return orders;
  }

  /// Lost nodes, missing pods and a diminished control plane are left to the scenario's own conditions, which may allow them.
  void add_stuck(const std::string& key, std::vector<std::string>& stuck) const {
    const ObjectPointer check = stores_->checks.find(key);
    if (!check || (run_.faults_began && client::namespace_of(*check) == "kube-system" && !run_.view->is_api_sound())) return;
    const CheckStatus status = read_status(*check);
    const std::string title = "HealthCheck " + key;
    if (runtime::integer_at(*check, {"status", "observedGeneration"}) != runtime::integer_at(*check, {"metadata", "generation"})) {
      return stuck.push_back(title + " has no current status");
    }
    if (status.refusal == "QuorumAboveScale" && run_.faults_began) return;
    if (!status.refusal.empty()) {
      return stuck.push_back(title + " is refused: " + text_at(client::condition_of(*check, "Accepted"), {"message"}));
    }
    const CheckSeen& spec = survey_.checks.at(key);
    for (auto each = survey_.members.lower_bound(key + "/"); each != survey_.members.end() && each->first.starts_with(key + "/"); ++each) {
      const auto& [subject, member] = *each;
      const ObjectPointer node = stores_->nodes.find(member.node);
      if (!node || !client::is_node_ready(*node)) continue;
      const std::string trouble = trouble_of(subject, member, status);
      if (!trouble.empty()) {
        stuck.push_back(title + (spec.of_hosts ? ": node " : ": pod ") + member_of(subject) + " on port " + std::to_string(spec.port) +
                        " " + trouble);
      }
    }
  }

  std::string trouble_of(const std::string& subject, const MemberSeen& member, const CheckStatus& of_check) const {
    const auto& members = accounts_.at(check_of(subject)).members;
    const auto found = members.find(subject);
    if (found == members.end() || (!member.instance.empty() && found->second.instance != member.instance)) return "is not checked yet";
    const MemberStatus& status = found->second;
    const std::string result = probes_.result_of(subject);
    if (status.state == "healthy" && (result == "ok" || result.empty())) {
      return of_check.replacement && of_check.replacement->member == member_of(subject) ? "is being replaced" : "";
    }
    return "is " + status.state + " (down for " + std::to_string(status.votes("down")) + " of " +
           counted(status.reporters.size(), "reporter") + (result.empty() ? "" : "; skidpad's own probe: " + result) +
           (status.recovery.empty() ? "" : "; " + status.recovery) + ")";
  }

  CheckerSettings settings_;
  std::optional<client::InformerSet> informers_;  ///< none unless the health checker runs
  std::optional<SurveyedStores> stores_;
  runtime::Event changed_;
  Survey survey_;
  std::map<std::string, Account> accounts_;
  OwnProbes probes_{run_};
};

}  // namespace

std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run) { return std::make_unique<HealthCheckWatcher>(run); }

}  // namespace skidpad::suites::health_checks
