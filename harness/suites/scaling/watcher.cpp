// Follows scale policies if the health checker runs, and finds out which pods answer for a Service if the scenario asks for that.
#include "harness/scenario/running/client_pod.hpp"
#include "harness/suites/scaling/judges.hpp"
#include "harness/suites/scaling/policy_watch.hpp"
#include "harness/suites/scaling/suite.hpp"

namespace skidpad::suites::scaling {
namespace {

using runtime::Task;

class ScalingWatcher final : public scenario::Watcher {
 public:
  using Watcher::Watcher;

  Task<void> before_install() override {
    if (!run_.plan.scenario.controllers.runs("health_checker")) co_return;
    policies_ = std::make_unique<PolicyWatch>(run_);
    run_.tasks.spawn("scale_policies", policies_->run());
  }

  void add_conditions(std::vector<scenario::Condition>& conditions) const override {
    if (!policies_ || policies_->unsettled().empty()) return;
    conditions.push_back({.name = "scale_policies",
                          .ok = false,
                          .observed = policies_->unsettled(),
                          .expected = "all pods healthy, at the maximum or out of hosts"});
  }

  Task<void> prepare() override {
    if (!run_.asks_for(guarantee::load_balanced)) co_return;
    const auto entry = co_await run_.admin->get(client::types::services, run_.plan.workload_namespace, scenario::client_pod_name);
    if (!entry) co_return;  // the judge says what is missing
    runtime::HttpClientOptions options;
    const auto port = std::uint16_t(runtime::integer_at(runtime::list_at(entry.value(), {"spec", "ports"}).at(0), {"nodePort"}));
    options.servers.push_back({scenario::safest_nodes_first(run_.assets.plan, run_.plan.scenario.blast_radius).front()->address, port});
    options.request_timeout = 2s;
    client_pod_ = std::make_unique<runtime::HttpClient>(run_.runtime, std::move(options));
  }

  void begin_in_steady_state() override {
    if (client_pod_) run_.tasks.spawn("service_answers", keep_asking());
  }

  /// Sends enough requests to judge a pod that has only just started.
  Task<void> audit() override {
    is_over_ = true;
    if (client_pod_) co_await ask_all(judged_share_min);
  }

 private:
  Task<void> keep_asking() {
    while (!is_over_) {
      co_await ask_all(4);
      co_await run_.runtime.sleep_for(1s);
    }
  }

  Task<void> ask_all(std::int64_t share) {
    const std::set<std::string> services = scenario::services_asked_from_pod(run_.plan.scenario);
    for (const scenario::WorkloadDeployment& deployment : run_.plan.scenario.workload.deployments) {
      if (services.contains(deployment.service.value_or(""))) co_await ask(*deployment.service, deployment.name, share);
    }
  }

  /// A round ends with its first failure.
  Task<void> ask(std::string service, std::string app, std::int64_t share) {
    std::set<std::string> ready = ready_pods(app);
    ServiceAnswers round;
    runtime::HttpRequest request;
    request.method = "GET";
    request.target = scenario::path_via_client_pod(service, "/echo");
    for (std::int64_t left = share * std::ssize(ready); left > 0 && round.failed == 0; --left) {
      const auto answer = co_await client_pod_->request(request);
      const auto echo = runtime::parse_json(answer && answer.value().status == 200 ? answer.value().body : "");
      ++(echo ? round.answers[runtime::text_at(echo.value(), {"pod"})] : round.failed);
    }
    ready.merge(ready_pods(app));
    round.ready.assign(ready.begin(), ready.end());
    run_.recorder.event(run_.now(), service, std::move(round));
  }

  std::set<std::string> ready_pods(const std::string& app) const {
    std::set<std::string> names;
    for (const client::ObjectPointer& pod : run_.view->pod_informer().store().in_namespace(run_.plan.workload_namespace)) {
      if (runtime::text_at(client::labels_of(*pod), {"app"}) == app && client::is_pod_ready(*pod) && !client::is_deleting(*pod)) {
        names.insert(client::name_of(*pod));
      }
    }
    return names;
  }

  std::unique_ptr<PolicyWatch> policies_;
  std::unique_ptr<runtime::HttpClient> client_pod_;
  bool is_over_ = false;
};

}  // namespace

std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run) { return std::make_unique<ScalingWatcher>(run); }

}  // namespace skidpad::suites::scaling
