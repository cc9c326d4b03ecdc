#include "harness/scenario/running/fault_schedule.hpp"

#include <list>

#include "harness/check/patience.hpp"
#include "harness/client/message_codes.hpp"
#include "harness/cluster/self_hosted.hpp"
#include "harness/fault/asking_again.hpp"
#include "harness/history/etcd_events.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/scenario/charts/chart_watcher.hpp"
#include "harness/scenario/own/called_resources.hpp"
#include "harness/scenario/own/own_controllers.hpp"
#include "harness/scenario/own/own_rules.hpp"
#include "harness/scenario/running/prepare_fault.hpp"
#include "harness/scenario/reach.hpp"
#include "harness/scenario/rest/rest_rules.hpp"
#include "harness/scenario/rest/rest_watch.hpp"
#include "harness/scenario/selectors/link_traffic.hpp"
#include "harness/scenario/selectors/pod_scope.hpp"
#include "harness/scenario/selectors/preflight.hpp"
#include "harness/scenario/steps/step_types.hpp"
#include "harness/scenario/subjects/subject_board.hpp"
#include "harness/scenario/words.hpp"
#include "harness/suites/core/events.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

namespace {

/// Shorter than the time that any server needs after its start to begin serving.
constexpr Duration uphold_every = 100ms;
constexpr int heal_tries_max = 30;

/// The default blast radius does not limit the faults, even when the written form of a scenario spells it out.
bool has_chosen_radius(const Scenario& scenario) {
  return !scenario.defaults.has("blast_radius") && scenario.blast_radius != radius_of_faults(scenario);
}

/// The nodes on which a fault between calls may hit a later leader: all nodes that the blast radius allows, if it allows them all together;
/// otherwise only the nodes where the fault began.
std::vector<fault::TargetMachine> nodes_for_later_leaders(const RunContext& run, const Aimer& aimer, const Aim& aim,
                                                          const std::string& id) {
  std::set<std::string> names;
  for (const fault::TargetMachine& node : aim.nodes) names.insert(node.name);
  for (const cluster::NodePlan& node : run.assets.plan.nodes) names.insert(node.name);
  std::vector<fault::TargetMachine> nodes;
  for (const std::string& name : names) {
    const fault::TargetMachine node{name, run.view->node_address(name)};
    if (!node.address.empty() && aimer.check_radius({node})) nodes.push_back(node);
  }
  if (nodes.empty() || !aimer.check_radius(nodes)) nodes = aim.nodes;
  if (nodes.size() == 1) run.observer.note("fault " + id + ": blast_radius lets it hit a leader only on " + nodes.front().name);
  return nodes;
}

/// The additional effects of a network fault that depend on its strength.
history::Effects effects_of_strength(const Fault& fault, const RunPlan& plan) {
  const Ratio chance = fault.settings.share("chance").value_or(Ratio{0, 1});
  if (fault.kind->word == "packet_loss" && chance.numerator * 10 >= chance.denominator * 3) return {history::Effect::node_silent};
  if (fault.kind->word == "packet_loss" && chance.numerator * 100 <= chance.denominator) return {history::Effect::barely_felt};
  if (fault.kind->word == "packet_duplication") return {history::Effect::barely_felt};
  if (fault.kind->word != "packet_delay") return {};
  const Duration longest = plan.resolved(*fault.settings.span("delay") + fault.settings.span("jitter").value_or(TimeSpan()));
  return longest <= 20ms ? history::Effects{history::Effect::barely_felt} : history::Effects();
}

}  // namespace

FaultSchedule::FaultSchedule(RunContext& run, SteadyStateWatch& steady_state)
    : run_(run), steady_state_(steady_state), rest_(RestWatch::add_to(run, steady_state)), healers_(run.background) {
  const auto& faults = run_.plan.scenario.faults;
  if (run_.change_faults || std::any_of(faults.begin(), faults.end(), [](const Fault& fault) { return fault.when.has_value(); })) {
    triggers_.emplace(run_.recorder);
  }
  if (run_.own != nullptr) run_.own->follow_links(in_force_.links);
}

FaultSchedule::~FaultSchedule() = default;

ObjectAccess& FaultSchedule::objects() {
  if (!objects_) objects_ = std::make_unique<ObjectAccess>(run_);
  return *objects_;
}

fault::Scene FaultSchedule::scene() { return {run_.driver, *run_.admin, run_.view->etcd_client(), in_force_}; }

Task<void> FaultSchedule::check_on_cluster() {
  co_await check_called_resources(run_, 0);
  co_await check_before_faults(run_, objects(), situation(), scene());
}

Task<void> FaultSchedule::make_during_creation() {
  for (std::size_t index = 0; index < run_.plan.scenario.faults.size() && run_.plan.scenario.faults[index].during; ++index) {
    const Fault& wanted = run_.plan.scenario.faults[index];
    // Each poll queries the machines. A healthy bootstrap begins soon after they exist; its later steps may take minutes.
    const Duration begun_by = run_.now() + run_.plan.timers.machine_provision_delay + 1min;
    const Duration overdue = wanted.during == Creation::bootstrap ? begun_by : Duration::max();
    for (;;) {
      const bool reached = co_await has_reached(*wanted.during);
      if (reached) break;
      const Duration pause = run_.now() < overdue ? 50ms : 1000ms;
      co_await run_.runtime.sleep_for(pause);
    }
    if (wanted.at) co_await run_.runtime.sleep_for(run_.plan.resolved(*wanted.at));
    co_await make(index, std::nullopt);
  }
}

bool FaultSchedule::all_made_during_creation() const {
  const auto& faults = run_.plan.scenario.faults;
  const auto during = std::count_if(faults.begin(), faults.end(), [](const Fault& fault) { return fault.during.has_value(); });
  return static_cast<std::size_t>(during) == earlier_.size();
}

