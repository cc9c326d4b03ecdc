#include "harness/fault/process_fault.hpp"

#include "harness/fault/container_processes.hpp"
#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {
namespace {

using client::machines::MachineProcess;
using runtime::Error;
using runtime::ErrorCode;
using namespace std::chrono_literals;

constexpr int looks_max = 50;
constexpr int starting_looks_max = 300;

Task<Result<void>> send_signal(const Scene& scene, SharedStates& frozen, const std::string& machine, const MachineProcess& process, int signal) {
  auto sending = scene.driver.machines().signal_process(machine, process, signal);
  const std::string state = process.name() + " (pid " + std::to_string(process.pid) + ", started at " + std::to_string(process.start_time) + ") on " + machine + " is frozen";
  if (signal == stop_signal) return frozen.begin(state, std::move(sending));
  return signal == continue_signal ? frozen.end(state, std::move(sending)) : std::move(sending);
}

class ProcessFault final : public Fault {
 public:
  ProcessFault(Scene scene, ProcessFaultOptions options, std::vector<TargetMachine> targets)
      : scene_(scene), frozen_(scene), options_(std::move(options)), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    for (const client::ObjectPointer& pod : options_.pods) CO_TRY(co_await find_in(pod));
    // It may be just starting.
    for (int look = 0; look < starting_looks_max && hit_.empty(); ++look) {
      if (look > 0) co_await scene_.driver.runtime().sleep_for(200ms);
      for (const TargetMachine& target : targets_) {
        auto found = co_await running_on(target.name);
        if (!found) co_return found.error();
        for (MachineProcess& process : found.value()) hit_.emplace_back(target.name, std::move(process));
      }
    }
    if (hit_.empty()) co_return Error(ErrorCode::not_found, "no process " + options_.program + " on the targets");
    for (const auto& [machine, process] : hit_) {
      auto sent = co_await send_signal(scene_, frozen_, machine, process, options_.signal);
      if (!sent && sent.error().code != ErrorCode::not_found) co_return sent.error();
    }
    co_return runtime::success();
  }

  bool can_heal() const override { return options_.signal == stop_signal; }
  Task<Result<void>> heal() override {
    Result<void> healed = runtime::success();
    if (!can_heal()) co_return healed;
    for (const auto& [machine, process] : hit_) {
      auto sent = co_await send_signal(scene_, frozen_, machine, process, continue_signal);
      if (!sent && sent.error().code != ErrorCode::not_found && healed) healed = sent.error();
    }
    co_return healed;
  }

  std::string without_effect() const override { return frozen_.without_effect(); }
  bool wears_off() const override { return options_.keep_down; }
  Task<void> uphold() override {
    for (const client::ObjectPointer& pod : options_.pods) co_await signal_now(scene_, frozen_, pod, options_.containers, options_.signal);
    if (!options_.pods.empty()) co_return;
    for (const TargetMachine& target : targets_) co_await signal_now(scene_, frozen_, target.name, options_.program, options_.signal);
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = "process table";
    confirmation.independent = true;  // a signal was sent; what became of the process is read off the machine's process table
    for (int look = 0; look < looks_max && !confirmation.confirmed; ++look) {
      if (look > 0) co_await scene_.driver.runtime().sleep_for(20ms);
      confirmation.evidence.clear();
      confirmation.confirmed = true;
      for (const auto& [machine, process] : hit_) {
        auto state = co_await state_of(machine, process);
        const std::string expected = options_.signal == stop_signal ? "stopped" : "gone";
        confirmation.confirmed = confirmation.confirmed && state == expected;
        confirmation.evidence += (confirmation.evidence.empty() ? "" : "; ") + machine + ": " + process.name() + " (pid " + std::to_string(process.pid) + ") is " + state;
      }
    }
    co_return confirmation;
  }

