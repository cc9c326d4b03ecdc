#include "harness/scenario/running/mishap_schedule.hpp"

#include "harness/check/describe.hpp"
#include "harness/check/patience.hpp"
#include "harness/scenario/running/fault_schedule.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::scenario {

using runtime::CallFate;
using runtime::sim::SimProcess;

namespace {

constexpr Duration clock_ahead_by = std::chrono::minutes(10);

Duration answer_awaited_max(Callee callee) { return std::chrono::seconds(callee == Callee::backup_store ? 60 : 30); }

runtime::HttpResponse rejection_by(Callee callee) {
  if (callee == Callee::etcd) return {.status = 503, .body = R"({"code":14,"message":"etcdserver: no leader"})"};
  if (callee == Callee::api) {
    return {.status = 500,
            .body = R"({"kind":"Status","status":"Failure","reason":"InternalError","message":"Internal error occurred","code":500})"};
  }
  return {.status = 503, .body = "service unavailable"};
}

calls::Effect effect_at_call(MishapKind how) {
  if (how == MishapKind::failing) return calls::Effect::failing;
  if (how == MishapKind::timed_out) return calls::Effect::timed_out;
  return how == MishapKind::answer_lost ? calls::Effect::answer_lost : calls::Effect::hold_after;
}

CallFate spoiled(calls::Effect effect, Callee callee) {
  if (effect == calls::Effect::failing) return {.course = CallFate::Course::rejected, .rejection = rejection_by(callee)};
  return {.course = effect == calls::Effect::timed_out ? CallFate::Course::unanswered : CallFate::Course::answer_lost};
}

history::Effects effects_of_mishap(MishapKind how, Callee callee) {
  using enum history::Effect;
  if (how == MishapKind::killed) return {process_ended};
  if (how == MishapKind::frozen) return {process_frozen};
  if (how == MishapKind::clock_jump) return {clock_wrong};
  if (callee == Callee::etcd) return {calls_failing, steps_unsure};
  if (callee == Callee::backup_store) return {calls_failing, backups_troubled};
  return {calls_failing};
}

/// @return  a function that undoes the mishap
std::function<void()> afflict(SimProcess& process, MishapKind how) {
  if (how == MishapKind::clock_jump) {
    process.machine().set_clock_offset_of(process.program_name(), clock_ahead_by);
    return [&world = process.machine().world(), name = process.host_name(), program = process.program_name()] {
      if (runtime::sim::Machine* const machine = world.machine(name)) machine->set_clock_offset_of(program, Duration::zero());
    };
  }
  process.signal(runtime::Signal::stop);  // a kill takes effect only after the current task
  if (how == MishapKind::killed) process.signal(runtime::Signal::kill);
  return [frozen = process.weak_from_this()] {
    if (const auto still_there = frozen.lock()) still_there->signal(runtime::Signal::resume);
  };
}

}  // namespace

MishapSchedule::MishapSchedule(RunContext& run, CallListener* listener)
    : run_(run), listener_(listener), world_(run.driver.simulated_world()), interceptor_(run.runtime) {
  for (const Mishap& mishap : run_.plan.scenario.mishaps) plan(mishap);
  for (const fault::ProcessType& process : fault::process_types()) {
    if (process.self_hosted_only && !run_.plan.cluster.self_hosted) continue;
    // The program of a controller that does not run may still be used as a tool by another.
    if (!process.controller.empty() && !run_.plan.scenario.controllers.runs(process.controller)) continue;
    if (is_bundled_controller(process.word)) processes_[fault::program_of(process.word)] = process.word;
  }
  if (world_ != nullptr && (listener_ != nullptr || !planned_.empty())) world_->call_interceptor = this;
}

MishapSchedule::~MishapSchedule() {
  *is_open_ = false;
  if (world_ != nullptr) world_->call_interceptor = nullptr;
}

void MishapSchedule::end() {
  if (!std::exchange(*is_open_, false) || world_ == nullptr) return;
  for (const Planned& planned : planned_) {
    if (planned.has_happened) continue;
    const std::string reason = planned.mishap.process + " made " +
                               check::counted(static_cast<std::size_t>(planned.rule->choice.drawn()), "call") + " like " +
                               planned.mishap.call + (planned.mishap.at ? " after " + to_text(*planned.mishap.at) : "") + ", and " +
                               std::to_string(planned.mishap.skip) + " were to be skipped";
    run_.recorder.event(run_.now(), history::event_kind::fault_not_made, planned.id, {{"reason", reason}});
    run_.observer.note(planned.id + " did not happen: " + reason);
  }
}

