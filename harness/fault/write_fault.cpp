/// @file write_fault.cpp
/// Kills or freezes a program between two of its writes to the API: at one write, or at every write.
/// Promise: only that program on the targets is hit.
/// Witness: the machine's process table; if the program is hit repeatedly, a write that the harness makes as that program.
/// Limits: only skidpad's proxy and its own kube-apiserver can hold a write back.
#include "harness/fault/chosen_calls.hpp"
#include "harness/fault/process_fault.hpp"
#include "harness/fault/proxied_controller.hpp"
#include "harness/fault/troubled_servers.hpp"

namespace skidpad::fault {
namespace {

using runtime::Instant;
using runtime::Runtime;
using namespace std::chrono_literals;

constexpr std::string_view not_done = "lost", done = "done";

struct WriteFaultOptions {
  int signal = kill_signal;  ///< stop_signal pauses the program until healed
  std::uint32_t write = 1;   ///< which write to hit, counted from now
  bool write_is_done = true;
  runtime::Duration patience = std::chrono::minutes(1);  ///< how long to wait for that write
  bool strikes_anyway = false;  ///< if the write never comes; false: no signal, and the witness reports that
};

/// Signals the program at one write. An API server holds the write back until the signal has arrived.
class WriteFault final : public Fault {
 public:
  WriteFault(const Order& order, WriteFaultOptions options)
      : scene_(order.scene),
        runtime_(scene_.driver.runtime()),
        program_(order.program),
        signal_number_(options.signal),
        patience_(options.patience),
        strikes_anyway_(options.strikes_anyway),
        servers_(order, {{"trouble", options.write_is_done ? "hold_after" : "hold_before"}, {"write", options.write}}),
        signal_(make_process_fault(scene_,
                                   {.program = program_,
                                    .signal = options.signal,
                                    .pods = scene_.proxied != nullptr ? order.pods : std::vector<client::ObjectPointer>()},
                                   order.targets)) {}

  Task<Result<void>> inject() override {
    const Instant due = runtime_.now() + patience_;
    while (!is_hit_ && runtime_.now() < due) {
      auto held = co_await servers_.tell();
      is_hit_ = held && !held.value().empty();
      if (is_hit_ && scene_.proxied != nullptr) aim_at(scene_.proxied->find_pod(*held.value().begin()));
      if (!is_hit_) co_await runtime_.sleep_for(100ms);
    }
    is_hit_ = is_hit_ || strikes_anyway_;
    Result<void> sent = runtime::success();
    if (is_hit_) sent = co_await signal_->inject();
    co_await servers_.call_off();
    co_return sent;
  }
  bool can_heal() const override { return signal_->can_heal(); }
  Task<Result<void>> heal() override { return signal_->heal(); }
  std::string waits_for() const override { return is_hit_ ? "" : program_ + " wrote nothing"; }
  Task<Result<void>> take_back_part() override {
    co_await servers_.call_off();
    co_return co_await signal_->take_back_part();
  }
  std::string without_effect() const override { return signal_->without_effect(); }

  Task<Confirmation> witness() override {
    if (is_hit_) co_return co_await signal_->witness();
    Confirmation confirmation;
    confirmation.witness = scene_.proxied != nullptr ? "proxy" : "API servers";
    confirmation.evidence = program_ + " wrote nothing";
    confirmation.independent = true;
    co_return confirmation;
  }

 private:
  void aim_at(const client::ObjectPointer& writer) {
    if (writer) signal_ = make_process_fault(scene_, {.program = program_, .signal = signal_number_, .pods = {writer}}, {});
  }

  Scene scene_;
  Runtime& runtime_;
  std::string program_;
  int signal_number_;
  runtime::Duration patience_;
  bool strikes_anyway_;
  TroubledServers servers_;
  std::unique_ptr<Fault> signal_;
  bool is_hit_ = false;
};

/// Hits the program at every write. If it is killed, the leader must continue from each step with only the stored state. If it is frozen,
/// it resumes with what it knew before another instance became the leader.
class EachWriteFault final : public ServersFault {
 public:
  /// @param frozen_for  none: the program is killed
  EachWriteFault(Order order, std::optional<Duration> frozen_for)
      : ServersFault(TroubledServers(order, for_servers(order.settings))),
        scene_(order.scene),
        processes_(order.scene),
        program_(order.program),
        frozen_for_(frozen_for),
        containers_(order.containers) {
    if (scene_.proxied != nullptr) return;
    for (const TargetMachine& target : order.targets) writers_.push_back({target.name, target.address, nullptr});
  }