 private:
  Task<Result<void>> find_in(client::ObjectPointer pod) {
    for (int look = 0; look < starting_looks_max; ++look) {
      CO_TRY(const auto found, co_await container_processes(scene_, pod, options_.containers));
      for (const MachineProcess& process : found) hit_.emplace_back(runtime::text_at(*pod, {"spec", "nodeName"}), process);
      if (!found.empty()) co_return runtime::success();
      co_await scene_.driver.runtime().sleep_for(200ms);
    }
    co_return Error(ErrorCode::not_found, "no process of pod " + client::key_of(*pod) + " runs on its node");
  }

  Task<Result<std::vector<MachineProcess>>> running_on(std::string machine) {
    auto found = co_await scene_.driver.machines().processes(std::move(machine));
    if (!found) co_return found.error();
    std::erase_if(found.value(), [this](const MachineProcess& process) { return process.name() != options_.program; });
    co_return found;
  }

  Task<std::string> state_of(std::string machine, MachineProcess process) {
    auto listed = co_await scene_.driver.machines().processes(std::move(machine));
    if (!listed) co_return "not to be seen: " + listed.error().message;
    for (const MachineProcess& now : listed.value()) {
      if (now.pid == process.pid && now.start_time == process.start_time && now.state != "zombie") co_return now.state;
    }
    co_return std::string("gone");
  }

  Scene scene_;
  SharedStates frozen_;
  ProcessFaultOptions options_;
  std::vector<TargetMachine> targets_;
  std::vector<std::pair<std::string, MachineProcess>> hit_;
};

}  // namespace

Task<void> signal_now(Scene scene, SharedStates& frozen, std::string machine, std::string program, int signal) {
  const auto running = co_await scene.driver.machines().processes(machine);
  if (!running) co_return;
  for (const MachineProcess& process : running.value()) {
    if (process.name() == program) (void)co_await send_signal(scene, frozen, machine, process, signal);
  }
}

Task<void> signal_now(Scene scene, SharedStates& frozen, client::ObjectPointer pod, std::vector<std::string> containers, int signal) {
  const std::string machine = runtime::text_at(*pod, {"spec", "nodeName"});
  const auto running = co_await container_processes(scene, pod, std::move(containers));
  if (!running) co_return;
  for (const MachineProcess& process : running.value()) (void)co_await send_signal(scene, frozen, machine, process, signal);
}

std::unique_ptr<Fault> make_process_fault(Scene scene, ProcessFaultOptions options, std::vector<TargetMachine> targets) {
  return std::make_unique<ProcessFault>(scene, std::move(options), std::move(targets));
}

namespace {

constexpr std::array signals{
    language::Word<int>{9, "SIGKILL", ""},
    language::Word<int>{15, "SIGTERM", ""},
    language::Word<int>{6, "SIGABRT", ""},
};

}  // namespace

namespace types {

FaultType kill_process() {
  return {.word = "kill_process",
          .about = "a signal kills a process; its supervisor may restart it",
          .witness = "the node's process table",
          .takes_process = true,
          .takes_pods = true,
          .lasts = Lasts::as_long_as_asked,
          .lasts_about = "how long it is kept down; up to its supervisor when absent",
          .keys = {Key{"signal", Need::optional, "the signal to send", language::one_of(signals), std::string("SIGKILL")}},
          .needs = driver::Capability::signal_processes,
          .effects = {history::Effect::process_ended},
          .make = [](Order order) {
            ProcessFaultOptions options{std::move(order.program), language::meaning(signals, order.settings.text("signal")), order.is_healed, std::move(order.pods), std::move(order.containers)};
            return make_process_fault(order.scene, std::move(options), std::move(order.targets));
          }};
}

FaultType stop_process() {
  return {.word = "stop_process",
          .about = "a process is frozen (SIGSTOP), then continued",
          .witness = "the node's process table",
          .takes_process = true,
          .takes_pods = true,
          .during_creation = true,
          .lasts = Lasts::always_for_a_time,
          .needs = driver::Capability::signal_processes,
          .effects = {history::Effect::process_frozen},
          .make = [](Order order) { return make_process_fault(order.scene, {std::move(order.program), stop_signal, false, std::move(order.pods), std::move(order.containers)}, std::move(order.targets)); }};
}

}  // namespace types

}  // namespace skidpad::fault