MishapSchedule::Planned& MishapSchedule::plan(Mishap mishap) {
  const auto rule = std::make_shared<calls::Rule>();
  rule->effect = effect_at_call(mishap.how);
  rule->concerns = [this, process = mishap.process, at = mishap.at](const calls::Call& call) {
    return call.program == process && (!at || (run_.faults_began && run_.runtime.now() >= *run_.faults_began + run_.plan.resolved(*at)));
  };
  rule->patterns = {calls::Pattern::of_line(mishap.call)};
  rule->choice = calls::Choice({.skip = mishap.skip, .times = 1});
  rule->counted = calls::Counted::all;
  interceptor_.add(rule);
  return planned_.emplace_back(Planned{.mishap = std::move(mishap), .id = "mishap-" + std::to_string(planned_.size() + 1), .rule = rule});
}

CallFate MishapSchedule::fate_of(runtime::Runtime& caller, const runtime::HttpRequest& request, const runtime::PromiseBase& awaited_by) {
  auto& process = static_cast<SimProcess&>(caller);
  const auto controller = processes_.find(process.program_name());
  if (!*is_open_ || controller == processes_.end()) return {};
  if (process.paused()) return {.course = CallFate::Course::unanswered};  // the process was killed at a file call within this same step
  return decide(process, describe_call(controller->second, request), listener_ == nullptr ? "" : site_of(awaited_by));
}

CallFate MishapSchedule::fate_of(runtime::Runtime& caller, runtime::FileCall call, const std::string& path) {
  auto& process = static_cast<SimProcess&>(caller);
  if (!*is_open_) return {};
  return decide(process, describe_call(processes_.at(process.program_name()), call, path), listener_ == nullptr ? "" : site_of_file(path));
}

CallFate MishapSchedule::decide(SimProcess& process, const ControllerCall& call, std::string site) {
  const auto rule = planned_.empty() ? nullptr : interceptor_.choose({.program = call.process, .line = call.text});
  Planned* due = rule == nullptr ? nullptr : &*std::ranges::find(planned_, rule, &Planned::rule);
  CallListener::Request asked = listener_ == nullptr ? CallListener::Request() : listener_->before(call, std::move(site), due != nullptr);
  if (due == nullptr && asked.mishap) {
    due = &plan(std::move(*asked.mishap));
    (void)due->rule->choice.settle(due->mishap.skip + 1);
  }
  return due == nullptr ? CallFate{.ended = std::move(asked.ended)} : strike(*due, process, call);
}

CallFate MishapSchedule::strike(Planned& planned, SimProcess& process, const ControllerCall& call) {
  if (planned.rule->effect != calls::Effect::hold_after) {
    if (!planned.has_happened) begin(planned, process, call);
    return spoiled(planned.rule->effect, call.callee);
  }
  const auto when_answered = [this, is_open = is_open_, &planned, &process, call](bool) {
    if (*is_open) begin(planned, process, call);
  };
  return {.course = CallFate::Course::interrupted, .ended = when_answered};
}

void MishapSchedule::begin(Planned& planned, SimProcess& process, const ControllerCall& call) {
  const MishapKind how = planned.mishap.how;
  const Duration lasts = run_.plan.resolved(planned.mishap.duration.value_or(TimeSpan()));
  const Instant until = process.now() + lasts;
  planned.has_happened = true;
  if (spoils_calls(how)) planned.rule->repeats_until = until;
  history::FaultInterval fault;
  fault.id = planned.id;
  fault.kind = std::string(history::FaultInterval::mishap_prefix) + std::string(to_word(how));
  fault.process = call.process;
  fault.layer = fault::find_process(call.process)->layer;
  fault.effects = effects_of_mishap(how, call.callee);
  fault.targets = {process.host_name()};
  run_.recorder.fault_injected(run_.now(), fault);
  run_.recorder.fault_witness(run_.now(), fault.id,
                              {.name = "simulator", .independent = false, .confirmed = true, .evidence = call.text, .time = run_.now()});
  run_.observer.note(fault.id + ": " + std::string(to_word(how)) + " at " + call.text + " of " + call.process + " on " +
                     process.host_name());
  const Instant over = until + (how == MishapKind::timed_out ? answer_awaited_max(call.callee) : Duration(std::chrono::milliseconds(10)));
  Duration rest = spoils_calls(how) ? time_until_late(lasts, run_.plan.timers) : Duration::zero();
  // On a worker, a disk call is a step in a member's start. The start may have failed before, and nothing else waits for the restart.
  if (call.callee == Callee::disk && run_.view && run_.view->is_worker(process.host_name())) rest += run_.plan.timers.kubelet_backoff_max;
  run_.mishaps_felt_until = std::max(run_.mishaps_felt_until, over + rest + time_to_catch_up(run_.plan.timers));
  std::function<void()> undo = spoils_calls(how) ? nullptr : afflict(process, how);
  if (how != MishapKind::killed) run_.tasks.spawn("heal " + fault.id, take_back(fault.id, over, std::move(undo)));
}

Task<void> MishapSchedule::take_back(std::string id, Instant due, std::function<void()> undo) {
  co_await run_.runtime.sleep_until(due);
  if (undo) undo();
  run_.recorder.fault_healed(run_.now(), id);
}

}  // namespace skidpad::scenario
