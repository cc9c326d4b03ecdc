#include "harness/scenario/own/controller_logs.hpp"

#include "harness/client/kubernetes/selector.hpp"

namespace skidpad::scenario {
namespace {

/// Names from the API become parts of URLs and of file names.
bool is_plain_log_name(std::string_view name) { return name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-._") == std::string_view::npos; }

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
    const std::string target = "/api/v1/namespaces/" + client::namespace_of(*pod) + "/pods/" + client::name_of(*pod) + "/log?tailLines=50000&container=" + name;
    const bool has_restarted = runtime::integer_at(container, {"restartCount"}) > 0;
    co_await keep_container_log(run, target, controller + "/" + file + ".log");
    if (has_restarted) co_await keep_container_log(run, target + "&previous=true", controller + "/" + file + ".previous.log");
  }
}

Task<runtime::Result<void>> keep_logs_of_deployments(RunContext& run) {
  for (const OwnDeployment& controller : run.plan.scenario.controllers.own) {
    const std::size_t slash = controller.deployment.find('/');
    const std::string place = slash == std::string::npos ? run.plan.workload_namespace : controller.deployment.substr(0, slash);
    const auto deployment = co_await run.admin->get(client::types::deployments, place, controller.deployment.substr(slash + 1));
    if (!deployment) continue;
    const auto selector = client::Selector::from_label_selector(runtime::find(deployment.value(), {"spec", "selector"}));
    const auto pods = run.view->pod_informer().store().in_namespace(place);
    for (const client::ObjectPointer& pod : pods) {
      if (selector && selector.value().matches(client::labels_of(*pod))) co_await keep_pod_logs(run, controller.name, pod);
    }
  }
  co_return runtime::success();
}

}  // namespace

Task<void> keep_controller_logs(RunContext& run) {
  if (!run.view || !run.plan.options.keep_log || run.plan.scenario.controllers.own.empty()) co_return;
  auto keeping = keep_logs_of_deployments(run);
  (void)co_await runtime::with_timeout(run.runtime, std::chrono::seconds(30), std::move(keeping));
}

}  // namespace skidpad::scenario
