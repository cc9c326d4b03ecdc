// The user's own command as a fault, on this machine or in the pods. Its undo also runs if skidpad is killed.
#include <boost/algorithm/string/replace.hpp>

#include "harness/driver/container_access.hpp"
#include "harness/fault/fault_types.hpp"
#include "harness/fault/pod_trouble_fault.hpp"
#include "harness/language/shell_command.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/guard_process.hpp"

namespace skidpad::fault {
namespace {

using runtime::Error;
using runtime::ErrorCode;
using namespace std::chrono_literals;

// The script keeps a copy of the kubeconfig, whose file is removed when skidpad ends. A line of input tells it that the undo has already
// run.
constexpr const char* undo_guard_script = R"SH(
trap '' HUP INT TERM
config=$(cat "$KUBECONFIG")
read -r _ && exit
KUBECONFIG=$(mktemp) && printf '%s\n' "$config" >"$KUBECONFIG" && cd "$1" && timeout -s KILL "$2" /bin/sh -c "$0" </dev/null
rm -f "$KUBECONFIG")SH";

/// One of the pods or nodes for which the commands run.
struct CommandTarget {
  std::string node;
  client::ObjectPointer pod{};
  bool has_run = false;
  std::unique_ptr<runtime::GuardProcess> guard{};  ///< on this machine
  std::unique_ptr<driver::ContainerShell> shell{};  ///< in the pod; it runs the undo when its input ends

  std::string title() const { return pod ? "pod " + client::key_of(*pod) : "node " + node; }
};

std::string with_names(std::string command, const CommandTarget& target) {
  boost::replace_all(command, "{node}", target.node);
  if (target.pod) boost::replace_all(command, "{pod}", client::name_of(*target.pod));
  if (target.pod) boost::replace_all(command, "{namespace}", client::namespace_of(*target.pod));
  return command;
}

Error failure_of(const driver::CommandEnd& ended) {
  constexpr std::size_t words_kept = 200;
  const std::string said = runtime::printable(driver::CommandEnd{.complaint = ended.complaint}.last_words().substr(0, words_kept));
  return {ErrorCode::io, "exited with " + std::to_string(ended.code) + (said.empty() ? "" : ": " + said)};
}

class CommandFault final : public Fault {
 public:
  explicit CommandFault(const Order& order)
      : scene_(order.scene),
        host_command_(order.host_command),
        run_(order.settings.text("run")),
        undo_(order.settings.text("undo")),
        witness_(order.settings.text("witness")),
        directory_(order.settings.text("directory")),
        containers_(order.containers),
        is_in_pod_(order.settings.flag("in_pod")),
        timeout_(order.settings.has("timeout") ? order.resolved(order.settings.span("timeout").value()) : 1min) {
    for (const client::ObjectPointer& pod : order.pods) targets_.push_back({runtime::text_at(*pod, {"spec", "nodeName"}), pod});
    for (const TargetMachine& node : order.pods.empty() ? order.targets : std::vector<TargetMachine>()) targets_.push_back({node.name});
  }

  Task<void> prepare() override {
    for (const CommandTarget& target : targets_) {
      const auto held = co_await does_witness_hold(target);
      if (!held) objection_ = "`witness` for " + target.title() + " gave no answer (" + held.error().message + ") before the fault";
      else if (held.value()) objection_ = "`witness` exited with 0 for " + target.title() + " before the fault too";
    }
  }

  Task<Result<void>> inject() override {
    for (CommandTarget& target : targets_) {
      if (!undo_.empty()) {
        CO_TRY(co_await guard(target));
      }
      target.has_run = true;
      const auto ran = co_await execute(run_, target);
      if (!ran) co_return wrap(ran.error(), "`run` for " + target.title());
    }
    co_return runtime::success();
  }