Task<void> FaultSchedule::make_all() {
  const auto& faults = run_.plan.scenario.faults;  // later faults may change while an earlier one is awaited
  const Instant steady = run_.runtime.now();
  cluster_was_whole_ = true;
  const auto first = static_cast<std::size_t>(std::find_if(faults.begin(), faults.end(), [](const Fault& fault) { return !fault.during; }) -
                                              faults.begin());
  Instant begun = steady;
  felt_until_ = std::max(felt_until_, steady);
  look_for_trigger_of(first);
  for (std::size_t index = first; index < faults.size(); ++index) {
    const Fault& wanted = faults[index];
    std::optional<history::ObservedTrigger> trigger;
    const bool awaits_recovery = run_.plan.scenario.trial && wanted.when == recovered;
    if (waits_for_rest(wanted) || awaits_recovery) {
      const Instant since = run_.runtime.now();
      const Instant recovered_by = awaits_recovery ? begun + run_.plan.resolved(run_.plan.scenario.deadline) : since;
      (void)co_await await_rest(recovered_by);
      // The deadline is for the cluster's recovery, so the wait for rest does not count. The judge checks the recovery from the record.
      if (!awaits_recovery || steady_state_.missing().empty()) begun += run_.runtime.now() - since;
    }
    if (rest_ != nullptr && !rest_->given_up().empty()) co_return leave_out_from(index, rest_->given_up());
    if (waits_for_rest(wanted) || (awaits_recovery && rest_->is_hidden())) {
      trigger = history::ObservedTrigger{std::string(history::when_at_rest), "the wait for rest is over", run_.recorder.event_count()};
      if (wanted.at) co_await run_.runtime.sleep_for(run_.plan.resolved(*wanted.at));
    } else if (wanted.when) {
      const Instant deadline = begun + run_.plan.resolved(run_.plan.scenario.deadline);
      const Instant due = wanted.latest ? std::min(deadline, run_.runtime.now() + run_.plan.resolved(*wanted.latest)) : deadline;
      trigger = co_await await_trigger(index, wanted.latest || wanted.when == recovered ? due : std::min(due, given_up_at()));
      const bool is_given_up = !trigger && run_.runtime.now() < due;
      if (!trigger && (due == deadline || is_given_up)) co_return leave_out_from(index, is_given_up);
    } else {
      if (wanted.at) co_await run_.runtime.sleep_until(std::max(steady + run_.plan.resolved(*wanted.at), run_.runtime.now()));
      if (wanted.after) co_await run_.runtime.sleep_for(run_.plan.resolved(*wanted.after));
    }
    if (index == first) begun = run_.runtime.now();
    deadline_ = begun + run_.plan.resolved(run_.plan.scenario.deadline);
    const Instant before = run_.runtime.now();
    const bool step_comes_first = meets_next_step(run_.plan.scenario, index);
    if (rest_ != nullptr) co_await rest_->begin_step(index + 1);
    if (step_comes_first) {
      if (rest_ != nullptr) co_await rest_->begin_step(index + 2);
      co_await defer_writes_for(index);
      co_await make(index + 1, std::nullopt);
    }
    if (meets_previous_fault(run_.plan.scenario, index + 1)) co_await defer_writes_for(index + 1);
    co_await make(index, std::move(trigger));
    if (!faults[index].kind->is_step) noticed_by_ = run_.runtime.now() + steady_state_.felt_within();
    if (step_comes_first) look_for_trigger_of(++index + 1);
    if (faults[index].skips_time()) begun += run_.runtime.now() - before;
    felt_until_ = std::max(felt_until_, run_.runtime.now());  // also for a fault that could not be injected
  }
}

Task<bool> FaultSchedule::await_rest(Instant recovered_by) {
  if (rest_ == nullptr) co_return true;
  std::function<bool()> is_recovering = [this, due = std::min(recovered_by, given_up_at())] {
    return run_.runtime.now() < due && (!steady_state_.missing().empty() || !end_with_recovery() || is_at_work());
  };
  co_await rest_->await_rest(std::max(noticed_by_, controllers_caught_up_), std::move(is_recovering));
  co_return rest_->given_up().empty();
}

Task<void> FaultSchedule::defer_writes_for(std::size_t index) {
  const std::string controller = run_.plan.scenario.faults[index].process.value();
  co_await run_.own->await_leader(controller);
  run_.own->find(controller)->defer_writes_for(id_of(index));
}

Instant FaultSchedule::given_up_at() const {
  const auto& patience = run_.plan.scenario.give_up_after;
  return patience ? felt_until_ + run_.plan.resolved(*patience) : Instant::max();
}

/// Starts watching for the fault's trigger. It is called when the previous fault is recorded.
void FaultSchedule::look_for_trigger_of(std::size_t index) {
  const auto& faults = run_.plan.scenario.faults;
  if (!triggers_) return;
  if (index < faults.size()) objects().awaited.look_for(faults[index].awaited, id_of(index));
  if (index >= faults.size() || !faults[index].when) return triggers_->look_for(nullptr);
  const Trigger* const trigger = find_trigger(*faults[index].when);
  if (!run_.change_waiting_fault || faults[index].when == recovered) return triggers_->look_for(trigger);
  triggers_->look_for(trigger, [this, index, since = run_.now()](const history::Event& event, const history::Event* before) {
    run_.change_waiting_fault({index, event.time - since, run_.start + event.time - run_.faults_began.value_or(run_.start), event, before});
    return find_trigger(run_.plan.scenario.faults[index].when.value());
  });
}