  Task<void> uphold() override {
    if (servers().was_told_within(400ms)) co_return;
    const Instant now = scene_.driver.runtime().now();
    co_await thaw(now);
    const auto held = co_await servers().tell();
    if (!held) co_return;
    if (scene_.proxied != nullptr) add_pods(held.value());
    for (const Writer& target : writers_) {
      // A process that has just been resumed has not abandoned its held write yet.
      const bool was_just_hit = thawed_at_.contains(target.name) && now < thawed_at_.at(target.name) + 1s;
      if (!held.value().contains(target.address) || was_just_hit) continue;
      const int signal = frozen_for_ ? stop_signal : kill_signal;
      if (frozen_for_) {
        frozen_.insert(target.name);
        thawed_at_[target.name] = now + *frozen_for_;
      }
      co_await send(target, signal);
    }
  }

  Task<Result<void>> heal() override {
    auto healed = co_await ServersFault::heal();
    co_await thaw(Instant::max());
    co_return healed;
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation{.witness = "a write as " + program_, .independent = true, .evidence = "is answered as ever"};
    for (const auto& caller : servers().callers()) {
      const Instant asked = caller->runtime().now();
      const std::string failure = co_await see_refused_change(*caller);
      confirmation.confirmed = !failure.empty() && caller->runtime().now() - asked >= 1s;
      if (!confirmation.confirmed) continue;
      confirmation.evidence = "is held back: " + failure;
      break;
    }
    co_return confirmation;
  }

 private:
  static Json for_servers(const language::Settings& settings) {
    return with_chosen_calls({{"trouble", settings.text("write_is") == not_done ? "hold_before" : "hold_after"}, {"each_once", true}},
                             settings);
  }

  /// The program on one node or, behind a proxy, one pod.
  struct Writer {
    std::string name, address;
    client::ObjectPointer pod;
  };

  void add_pods(const std::set<std::string>& names) {
    for (const std::string& name : names) {
      if (auto pod = scene_.proxied->find_pod(name); pod && std::ranges::count(writers_, name, &Writer::name) == 0) {
        writers_.push_back({name, name, std::move(pod)});
      }
    }
  }

  Task<void> send(const Writer& to, int signal) {
    return to.pod ? signal_now(scene_, processes_, to.pod, containers_, signal) : signal_now(scene_, processes_, to.name, program_, signal);
  }

  Task<void> thaw(Instant now) {
    for (const Writer& target : writers_) {
      if (!frozen_.contains(target.name) || now < thawed_at_.at(target.name)) continue;
      // Most controllers would wait for the held write forever.
      if (target.pod && now != Instant::max()) co_await servers().release(target.address);
      co_await send(target, continue_signal);
      frozen_.erase(target.name);
    }
  }