  bool can_heal() const override { return !undo_.empty(); }
  Task<Result<void>> heal() override {
    Result<void> healed = runtime::success();
    for (CommandTarget& target : targets_) {
      if (undo_.empty() || !target.has_run) continue;
      const auto undone = co_await undo(target);
      if (!undone && healed) healed = Error(ErrorCode::io, "`undo` for " + target.title() + ": " + undone.error().message);
      target.has_run = false;
      if (target.guard) std::exchange(target.guard, nullptr)->finish("");
      if (target.shell) (void)co_await runtime::with_timeout(scene_.driver.runtime(), 5s, target.shell->run_at_exit(""));
      target.shell.reset();
    }
    co_return healed;
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation{.witness = "command", .independent = true};
    confirmation.evidence = objection_ + ", so it shows nothing";
    if (!objection_.empty()) co_return confirmation;
    runtime::Runtime& runtime = scene_.driver.runtime();
    const runtime::Instant due = runtime.now() + timeout_;
    for (const CommandTarget& target : targets_) {
      Result<void> held = co_await execute(witness_, target);
      while (!held && runtime.now() < due) {
        co_await runtime.sleep_for(250ms);
        held = co_await execute(witness_, target);
      }
      if (held) continue;
      confirmation.evidence = "`witness` for " + target.title() + ": " + held.error().message;
      co_return confirmation;
    }
    confirmation.confirmed = true;
    confirmation.evidence = "`witness` failed before the fault, and exits with 0 now";
    co_return confirmation;
  }

 private:
  /// Opens a shell in the current container, even if the pod was replaced by one of the same name.
  Task<Result<std::unique_ptr<driver::ContainerShell>>> open_shell(const CommandTarget& target) {
    const auto asking = [&] {
      return scene_.admin.get(client::types::pods, client::namespace_of(*target.pod), client::name_of(*target.pod));
    };
    const auto now = co_await runtime::with_timeout(scene_.driver.runtime(), 2s, asking());
    const client::ObjectPointer pod = now ? std::make_shared<const Json>(now.value()) : target.pod;
    const std::string container = containers_.empty() ? driver::default_container(*pod) : containers_.front();
    co_return co_await driver::open_container_shell(scene_.driver, scene_.admin, pod, container);
  }

  Task<Result<void>> undo(const CommandTarget& target) {
    runtime::Runtime& runtime = scene_.driver.runtime();
    CO_TRY(co_await execute(undo_, target));
    Result<bool> held = true;
    for (const runtime::Instant due = runtime.now() + timeout_; runtime.now() < due; co_await runtime.sleep_for(250ms)) {
      held = co_await does_witness_hold(target);
      if ((held && !held.value()) || !objection_.empty()) co_return runtime::success();
    }
    co_return Error(ErrorCode::io, held ? "`witness` still exits with 0" : "`witness`: " + held.error().message);
  }

  Task<Result<void>> guard(CommandTarget& target) {
    const std::string undo = with_names(undo_, target);
    if (is_in_pod_) {
      CO_TRY(target.shell, co_await open_shell(target));
      co_return co_await target.shell->run_at_exit(undo);
    }
    CO_TRY(const runtime::HostCommandSpec spec, co_await host_command_());
    const std::string seconds = std::to_string(std::chrono::ceil<std::chrono::seconds>(timeout_).count());
    target.guard = std::make_unique<runtime::GuardProcess>(std::vector<std::string>{
        "/usr/bin/env", "KUBECONFIG=" + spec.environment.at("KUBECONFIG"), "/bin/sh", "-c", undo_guard_script, undo, directory_, seconds});
    co_return runtime::success();
  }

  Task<Result<driver::CommandEnd>> run_in_pod(std::string command, const CommandTarget& target) {
    CO_TRY(const auto shell, co_await open_shell(target));
    co_return co_await shell->run(std::move(command), 1 << 20);
  }