/// Returns when the fault is due: at its trigger, or the given delay after it. None if the trigger has not occurred by `due`.
Task<std::optional<history::ObservedTrigger>> FaultSchedule::await_trigger(std::size_t index, Instant due) {
  const Fault& wanted = run_.plan.scenario.faults[index];
  run_.observer.note("fault " + id_of(index) + " waits for " + (wanted.awaited ? awaited_in_words(*wanted.awaited) : *wanted.when));
  if (wanted.awaited) co_await begin_to_await(index);
  if (*wanted.when == recovered) {
    const bool must_be_idle = wanted.skips_time();
    std::function<bool()> all_healed = [this, must_be_idle] {
      return end_with_recovery() && !(must_be_idle && (is_at_work() || run_.runtime.now() < controllers_caught_up_));
    };
    const bool regained = co_await steady_state_.regain(due, std::move(all_healed), given_up_at());
    if (!regained) co_return std::nullopt;
    const history::Event steady = *triggers_->newest();
    co_await stay_calm(index);
    co_return history::ObservedTrigger{std::string(recovered), observation_of(steady), steady.sequence};
  }
  runtime::TaskGroup looks(run_.background);
  if (index > 0) looks.spawn("steady_state", steady_state_.look_on());  // if the trigger never occurs, this records how the cluster fared
  const std::optional<history::Event> event = co_await triggers_->wait_until(run_.runtime, due);
  co_await looks.stop_and_join();
  if (!event) co_return std::nullopt;
  if (wanted.at) co_await run_.runtime.sleep_until(std::max(run_.start + event->time + run_.plan.resolved(*wanted.at), run_.runtime.now()));
  co_return history::ObservedTrigger{*wanted.when, observation_of(*event), event->sequence};
}

/// The awaited kind may exist only now, because a step may have added it.
Task<void> FaultSchedule::begin_to_await(std::size_t index) {
  const auto followed = co_await objects().awaited.follow(*run_.plan.scenario.faults[index].awaited, 30s);
  if (!followed && is_bad_kind(followed.error())) run_.refuse("faults[" + std::to_string(index) + "].when.kind", followed.error().message);
  if (!followed) run_.abort("fault " + id_of(index) + ": " + followed.error().message);
  objects().awaited.accept_present_state();
}

/// Waits after a recovery until the fault is due. The `change_faults` callback may ask to be called again at later moments. All timers are
/// set at once, so that events keep the order that they have in a run that had the change from the start.
Task<void> FaultSchedule::stay_calm(std::size_t index) {
  struct Alarm final : runtime::TimerNode {
    void fire() override { rung.set(); }
    runtime::Event rung;
  };
  const Instant whole = run_.runtime.now();
  std::vector<Duration> moments = run_.change_faults ? run_.change_faults(index) : std::vector<Duration>();
  if (!run_.plan.scenario.faults[index].at) co_return;
  const auto due = [&] { return whole + run_.plan.resolved(run_.plan.scenario.faults[index].at.value()); };
  std::sort(moments.begin(), moments.end());
  std::list<Alarm> alarms;
  for (const Duration moment : moments) run_.runtime.timers().arm(alarms.emplace_back(), whole + moment);
  Alarm last;
  run_.runtime.timers().arm(last, due());
  for (Alarm& alarm : alarms) {
    co_await alarm.rung.wait();
    run_.change_faults(index);
    if (run_.runtime.now() >= due()) co_return;
  }
  co_await last.rung.wait();
}

void FaultSchedule::leave_out_from(std::size_t index, bool is_given_up) {
  const std::string deadline = is_given_up ? "give_up_after" : to_text(run_.plan.resolved(run_.plan.scenario.deadline));
  const Fault& waiting = run_.plan.scenario.faults[index];
  leave_out_from(index, (waiting.awaited ? awaited_in_words(*waiting.awaited) : *waiting.when) + " did not come " +
                            client::message_code::trigger_missed().text + " of " + deadline);
}

void FaultSchedule::leave_out_from(std::size_t index, std::string reason) {
  for (; index < run_.plan.scenario.faults.size(); ++index) {
    run_.recorder.event(run_.now(), history::event_kind::fault_not_made, id_of(index), {{"reason", reason}});
    run_.observer.note("fault " + id_of(index) + " is not made: " + reason);
    reason = "the fault before it was not made";
  }
}

/// Aborts the run unless the fault is optional.
void FaultSchedule::go_without(std::size_t index, const char* joint, const std::string& reason) {
  const std::string id = id_of(index);
  run_.recorder.event(run_.now(), history::event_kind::fault_not_made, id, {{"reason", reason}});
  if (!run_.plan.scenario.faults[index].is_optional.value_or(false)) run_.abort("fault " + id + joint + reason);
  run_.observer.note("fault " + id + " is not made: " + reason);
  earlier_.try_emplace(id);
  look_for_trigger_of(index + 1);
}

/// A cluster looks healthy before its controllers have finished their last steps.
bool FaultSchedule::is_at_work() const { return run_.view->is_replacing() || (run_.managed_etcd && run_.managed_etcd->is_progressing()); }

bool FaultSchedule::end_with_recovery() {
  if (run_.runtime.now() < run_.mishaps_felt_until || !in_background_.empty()) return false;
  const auto& faults = run_.plan.scenario.faults;
  bool all_ended = true;
  for (std::size_t index = 0; index < faults.size(); ++index) {
    // Healing a fault on pods may restart containers.
    const bool is_ending = unfinished_.contains(id_of(index)) && !faults[index].aims_at_pods();
    if (!faults[index].duration || !lasting_.contains(id_of(index)) || is_ending) continue;
    if (!faults[index].until_recovered.value_or(false)) return false;
    all_ended = false;
  }
  if (!all_ended && !is_at_work()) std::exchange(recovered_, std::make_shared<runtime::Event>())->set();
  return all_ended && healings_ == 0;
}

Task<void> FaultSchedule::heal_all() {
  if (rest_ != nullptr) co_await rest_->end_disturbances();
  co_await healers_.stop_and_join();
  if (!being_made_.empty()) {
    const std::string waited_for = lasting_.at(being_made_)->waits_for();
    run_.recorder.event(run_.now(), history::event_kind::fault_not_made, being_made_,
                        {{"reason", "the run ended while it was being made" + (waited_for.empty() ? "" : ": " + waited_for)}});
  }
  const auto lasting = std::exchange(lasting_, {});
  for (const auto& [id, fault] : lasting) {
    deny_if_never_felt(id);
    const bool is_part = unfinished_.contains(id);
    if (!is_part && !fault->can_heal()) continue;
    auto healing = is_part ? fault->take_back_part() : fault->heal();
    const auto healed = co_await healing;
    record_healing(id, *fault, healed);
  }
}