  Scene scene_;
  SharedStates processes_;
  std::string program_;
  std::optional<Duration> frozen_for_;
  std::vector<std::string> containers_;
  std::vector<Writer> writers_;
  std::set<std::string> frozen_;  ///< names of the frozen writers
  std::map<std::string, Instant> thawed_at_;  ///< by name: when the writer was or will be resumed
};

constexpr std::string_view strike = "strike", leave = "leave";
constexpr std::string_view about_waiting =
    "Later faults also wait for the write. For a controller of `controllers.own`, a fault without `at`, `after` or `when` counts writes "
    "from just before the previous fault. "
    "If it is the first fault or has such a key, a step that follows it at once is made first, and the writes that it causes count.";
constexpr int patience_in_graces = 4;  ///< a silent node is noticed after one grace period

Key write_is_key() {
  return {"write_is", Need::optional, "`done`: the write takes effect, but the process does not get the response; `lost`: it never arrives",
          language::ChoiceRule{{done, not_done}}, std::string(done)};
}

std::vector<Key> keys_of_a_write() {
  return {Key{"write", Need::optional, "which of its next writes to wait for, not counting Leases and Events", language::CountRule{1, 1000},
              std::uint32_t{1}},
          write_is_key(),
          Key{"if_unwritten", Need::optional,
              "what happens if the write does not come within four times `node_monitor_grace_period`; a controller of `controllers.own` "
              "has until the deadline, or with `strike` 1m and its `unhealthy_after` more. `leave`: nothing, and the run is unknown; "
              "`strike`: the fault is injected anyway",
              language::ChoiceRule{{leave, strike}}, std::string(leave)}};
}

WriteFaultOptions write_options(const Order& order, int signal) {
  runtime::Duration patience = patience_in_graces * order.spec.timers.node_monitor_grace_period;
  const Duration own_delay = order.scene.proxied != nullptr ? order.scene.proxied->own_delay() : Duration::zero();
  // Without `strike`, only the run's deadline ends the wait.
  if (own_delay > Duration::zero()) patience += order.settings.text("if_unwritten") == strike ? own_delay : Duration(1000h);
  return {signal, order.settings.count("write").value_or(1), order.settings.text("write_is") != not_done, patience,
          order.settings.text("if_unwritten") == strike};
}

}  // namespace

namespace types {

FaultType kill_at_write() {
  return {
      .word = "kill_at_write",
      .about =
          "waits for a write of a process to the API, and kills the process before its next one; needs a controller of yours, or skidpad's "
          "own kube-apiserver",
      .details = about_waiting,
      .witness = "the API servers' own report",
      .takes_process = true,
      .keys = keys_of_a_write(),
      .needs = driver::Capability::signal_processes,
      .needs_our = "kube-apiserver",
      .needs_our_because = only_ours_troubles_calls,
      .effects = {history::Effect::process_ended},
      .object = needs_a_caller,
      .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<WriteFault>(order, write_options(order, kill_signal)); }};
}

FaultType stop_at_write() {
  return {
      .word = "stop_at_write",
      .about =
          "waits for a write of a process to the API, freezes the process before its next one, and later continues it; needs a controller "
          "of yours, or skidpad's own kube-apiserver",
      .details = about_waiting,
      .witness = "the API servers' own report",
      .takes_process = true,
      .lasts = Lasts::always_for_a_time,
      .keys = keys_of_a_write(),
      .needs = driver::Capability::signal_processes,
      .needs_our = "kube-apiserver",
      .needs_our_because = only_ours_troubles_calls,
      .effects = {history::Effect::process_frozen},
      .object = needs_a_caller,
      .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<WriteFault>(order, write_options(order, stop_signal)); }};
}

FaultType kill_at_each_write() {
  return {.word = "kill_at_each_write",
          .about =
              "kills a process at each of its different writes to the API, and lets the write through when it is repeated; needs a "
              "controller of yours, or skidpad's own kube-apiserver",
          .details =
              "Each step is then taken by a new process that knows only what was persisted. If the process keeps exiting, its kubelet "
              "backs off for up to five minutes; set `topology.restart_wait_max` to prevent that.",
          .witness = "a test call as that process",
          .takes_process = true,
          .during_creation = true,
          .lasts = Lasts::always_for_a_time,
          .keys = with_keys_to_choose_calls({write_is_key()}),
          .needs = driver::Capability::signal_processes,
          .needs_our = "kube-apiserver",
          .needs_our_because = only_ours_troubles_calls,
          .effects = {history::Effect::process_ended},
          .object = needs_a_caller,
          .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<EachWriteFault>(std::move(order), std::nullopt); }};
}

FaultType stop_at_each_write() {
  return {.word = "stop_at_each_write",
          .about =
              "freezes a process at each of its different writes to the API until it has lost its Lease, and lets the write through when "
              "it is repeated; needs a controller of yours, or skidpad's own kube-apiserver",
          .details = "This tests that a process does not trust its cached state when it becomes the leader again.",
          .witness = "a test call as that process",
          .takes_process = true,
          .during_creation = true,
          .lasts = Lasts::always_for_a_time,
          .keys = with_keys_to_choose_calls({write_is_key()}),
          .needs = driver::Capability::signal_processes,
          .needs_our = "kube-apiserver",
          .needs_our_because = only_ours_troubles_calls,
          .effects = {history::Effect::process_frozen},
          .object = needs_a_caller,
          .make = [](Order order) -> std::unique_ptr<Fault> {
    Duration frozen_for = order.spec.timers.leader_lease_duration + 3 * order.spec.timers.leader_retry_period;
    if (order.scene.proxied != nullptr) frozen_for = std::max(frozen_for, order.scene.proxied->lease_duration() * 5 / 3);
    return std::make_unique<EachWriteFault>(std::move(order), frozen_for);
  }};
}

}  // namespace types

}  // namespace skidpad::fault