  Task<Result<driver::CommandEnd>> run_here(std::string command) {
    CO_TRY(runtime::HostCommandSpec spec, co_await host_command_());
    spec.words = {"/bin/sh", "-c", std::move(command)};
    spec.working_directory = directory_;
    spec.time_max = 2 * timeout_;
    CO_TRY(const runtime::HostCommandEnd ended, co_await runtime::await_host_command(scene_.driver.runtime(), spec));
    co_return driver::CommandEnd{ended.code, ended.output, ended.error_output};
  }

  Task<Result<driver::CommandEnd>> run_to_end(std::string command, const CommandTarget& target) {
    auto running = is_in_pod_ ? run_in_pod(with_names(command, target), target) : run_here(with_names(command, target));
    co_return co_await runtime::with_timeout(scene_.driver.runtime(), timeout_, std::move(running), "no exit");
  }

  Task<Result<void>> execute(std::string command, const CommandTarget& target) {
    CO_TRY(const driver::CommandEnd ended, co_await run_to_end(std::move(command), target));
    if (ended.code == 0) co_return runtime::success();
    co_return failure_of(ended);
  }

  /// Returns an error if the witness command hangs, cannot be started or is killed, because that does not show that the fault is absent.
  Task<Result<bool>> does_witness_hold(const CommandTarget& target) {
    CO_TRY(const driver::CommandEnd ended, co_await run_to_end(witness_, target));
    if (ended.has_not_run_through()) co_return failure_of(ended);
    co_return ended.code == 0;
  }

  Scene scene_;
  HostCommandSite host_command_;
  std::string run_, undo_, witness_, directory_;
  std::string objection_;  ///< why the witness can show nothing
  std::vector<std::string> containers_;
  bool is_in_pod_;
  Duration timeout_;
  std::vector<CommandTarget> targets_;
};

std::unique_ptr<Fault> make_command_fault(Order order) { return std::make_unique<CommandFault>(order); }

std::optional<Objection> check_command(const Circumstances& it) {
  if (it.settings.flag("in_pod") && !it.target.selection.pods) {
    return Objection{"in_pod", "there is no pod to run in; expected a target such as {pods: \"app=db\"}"};
  }
  if (it.target.selection.containers.size() > 1) return Objection{"target.containers", "names several; expected one"};
  if (!it.is_on_pods && !it.has_duration) return Objection{"duration", "is missing; expected the time for which the nodes may be away"};
  return std::nullopt;
}

}  // namespace

FaultType types::command() {
  const language::TextRule line = language::shell_command_rule();
  language::TextRule folder = line;
  folder.expected = "the path of a folder";
  return {.word = "command",
          .about = "a command of your own disturbs the target, such as a switchover or a call to a cloud",
          .details =
              "The commands run in `/bin/sh`, once for each pod or node of the target, whose names replace `{pod}`, `{namespace}` and "
              "`{node}`. "
              "On your machine they run in `directory`, with your environment and the cluster's `KUBECONFIG`.",
          .witness = "your own command",
          .lasts = Lasts::as_long_as_asked,
          .lasts_about = "time until `undo`, and for which the target may be away; required for nodes",
          .keys = {Key{"run", Need::required, "injects the fault, and must exit with 0", line},
                   Key{"witness", Need::required,
                       "must fail before `run`, exit with 0 after it, and fail again after `undo`; it is repeated until then", line},
                   Key{"undo", Need::optional, "reverts it after `duration` or at the end of the run, and also if skidpad is killed", line},
                   Key{"in_pod", Need::optional, "true: the commands run in the target's pods instead of on your machine",
                       language::FlagRule{}},
                   Key{"directory", Need::optional, "where the commands run on your machine; the scenario's folder when absent", folder},
                   Key{"timeout", Need::optional, "for each command, and for the repetitions of `witness`; 1m when absent",
                       language::SpanRule{}},
                   pod_scope()},
          .needs = driver::Capability::own_programs,
          .effects = {history::Effect::node_silent, history::Effect::member_hit},
          .object = check_command,
          .make = make_command_fault,
          .on_pods = {.make = make_command_fault, .effects = {history::Effect::process_ended}}};
}

}  // namespace skidpad::fault