Task<void> FaultSchedule::look_at_restored_etcd() {
  if (!lost_etcd_) co_return;
  client::RangeRequest then = client::RangeRequest::one("/registry/health");
  then.revision = lost_etcd_->revision;
  auto now_there = co_await run_.view->etcd_client().range(client::RangeRequest::one(then.key));
  auto there_then = co_await run_.view->etcd_client().range(std::move(then));
  if (!now_there || (!there_then && there_then.error().code != runtime::ErrorCode::gone)) co_return;
  run_.recorder.event(run_.now(), history::EtcdRestored::kind, "cluster",
                      {{"same_cluster", now_there.value().header.cluster_id == lost_etcd_->cluster_id}, {"compacted", !there_then}});
}

Task<bool> FaultSchedule::has_reached(Creation step) {
  for (const auto& watcher : run_.watchers) {
    const bool has = co_await watcher->has_reached(step);
    if (has) co_return true;
  }
  co_return false;
}

Situation FaultSchedule::situation() const {
  Situation situation;
  if (run_.plan.scenario.is_workload_installed()) {
    for (const client::ObjectPointer& pod : run_.subjects->ready_pods()) {
      situation.nodes_with_workload.push_back(runtime::text_at(*pod, {"spec", "nodeName"}));
      situation.installed_pods.push_back(client::key_of(*pod));
    }
    if (situation.nodes_with_workload.empty() && run_.charts != nullptr) situation.nodes_with_workload = run_.charts->workers_with_pods();
  } else {
    situation.nodes_with_workload = run_.view->nodes_with_workload();
  }
  situation.etcd_leader = run_.view->etcd_leader();
  if (run_.managed_etcd) {
    situation.managed_etcd = run_.managed_etcd->nodes();
    situation.managed_etcd_leader = run_.managed_etcd->leader_node();
  }
  situation.lease_holder = [&view = *run_.view](const std::string& lease) { return view.leading_node(lease); };
  situation.new_workers = new_workers_;
  situation.earlier = earlier_;
  situation.own_pods = [own = run_.own](const std::string& controller) { return own->find(controller)->pods(); };
  situation.gone = gone();
  const std::vector<std::string> workers = run_.view->worker_names();
  // A replacement machine still exists, even if a fault has just deleted its Node.
  const auto has_no_node = [&](const fault::TargetMachine& machine) {
    return std::find(workers.begin(), workers.end(), machine.name) == workers.end() && !gone_.contains(machine.name);
  };
  std::copy_if(last_without_node_.begin(), last_without_node_.end(), std::back_inserter(situation.replacements), has_no_node);
  for (const std::string& name : workers) {
    const auto has_name = [&name](const auto& machine) { return machine.name == name; };
    const bool is_known = std::any_of(run_.assets.machines.begin(), run_.assets.machines.end(), has_name) ||
                          std::any_of(new_workers_.begin(), new_workers_.end(), has_name);
    if (!is_known) situation.replacements.push_back({name, run_.view->node_address(name)});
  }
  return situation;
}

/// Planned nodes without a machine: those that a fault destroyed, and those that were replaced since.
std::set<std::string> FaultSchedule::gone() const {
  std::set<std::string> gone = gone_;
  const std::vector<std::string> workers = run_.view->worker_names();
  if (!cluster_was_whole_) return gone;
  for (const cluster::NodePlan& node : run_.assets.plan.nodes) {
    const bool is_worker_alone = node.worker && !node.control_plane && !node.etcd;
    if (is_worker_alone && std::find(workers.begin(), workers.end(), node.name) == workers.end()) gone.insert(node.name);
    if (!is_worker_alone && run_.plan.scenario.controllers.have(cluster::Duty::replaces_control_plane) &&
        !run_.view->node_informer().store().find(node.name)) {
      gone.insert(node.name);
    }
  }
  return gone;
}

std::vector<fault::TargetMachine> FaultSchedule::machines_but(const std::vector<fault::TargetMachine>& targets) const {
  const std::set<std::string> gone_now = gone();
  std::vector<fault::TargetMachine> others;
  for (const cluster::NodePlan& node : run_.assets.plan.nodes) {
    const bool is_target = std::any_of(targets.begin(), targets.end(), [&](const auto& target) { return target.name == node.name; });
    if (!is_target && !gone_now.contains(node.name)) others.push_back(fault::TargetMachine{node.name, node.address});
  }
  return others;
}

std::string FaultSchedule::id_of(std::size_t index) const { return run_.plan.scenario.faults[index].id(index); }

/// Returns false if the run continues without the fault. @param from  is set to all other nodes if the fault has no `from`
Task<bool> FaultSchedule::take_aim(std::size_t index, Aim& target, Aim& from) {
  const Fault& wanted = run_.plan.scenario.faults[index];
  if (wanted.kind->is_step) co_return true;
  const auto take = [&](runtime::Result<Aim> found, Aim& aim, const char* key) {
    // If a selector matched before the faults, its failure now is not an error in the scenario.
    const bool is_untried = may_appear_later(run_.plan.scenario, index) && !wanted.is_optional.value_or(false);
    if (found) {
      aim = found.value();
    } else if (is_untried && found.error().code == runtime::ErrorCode::invalid) {
      run_.refuse("faults[" + std::to_string(index) + "]." + key, found.error().message);
    } else {
      go_without(index, ": ", found.error().message);
    }
    return found.has_value();
  };
  runtime::Random random = run_.random.split(name_for_draws(wanted, id_of(index)));
  auto found = co_await objects().aimer.aim(wanted, situation(), random);
  if (!take(std::move(found), target, "target")) co_return false;
  from.nodes = machines_but(target.nodes);
  // Pods are cut off from each other, too.
  if (!wanted.from && !target.pods.empty()) from.nodes.insert(from.nodes.end(), target.nodes.begin(), target.nodes.end());
  if (!wanted.from) co_return true;
  auto other = co_await objects().aimer.other_end(wanted, target, situation(), random);
  co_return take(std::move(other), from, "from");
}

