#include "harness/scenario/rest/process_log.hpp"

#include <sstream>

#include "harness/runtime/printable.hpp"

namespace skidpad::scenario {
namespace {

bool may_remove_controller_pods(const Scenario& scenario) {
  return std::ranges::any_of(scenario.faults, [](const Fault& fault) { return fault.kind->word != "apply" && fault.kind->word != "patch" && fault.kind->word != "delete"; });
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
      const history::ControllerOutput unread{{{}, controller}, client::name_of(pod), container, number, {}, "it was gone before it could be read"};
      const auto [entry, is_new] = instances_.try_emplace({unread.pod, container, number}, Instance{unread, client::namespace_of(pod)});
      Instance& instance = entry->second;
      const std::int64_t former_age = std::exchange(instance.age, restarts - number + (waits ? 1 : 0));
      if (former_age == 0 && instance.age > 0) instance.output.gap = unread.gap;  // its last lines are still to be read
      if (instance.age > 1) continue;
      if (is_new && may_remove_controller_pods(run_.plan.scenario)) run_.tasks.spawn("log of " + unread.pod, keep_reading(instance));
      note_exit(instance, instance.age == 1 ? previous : runtime::find(status, {"state", "terminated"}));
      if (instance.age != former_age || client::is_deleting(pod)) run_.tasks.spawn("log of " + unread.pod, read(instance));
    }
  }
}

void ProcessLog::note_exit(Instance& instance, const Json& terminated) {
  if (terminated.is_null() || std::exchange(instance.has_ended, true)) return;
  const history::ControllerOutput& of = instance.output;
  run_.recorder.event(run_.now(), of.subject, history::ControllerExited{{}, of.pod, of.container, of.instance, runtime::integer_at(terminated, {"exitCode"}), runtime::text_at(terminated, {"reason"})});
}

Task<void> ProcessLog::read(Instance& instance) {
  constexpr std::size_t lines_max = 50'000, line_bytes_max = 4000;
  history::ControllerOutput& output = instance.output;
  const std::string query = "?timestamps=true&tailLines=" + std::to_string(lines_max) + "&container=" + runtime::percent_encode(output.container) + (instance.age == 1 ? "&previous=true" : "");
  const bool was_running = instance.age == 0;
  auto reading = run_.admin->raw("GET", client::types::pods.path(instance.namespace_name, output.pod, "log") + query);
  const auto log = co_await runtime::with_timeout(run_.runtime, std::chrono::seconds(15), std::move(reading));
  if (!log && !output.gap.empty()) output.gap = log.error().message;
  if (!log || was_running != (instance.age == 0)) co_return;
  const runtime::WallTime start = run_.runtime.wall_now() - run_.now();
  runtime::WallTime time = start;
  output.lines.clear();
  std::istringstream lines(form_.of_text(log.value()));
  for (std::string line; std::getline(lines, line);) {
    const std::size_t space = line.find(' ');
    if (space != std::string::npos && runtime::parse_rfc3339(line.substr(0, space), time)) line.erase(0, space + 1);
    output.lines.push_back({(time - start) / std::chrono::milliseconds(1), runtime::printable(line.substr(0, line_bytes_max))});
  }
  output.gap = output.lines.size() < lines_max ? "" : "only its last " + std::to_string(lines_max) + " lines were read";
}

bool ProcessLog::has_pod(const Instance& instance) const { return run_.view->pod_informer().store().find(instance.namespace_name, instance.output.pod) != nullptr; }

/// A log goes with its pod.
Task<void> ProcessLog::keep_reading(Instance& instance) {
  while (!is_finished_ && instance.age == 0 && has_pod(instance)) {
    co_await read(instance);
    co_await run_.runtime.sleep_for(std::chrono::seconds(2));
  }
}

Task<void> ProcessLog::finish() {
  if (std::exchange(is_finished_, true)) co_return;
  for (auto& entry : instances_) {
    Instance& instance = entry.second;
    if (instance.age == 0 && has_pod(instance)) instance.output.gap = "its last lines were not read";
    if (instance.age == 0 || (instance.age == 1 && !instance.output.gap.empty())) co_await read(instance);
    run_.recorder.event(run_.now(), instance.output.subject, instance.output);
  }
}

}  // namespace skidpad::scenario
