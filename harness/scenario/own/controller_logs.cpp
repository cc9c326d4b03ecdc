#include "harness/scenario/own/controller_logs.hpp"

#include <re2/re2.h>

#include <sstream>

#include "harness/client/kubernetes/selector.hpp"
#include "harness/runtime/printable.hpp"

namespace skidpad::scenario {
namespace {

/// Names from the API become parts of URLs and of file names.
bool is_plain_log_name(std::string_view name) {
  return name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-._") == std::string_view::npos;
}

Task<void> keep_container_log(RunContext& run, std::string target, std::string file) {
  auto reading = run.admin->raw("GET", std::move(target));
  const auto log = co_await runtime::with_timeout(run.runtime, std::chrono::seconds(5), std::move(reading));
  if (log) run.plan.options.keep_log(file, log.value());
}

Task<void> keep_pod_logs(RunContext& run, std::string controller, client::ObjectPointer pod) {
  const client::ObjectPointer node = run.view->node_informer().store().find(runtime::text_at(*pod, {"spec", "nodeName"}));
  if (!node || !client::is_node_ready(*node)) co_return;
  const Json containers = runtime::list_at(*pod, {"status", "containerStatuses"});
  for (const Json& container : containers) {
    const std::string name = runtime::text_at(container, {"name"}), file = client::name_of(*pod) + "_" + name;
    if (!is_plain_log_name(file)) continue;
    const std::string target =
        "/api/v1/namespaces/" + client::namespace_of(*pod) + "/pods/" + client::name_of(*pod) + "/log?tailLines=50000&container=" + name;
    const bool has_restarted = runtime::integer_at(container, {"restartCount"}) > 0;
    co_await keep_container_log(run, target, controller + "/" + file + ".log");
    if (has_restarted) co_await keep_container_log(run, target + "&previous=true", controller + "/" + file + ".previous.log");
  }
}

Task<std::vector<client::ObjectPointer>> pods_of_controller(RunContext& run, const OwnDeployment& controller) {
  const std::size_t slash = controller.deployment.find('/');
  const std::string place = slash == std::string::npos ? run.plan.workload_namespace : controller.deployment.substr(0, slash);
  const auto deployment = co_await run.admin->get(client::types::deployments, place, controller.deployment.substr(slash + 1));
  if (!deployment) co_return std::vector<client::ObjectPointer>();
  const auto selector = client::Selector::from_label_selector(runtime::find(deployment.value(), {"spec", "selector"}));
  auto pods = run.view->pod_informer().store().in_namespace(place);
  std::erase_if(pods,
                [&selector](const client::ObjectPointer& pod) { return !selector || !selector.value().matches(client::labels_of(*pod)); });
  co_return pods;
}

Task<runtime::Result<void>> keep_logs_of_deployments(RunContext& run) {
  for (const OwnDeployment& controller : run.plan.scenario.controllers.own) {
    const auto pods = co_await pods_of_controller(run, controller);
    for (const client::ObjectPointer& pod : pods) co_await keep_pod_logs(run, controller.name, pod);
  }
  co_return runtime::success();
}

/// The last line that names an error, and otherwise the last. The frames of a stack do not count.
std::string last_words_in(const std::string& log) {
  constexpr std::size_t bytes_max = 300;
  static const RE2 frame(R"(^\s|^\S+\(.*\)$|^\S+$)");
  std::string last, last_error;
  std::istringstream lines(log);
  for (std::string line; std::getline(lines, line);) {
    if (!line.empty()) last = line;
    if (names_error(line) && !RE2::PartialMatch(line, frame)) last_error = line;
  }
  return runtime::printable((last_error.empty() ? last : last_error).substr(0, bytes_max));
}

/// The statuses, without those of init containers that have done their work.
Json containers_that_may_crash(const Json& pod) {
  Json all = Json::array();
  for (const Json& init : runtime::list_at(pod, {"status", "initContainerStatuses"})) {
    if (runtime::integer_at(init, {"state", "terminated", "exitCode"}, -1) != 0) all.push_back(init);
  }
  for (const Json& container : runtime::list_at(pod, {"status", "containerStatuses"})) all.push_back(container);
  return all;
}

Task<runtime::Result<std::string>> find_crash(RunContext& run) {
  for (const OwnDeployment& controller : run.plan.scenario.controllers.own) {
    const auto pods = co_await pods_of_controller(run, controller);
    for (const client::ObjectPointer& pod : pods) {
      const Json containers = containers_that_may_crash(*pod);
      for (const Json& container : containers) {
        const bool has_just_ended = !runtime::find(container, {"state", "terminated"}).is_null();
        const Json& end = runtime::find(container, {has_just_ended ? "state" : "lastState", "terminated"});
        const std::string name = runtime::text_at(container, {"name"});
        if (end.is_null() || (runtime::bool_at(container, {"ready"}) && runtime::integer_at(container, {"restartCount"}) < 2) ||
            !is_plain_log_name(name)) {
          continue;
        }
        std::string target = client::types::pods.path(client::namespace_of(*pod), client::name_of(*pod), "log") +
                             "?tailLines=200&container=" + name + (has_just_ended ? "" : "&previous=true");
        const auto log = co_await run.admin->raw("GET", std::move(target));
        const std::string words = log ? last_words_in(log.value()) : "";
        co_return controller.name + crash_words + std::to_string(runtime::integer_at(end, {"exitCode"})) +
            (words.empty() ? "" : ": " + words) + "; ";
      }
    }
  }
  co_return std::string();
}

}  // namespace

bool names_error(std::string_view log_line) {
  static const RE2 error(R"((?i:error|fatal|exception|panic|fail|unable|cannot|denied|forbidden|refused)|^[EF]\d{4} |: [45]\d\d )");
  return RE2::PartialMatch(log_line, error);
}

Task<void> keep_controller_logs(RunContext& run) {
  if (!run.view || !run.plan.options.keep_log || run.plan.scenario.controllers.own.empty()) co_return;
  auto keeping = keep_logs_of_deployments(run);
  (void)co_await runtime::with_timeout(run.runtime, std::chrono::seconds(30), std::move(keeping));
}

Task<std::string> crash_of_controller(RunContext& run) {
  if (!run.view || run.plan.scenario.controllers.own.empty()) co_return "";
  auto finding = find_crash(run);
  const auto crash = co_await runtime::with_timeout(run.runtime, std::chrono::seconds(10), std::move(finding));
  co_return crash ? crash.value() : "";
}

}  // namespace skidpad::scenario