/// Adds a note wherever the fault does more, or less, than its description suggests.
void FaultSchedule::tell_limits(std::size_t index, const Aim& target, const Aim& from, const ScopedFault& scoped) {
  const Fault& wanted = run_.plan.scenario.faults[index];
  const auto tell = [&](const std::string& text) {
    run_.recorder.event(run_.now(), history::event_kind::note, id_of(index), {{"text", text}});
    run_.observer.note("fault " + id_of(index) + ": " + text);
  };
  if (wanted.note) tell(*wanted.note);
  if (!scoped.why_on_nodes.empty()) tell("it hits the nodes of its pods: " + scoped.why_on_nodes);
  if (!wanted.kind->takes_links || target.pods.empty() || scoped.is_on_pods) return;
  if (!wanted.from) tell("traffic between pods on the same node is not affected");
  if (std::string missed = pods_without_link(target, from); !missed.empty()) {
    record_confirmation(id_of(index), {.witness = "skidpad", .independent = true, .evidence = std::move(missed)});
  }
}

Task<void> FaultSchedule::make(std::size_t index, std::optional<history::ObservedTrigger> trigger) {
  const Fault& wanted = run_.plan.scenario.faults[index];
  const std::string id = id_of(index);
  const std::string kind(to_word(wanted.kind));
  if (wanted.target.choice == Target::Choice::new_worker) {
    const Duration deadline = run_.plan.resolved(run_.plan.scenario.deadline);
    const Duration patience =
        wanted.is_optional.value_or(false) ? std::min(deadline, 3 * run_.plan.timers.healer_never_joined_after) : deadline;
    const Instant due = std::min({run_.runtime.now() + patience, given_up_at(), deadline_.value_or(Instant::max())});
    const bool came = co_await await_new_worker(id, due);
    if (!came) co_return go_without(index, ": ", "no new worker was made");
  }
  if (index > 0 && run_.plan.scenario.faults[index - 1].kind->is_step) co_await check_called_resources(run_, index);
  if (wanted.target.choice == Target::Choice::own_leader) co_await run_.own->await_leader(wanted.target.controller);
  Aim aim, from;
  const bool is_aimed = co_await take_aim(index, aim, from);
  if (!is_aimed) co_return;
  const std::string rival = co_await await_end_of_rivals(index, aim.nodes);
  if (!rival.empty()) co_return go_without(index, ": ", "fault " + rival + " still lasts, and two " + kind + " cannot overlap");
  if (deadline_ && run_.runtime.now() >= *deadline_ && !wanted.skips_time()) co_return go_without(index, ": ", "the deadline has passed");
  ScopedFault scoped;
  if (wanted.aims_at_pods()) {
    auto found = co_await scope_fault(run_, objects().aimer, index, scene(), aim, from);
    if (!found) co_return go_without(index, ": ", found.error().message);
    scoped = std::move(found.value());
  }
  history::FaultInterval interval;
  interval.id = id;
  interval.kind = kind;
  interval.process = wanted.process.value_or("");
  interval.layer = wanted.layer();
  interval.effects = wanted.effects();
  interval.effects.add(effects_of_strength(wanted, run_.plan));
  if (scoped.is_on_pods || (wanted.hits_pods() && !wanted.process)) {
    fault::FaultType type = *wanted.kind.type;
    if (scoped.is_on_pods) type.effects = type.on_pods.effects;
    type.effects.add(interval.effects.only({history::Effect::barely_felt}));
    interval.process = process_of_pods(aim.pods);
    interval.layer = fault::layer_of_process(interval.process);
    interval.effects = fault::effects_of(type, interval.process);
  }
  if (wanted.kind->is_step) earlier_.try_emplace(id);
  if (wanted.skips_time()) aim.nodes.clear();  // it excuses nothing that happens to a node
  for (const fault::TargetMachine& target : aim.nodes) {
    interval.targets.push_back(target.name);
    earlier_[id].push_back(target.name);
  }
  for (const std::string& target : interval.targets) interval.blast_radius.push_back("Node/" + target);
  for (const client::ObjectPointer& pod : aim.pods) interval.blast_radius.push_back("Pod/" + client::key_of(*pod));
  objects().aimer.note_hit(id, aim);
  interval.trigger = std::move(trigger);
  if (interval.targets.size() > run_.plan.scenario.blast_radius.nodes) run_.abort("fault " + id + " would leave its blast radius");
  std::optional<StoredSnapshot> snapshot;
  if (const auto before = wanted.settings.span("snapshot_before")) {
    snapshot = co_await store_snapshot(id);
    auto renewed = co_await run_.workload->renew_after_snapshot();
    if (!renewed) run_.abort("fault " + id + ": renewing the workload: " + renewed.error().message);
    co_await run_.runtime.sleep_for(run_.plan.resolved(*before));
  }
  fault::Scene scene = this->scene();
  if (run_.own != nullptr && wanted.process) scene.proxied = run_.own->find(*wanted.process);
  scene.follows_leader = wanted.process == wanted.target.controller;
  const bool is_confined = scene.follows_leader && wanted.kind->needs_our == "kube-apiserver" &&
                           (objects().aimer.cluster_outlives_run() || has_chosen_radius(run_.plan.scenario));
  if (is_confined) from.nodes = nodes_for_later_leaders(run_, objects().aimer, aim, id);
  std::unique_ptr<fault::Fault> fault = std::move(scoped.fault);
  if (wanted.is_helm_step()) fault = run_.charts->prepare_step(index);
  if (!fault) {
    fault = wanted.kind->is_step ? objects().steps.prepare(index) : wanted.kind->make(order_in_run(run_, index, scene, aim, from));
  }
  const Duration lasts = wanted.duration ? run_.plan.resolved(*wanted.duration) : Duration::zero();
  const auto control_plane = run_.assets.plan.control_plane_nodes();
  const bool hits_control_plane = std::any_of(control_plane.begin(), control_plane.end(), [&](const cluster::NodePlan* node) {
    return std::count(interval.targets.begin(), interval.targets.end(), node->name) > 0;
  });
  if (hits_control_plane) {
    interval.lingers = fault->lingers(run_.driver.existing() == nullptr ? std::optional(run_.now() + lasts) : std::nullopt);
  }
  co_await fault->prepare();
  // Written down before it is made: what was about to be done is known even if this process dies in the middle.
  run_.recorder.fault_injected(run_.now(), interval);
  if (run_.faults_began && !run_.first_fault) {
    run_.first_fault = run_.runtime.now();
    run_.observer.first_fault_begins();
  }
  look_for_trigger_of(index + 1);
  const std::string why =
      interval.trigger && !waits_for_rest(wanted) ? ", at " + interval.trigger->when + " (" + interval.trigger->seen + ")" : "";
  run_.observer.note("fault " + id + ": " + (wanted.kind->is_step ? fault_in_words(wanted) : interval.kind) +
                     (interval.targets.empty() ? "" : " on ") + runtime::joined(interval.targets, ", ") +
                     (aim.pods.empty() ? "" : " (" + pods_in_words(aim.pods) + ")") + why);
  tell_limits(index, aim, from, scoped);
  const std::shared_ptr<fault::Fault> made = std::move(fault);
  lasting_[id] = made;  // from now on, it is healed however the run ends
  asked_until_[id] = wanted.duration ? run_.runtime.now() + lasts : Instant::max();
  if (wanted.is_in_background() && !wanted.is_helm_step()) co_return co_await begin_in_background(index, made);
  unfinished_.insert(id);
  being_made_ = id;
  const auto injected = co_await inject(index, *made);
  being_made_.clear();
  if (!injected) {
    if (wanted.kind->is_step && !wanted.is_helm_step()) objects().steps.refuse_bad_input(index, injected.error());
    go_without(index, " could not be made: ", injected.error().message);
    co_return co_await heal_later(id, made, Duration::zero());
  }
  unfinished_.erase(id);
  if (snapshot) co_await hand_out(*snapshot);
  if (std::string why = made->without_effect(); why.empty()) {
    const auto witnessed = std::make_shared<runtime::Event>();
    const auto other = std::ranges::find_if(
        from.nodes, [&aim](const fault::TargetMachine& node) { return !aim.nodes.empty() && node.name != aim.nodes.front().name; });
    const bool may_be_silent = wanted.kind->takes_links && !scoped.is_on_pods && run_.driver.existing() == nullptr &&
                               aim.pods.size() + from.pods.size() > 0 && other != from.nodes.end();
    if (may_be_silent) healers_.spawn("traffic " + id, send_over_link(run_, aim.nodes.front(), *other, witnessed));
    co_await have_witnessed(id, made);
    witnessed->set();
  } else {
    run_.observer.note("fault " + id + " has no effect for now: " + why);
    without_effect_[id] = std::move(why);
  }
  if (interval.effects.has(history::Effect::node_deleted)) last_without_node_ = aim.nodes;
  if (interval.effects.has(history::Effect::worker_added)) run_.view->expect_another_node();
  if (interval.effects.has(history::Effect::machine_gone)) gone_.insert(interval.targets.begin(), interval.targets.end());
  felt_until_ = std::max(felt_until_, run_.runtime.now() + lasts + interval.lingers);
  if (wanted.until_recovered.value_or(false)) co_return healers_.spawn("heal " + id, heal_with_recovery(index, made, lasts));
  await_controllers_after(wanted, run_.runtime.now() + lasts, lasts);
  if (wanted.duration) healers_.spawn("heal " + id, heal_later(id, made, lasts));
}

