#include "harness/operators/running/process_log.hpp"

#include <sstream>

#include "harness/runtime/printable.hpp"

namespace skidpad::operators {
namespace {

constexpr std::size_t log_lines_max = 50'000, log_line_bytes_max = 4000, streamed_log_bytes_max = 64 << 20;

std::string target_of_log(const std::string& namespace_name, const history::ControllerOutput& of) {
  return client::types::pods.path(namespace_name, of.pod, "log") + "?timestamps=true&tailLines=" + std::to_string(log_lines_max) +
         "&container=" + runtime::percent_encode(of.container);
}

}  // namespace

void ProcessLog::see(const std::string& controller, const Json& pod) {
  constexpr std::int64_t instances_max = 1000;
  if (is_finished_) return;
  for (const Json& status : runtime::list_at(pod, {"status", "containerStatuses"})) {
    const Json& previous = runtime::find(status, {"lastState", "terminated"});
    const bool waits = !runtime::find(status, {"state", "waiting"}).is_null();
    if (waits && previous.is_null()) continue;
    const std::string container = runtime::text_at(status, {"name"});
    const std::int64_t restarts = std::min(runtime::integer_at(status, {"restartCount"}), instances_max);
    for (std::int64_t number = 0; number <= restarts; ++number) {
      const history::ControllerOutput unread{
          {{}, controller}, client::name_of(pod), container, number, {}, "it was gone before its last lines could be read"};
      Instance& instance = instances_
                               .try_emplace({unread.pod, container, number},
                                            Instance{unread, client::namespace_of(pod), runtime::text_at(pod, {"spec", "nodeName"})})
                               .first->second;
      const std::int64_t former_age = std::exchange(instance.age, restarts - number + (waits ? 1 : 0));
      if (instance.age > 1) continue;
      instance.is_deleting = client::is_deleting(pod);
      if (!std::exchange(instance.is_followed, true)) run_.tasks.spawn("log of " + unread.pod, follow(instance));
      note_exit(instance, instance.age == 1 ? previous : runtime::find(status, {"state", "terminated"}));
      if (instance.age != former_age || (instance.has_ended && instance.is_deleting)) {
        run_.tasks.spawn("log of " + unread.pod, read(instance));
      }
    }
  }
}

void ProcessLog::note_exit(Instance& instance, const Json& terminated) {
  if (terminated.is_null() || std::exchange(instance.has_ended, true)) return;
  const history::ControllerOutput& of = instance.output;
  run_.recorder.event(
      run_.now(), of.subject,
      history::ControllerExited{
          {}, of.pod, of.container, of.instance, runtime::integer_at(terminated, {"exitCode"}), runtime::text_at(terminated, {"reason"})});
}

void ProcessLog::note_fault(const history::FaultInterval& fault) {
  if (!fault.effects.has_any({history::Effect::power_lost, history::Effect::machine_gone})) return;
  const bool is_only_fault = std::ranges::none_of(run_.plan.scenario.faults, [](const scenario::Fault& one) {
    return !one.kind->is_step && !one.effects().has_any({history::Effect::power_lost, history::Effect::machine_gone});
  });
  for (auto& [key, instance] : instances_) {
    // After another kind of fault, a stream may be open and yet cut off.
    if (is_only_fault && instance.is_streaming && std::ranges::count(fault.targets, instance.node) > 0) instance.has_machine_stopped = true;
  }
}

void ProcessLog::take_lines(const std::string& log, history::ControllerOutput& output) const {
  const runtime::WallTime start = run_.runtime.wall_now() - run_.now();
  runtime::WallTime time = start;
  output.lines.clear();
  std::istringstream lines(form_.of_text(log));
  for (std::string line; std::getline(lines, line);) {
    const std::size_t space = line.find(' ');
    if (space != std::string::npos && runtime::parse_rfc3339(line.substr(0, space), time)) line.erase(0, space + 1);
    output.lines.push_back({(time - start) / std::chrono::milliseconds(1), runtime::printable(line.substr(0, log_line_bytes_max))});
  }
}

/// Called when the container or the trial has ended.
Task<void> ProcessLog::read(Instance& instance) {
  history::ControllerOutput& output = instance.output;
  const std::int64_t age = instance.age;
  auto reading = run_.admin->raw("GET", target_of_log(instance.namespace_name, output) + (age == 1 ? "&previous=true" : ""));
  const auto log = co_await runtime::with_timeout(run_.runtime, std::chrono::seconds(15), std::move(reading));
  if (!log && !output.gap.empty() && has_pod(instance)) output.gap = log.error().message;
  if (!log || (age == 0) != (instance.age == 0)) co_return;
  take_lines(log.value(), output);
  output.gap = output.lines.size() < log_lines_max ? "" : "only its last " + std::to_string(log_lines_max) + " lines were read";
}

bool ProcessLog::has_pod(const Instance& instance) const {
  return run_.view->pod_informer().store().find(instance.namespace_name, instance.output.pod) != nullptr;
}

Task<runtime::Result<void>> ProcessLog::stream(Instance& instance) {
  std::string target = target_of_log(instance.namespace_name, instance.output) + "&follow=true", doing = "follow a log";
  auto log = co_await run_.admin->open_stream(std::move(target), std::move(doing));
  if (!log) co_return log.error();
  instance.is_streaming = true;
  instance.has_stream_ended = false;
  // Each stream begins at the first line.
  for (std::size_t bytes = 0; bytes < streamed_log_bytes_max;) {
    CO_TRY(const std::string more, co_await log.value().read_some());
    if (more.empty()) {
      instance.has_stream_ended = instance.age == 0 && (instance.is_deleting || !has_pod(instance));
      break;
    }
    instance.streamed.replace(bytes, more.size(), more);
    bytes += more.size();
  }
  co_return runtime::success();
}

/// Streams the log, because it is deleted with its pod.
Task<void> ProcessLog::follow(Instance& instance) {
  while (!is_finished_ && !instance.has_ended && instance.age == 0 && has_pod(instance) && !instance.has_machine_stopped &&
         instance.streamed.size() < streamed_log_bytes_max) {
    (void)co_await stream(instance);
    instance.is_streaming = false;
    co_await run_.runtime.sleep_for(std::chrono::seconds(1));
  }
}

Task<void> ProcessLog::finish() {
  if (std::exchange(is_finished_, true)) co_return;
  for (auto& entry : instances_) {
    Instance& instance = entry.second;
    history::ControllerOutput& output = instance.output;
    if (instance.age <= 1 && !output.gap.empty() && has_pod(instance)) co_await read(instance);
    if (!output.gap.empty() && output.lines.empty()) take_lines(instance.streamed, output);
    if ((instance.has_stream_ended || instance.has_machine_stopped) && output.lines.size() < log_lines_max) output.gap.clear();
    run_.recorder.event(run_.now(), output.subject, output);
  }
}

}  // namespace skidpad::operators