Task<void> FaultSchedule::begin_in_background(std::size_t index, std::shared_ptr<fault::Fault> fault) {
  const std::string id = id_of(index);
  in_background_.insert(id);
  healers_.spawn(id, finish_in_background(index, fault));
  for (bool is_under_way = false; !is_under_way && in_background_.contains(id);) {
    co_await run_.runtime.sleep_for(250ms);
    is_under_way = co_await fault->is_under_way();
  }
  if (in_background_.contains(id) || index + 1 == run_.plan.scenario.faults.size()) co_return;
  run_.recorder.event(run_.now(), history::event_kind::fault_not_made, id,
                      {{"reason", "it was over before the next fault could come in its middle"}});
}

Task<void> FaultSchedule::finish_in_background(std::size_t index, std::shared_ptr<fault::Fault> fault) {
  const std::string id = id_of(index);
  const auto injected = co_await inject(index, *fault);
  if (injected) {
    co_await have_witnessed(id, fault);
  } else {
    run_.recorder.event(run_.now(), history::event_kind::fault_not_made, id, {{"reason", injected.error().message}});
    run_.observer.note("fault " + id + " could not be made: " + injected.error().message);
  }
  felt_until_ = std::max(felt_until_, run_.runtime.now());
  in_background_.erase(id);
}

/// Waits for earlier faults of the same kind, if that kind cannot overlap. A fault whose duration is over may last a moment longer, because
/// its witness took time. @return  a fault that stays active; "" if there is none
Task<std::string> FaultSchedule::await_end_of_rivals(std::size_t index, std::vector<fault::TargetMachine> targets) {
  const auto& faults = run_.plan.scenario.faults;
  const fault::Overlap overlap = faults[index].kind->overlap;
  for (std::size_t other = 0; other < index && overlap != fault::Overlap::adds_up; ++other) {
    const std::string id = id_of(other);
    if (faults[other].kind != faults[index].kind || !lasting_.contains(id)) continue;
    if (faults[other].aims_at_pods() && faults[index].aims_at_pods()) continue;  // faults on pods do not conflict, even on one node
    const auto is_its_node = [&](const fault::TargetMachine& target) { return std::ranges::count(earlier_[id], target.name) > 0; };
    if (overlap == fault::Overlap::refused_on_one_node && std::ranges::none_of(targets, is_its_node)) continue;
    if (asked_until_.at(id) > run_.runtime.now() + 1s && !unfinished_.contains(id)) co_return id;
    while (lasting_.contains(id)) co_await run_.runtime.sleep_for(uphold_every);
  }
  co_return "";
}

/// The injection is abandoned when the fault's duration and the steady state's `hold` would no longer fit before the deadline. A fault that
/// is late anyway gets a minute, if that much time is left.
Task<runtime::Result<void>> FaultSchedule::inject(std::size_t index, fault::Fault& fault) {
  const Scenario& scenario = run_.plan.scenario;
  if (scenario.faults[index].skips_time()) co_return co_await fault.inject();
  const Instant now = run_.runtime.now(), deadline = deadline_.value_or(now + run_.plan.resolved(scenario.deadline));
  const Duration afterwards = run_.plan.resolved(scenario.faults[index].duration.value_or(TimeSpan()) + scenario.steady_state.hold);
  const Instant due = std::max(deadline - afterwards, std::min(deadline, now + 1min));
  auto injected = co_await runtime::with_deadline<void>(run_.runtime, due, fault.inject());
  if (injected || run_.runtime.now() < due) co_return injected;
  const std::string waited_for = fault.waits_for();
  co_return runtime::Error(runtime::ErrorCode::timeout, (waited_for.empty() ? "it was not finished" : waited_for) + "; given up after " +
                                                            to_text(std::chrono::floor<std::chrono::seconds>(due - now)) +
                                                            ", to keep the deadline of " + to_text(scenario.deadline));
}

void FaultSchedule::await_controllers_after(const Fault& fault, Instant end, Duration failed_for) {
  using enum history::Effect;
  const bool fails_calls = fault.duration && (fault.effects().has_any({calls_failing, provider_failing, machines_delayed, steps_unsure}) ||
                                              (fault.process && fault.effects().has(clock_wrong)));
  const bool holds_healer_back = fault.duration && fault.effects().has(history::Effect::node_marked);
  // The steady state may hold throughout, and the end of the fault must still be observed. A kubelet that resumes reports its Node only at
  // its next status update.
  const bool is_told_by_kubelet = fault.process == "kubelet" || fault.effects().has(history::Effect::node_silent);
  const Duration seen_within =
      is_told_by_kubelet ? run_.plan.timers.node_status_update_frequency + std::chrono::seconds(1) : std::chrono::milliseconds(100);
  if (fault.duration) controllers_caught_up_ = std::max(controllers_caught_up_, end + seen_within);
  if (fault.layer() != "controllers" && !fails_calls && !holds_healer_back) return;
  const history::Timers& timers = run_.plan.timers;
  const Duration backoff = fails_calls ? time_until_late(failed_for, timers) : Duration::zero();
  controllers_caught_up_ = std::max(controllers_caught_up_, end + backoff + time_to_catch_up(timers));
}

Task<void> FaultSchedule::heal_with_recovery(std::size_t index, std::shared_ptr<fault::Fault> fault, Duration latest) {
  // A controller that repaired the cluster did not fail all the time, but judges need a fault-free period.
  constexpr int failed_looks_in_a_recovery = 12;
  const std::shared_ptr<runtime::Event> recovery = recovered_;
  const Fault wanted = run_.plan.scenario.faults[index];
  co_await heal_later(id_of(index), std::move(fault), latest, recovery);
  await_controllers_after(wanted, run_.runtime.now(),
                          recovery->is_set() ? failed_looks_in_a_recovery * run_.plan.timers.healer_poll_interval : latest);
}

Task<void> FaultSchedule::have_witnessed(std::string id, std::shared_ptr<fault::Fault> fault) {
  const fault::Confirmation confirmation = co_await fault->witness();
  record_confirmation(id, confirmation);
}

/// Runs the witnesses of faults that had no effect until another fault ended.
void FaultSchedule::witness_those_felt_now() {
  for (const auto& [id, fault] : lasting_) {
    if (!without_effect_.contains(id) || !fault->without_effect().empty()) continue;
    without_effect_.erase(id);
    healers_.spawn("witness " + id, have_witnessed(id, fault));
  }
}

void FaultSchedule::deny_if_never_felt(const std::string& id) {
  if (const auto never = without_effect_.extract(id)) {
    record_confirmation(id, {.witness = "skidpad", .independent = true, .evidence = "it had no effect: " + never.mapped()});
  }
}

void FaultSchedule::record_confirmation(const std::string& id, const fault::Confirmation& confirmation) {
  history::Witness witness;
  witness.name = confirmation.witness;
  witness.independent = confirmation.independent;
  witness.confirmed = confirmation.confirmed;
  witness.evidence = confirmation.evidence;
  witness.time = run_.now();
  run_.recorder.fault_witness(run_.now(), id, witness);
  run_.observer.note("witness " + confirmation.witness + ": " + confirmation.evidence);
}

Task<bool> FaultSchedule::await_new_worker(std::string id, Instant due) {
  const auto is_known = [this](const std::string& name) {
    const auto has_name = [&name](const auto& machine) { return machine.name == name; };
    return std::any_of(run_.assets.machines.begin(), run_.assets.machines.end(), has_name) ||
           std::any_of(new_workers_.begin(), new_workers_.end(), has_name);
  };
  for (;;) {
    auto machines = co_await run_.driver.machines().list();
    if (!machines) run_.abort("fault " + id + ": the machines could not be listed: " + machines.error().message);
    std::erase_if(machines.value(), [&](const auto& machine) {
      return !is_worker_machine(machine.spec.labels) || is_known(machine.spec.name) || machine.spec.address.empty() ||
             machine.state == client::machines::MachineState::deleting;
    });
    const auto newest = std::max_element(machines.value().begin(), machines.value().end(),
                                         [](const auto& a, const auto& b) { return a.created < b.created; });
    if (newest != machines.value().end()) {
      new_workers_.push_back({newest->spec.name, newest->spec.address});
      co_return true;
    }
    if (run_.runtime.now() >= due) co_return false;
    co_await run_.runtime.sleep_for(uphold_every);
  }
}

/// Takes the inventory first, so that everything in it is also in the snapshot and must exist after the restore.
Task<StoredSnapshot> FaultSchedule::store_snapshot(std::string id) {
  co_await run_.all(&Watcher::look_before_faults);
  const runtime::Endpoint member{run_.assets.plan.etcd_nodes().front()->address, 2379};
  auto snapshot = co_await take_snapshot(run_.runtime, run_.view->etcd_client(), member);
  if (!snapshot) run_.abort("fault " + id + ": a snapshot could not be taken: " + snapshot.error().message);
  run_.observer.note("snapshot of revision " + std::to_string(snapshot.value().revision) + ", " +
                     std::to_string(snapshot.value().bytes.size()) + " bytes");
  co_return std::move(snapshot.value());
}

/// Does what an administrator would do: puts the snapshot on each machine that is to be recovered.
Task<void> FaultSchedule::hand_out(const StoredSnapshot& snapshot) {
  const std::int64_t lost = std::max(snapshot.revision, run_.workload->revision_max());
  lost_etcd_ = {snapshot.cluster_id, lost};
  run_.recorder.event(
      run_.now(), history::EtcdRecovery::kind, "cluster",
      {{"id", "snapshot"}, {"store", "api"}, {"fromBackup", true}, {"restoredRevision", snapshot.revision}, {"raisedTo", lost}});
  for (const cluster::MachineSpec& machine : run_.assets.snapshot_machines) {
    client::machines::MachineFile file{cluster::snapshot_path, snapshot.bytes, 0600};
    auto laid = co_await run_.driver.machines().write_file(machine.name, std::move(file));
    if (!laid) run_.abort("laying the snapshot on " + machine.name + ": " + laid.error().message);
  }
}

Task<void> FaultSchedule::heal_later(std::string id, std::shared_ptr<fault::Fault> fault, Duration after,
                                     std::shared_ptr<runtime::Event> sooner) {
  const Instant due = run_.runtime.now() + after;
  while (fault->wears_off() && run_.runtime.now() + uphold_every < due && !(sooner && sooner->is_set())) {
    co_await run_.runtime.sleep_for(uphold_every);
    co_await fault->uphold();
  }
  if (sooner) (void)co_await sooner->wait_until(run_.runtime, due);
  else co_await run_.runtime.sleep_until(due);
  deny_if_never_felt(id);
  const bool is_part = unfinished_.contains(id);
  for (int tries = 1;; ++tries) {
    unfinished_.insert(id);
    healings_ += sooner ? 1 : 0;
    auto healing = is_part ? fault->take_back_part() : fault->heal();
    const auto healed = co_await healing;
    healings_ -= sooner ? 1 : 0;
    if (!is_part) unfinished_.erase(id);
    if (healed || tries == heal_tries_max || !fault::may_pass(healed.error())) {
      lasting_.erase(id);
      record_healing(id, *fault, healed);
      co_return witness_those_felt_now();
    }
    co_await run_.runtime.sleep_for(run_.plan.timers.leader_retry_period);  // another fault blocks a component that the healing needs
  }
}

void FaultSchedule::record_healing(const std::string& id, const fault::Fault& fault, const runtime::Result<void>& healed) {
  const bool is_part = unfinished_.erase(id) > 0;
  if (is_part && healed && !fault.can_heal()) return;  // what the fault has destroyed stays destroyed
  if (const auto calls = fault.calls_hit()) {
    history::CallsHit hit;
    std::vector<std::string> told;
    for (const auto& [call, count] : *calls) {
      hit.calls[call] = static_cast<std::int64_t>(count);
      told.push_back(call + " (" + std::to_string(count) + ")");
    }
    run_.recorder.event(run_.now(), id, std::move(hit));
    run_.observer.note("fault " + id + " hit " + (told.empty() ? "no call" : runtime::joined(told, ", ")));
  }
  if (const auto harms = fault.harm_to_bystanders(); harms && healed && !is_part) {
    suites::core::Bystanders bystanders;
    for (const fault::Harm& harm : *harms) bystanders.harmed.push_back({harm.machine, harm.what});
    run_.recorder.event(run_.now(), id, std::move(bystanders));
  }
  if (Json outcome = fault.outcome(); healed && !outcome.is_null()) {
    run_.recorder.event(run_.now(), history::event_kind::outcome, id, std::move(outcome));
  }
  if (const std::string why = fault.nothing_to_heal(); healed && !why.empty()) {
    run_.recorder.event(run_.now(), history::event_kind::note, id, {{"text", why}});
    run_.observer.note("fault " + id + ": " + why);
    return;
  }
  if (healed) {
    run_.recorder.fault_healed(run_.now(), id);
  } else {
    run_.recorder.event(run_.now(), history::event_kind::fault_not_healed, id, {{"reason", healed.error().message}});
  }
  if (const std::string changed = fault.left_changed(); !changed.empty()) {
    run_.recorder.event(run_.now(), history::event_kind::note, id, {{"text", changed}});
    run_.observer.note("fault " + id + ": " + changed);
  }
  run_.observer.note("healed " + id + (healed ? "" : " in vain: " + healed.error().message));
}

}  // namespace skidpad::scenario
