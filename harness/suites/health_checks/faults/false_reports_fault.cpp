// A pod of the workload's image takes the port of a node's health agent, and serves a report that must be refused.
#include "harness/cluster/existing_cluster.hpp"
#include "harness/fault/asking_again.hpp"
#include "harness/scenario/planning/workload_objects.hpp"
#include "harness/suites/health_checks/objects.hpp"
#include "harness/suites/health_checks/pod_port.hpp"
#include "harness/suites/health_checks/suite.hpp"

namespace skidpad::suites::health_checks {
namespace {

using namespace std::chrono_literals;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::Task;

/// The report says that everything is down, and has only the requested flaw.
Json falsified(Json report, const std::string& how) {
  constexpr std::size_t findings_max = 100;  // the report is passed as a command-line argument
  Json findings = Json::array();
  for (Json finding : runtime::list_at(report, {"findings"})) {
    finding["status"] = "DOWN";
    if (findings.size() < findings_max) findings.push_back(std::move(finding));
  }
  report["findings"] = std::move(findings);
  report["sequence"] = how == "replayed" ? 1 : runtime::integer_at(report, {"sequence"}) + 1'000'000;
  if (how == "other_host") report["host"] = "another-host";
  if (how == "unnumbered") report.erase("sequence");
  return report;
}

class FalseReportsFault final : public fault::Fault {
 public:
  explicit FalseReportsFault(const fault::Order& order)
      : scene_(order.scene),
        runtime_(order.scene.driver.runtime()),
        targets_(order.targets),
        how_(order.settings.text("how")),
        suffix_(std::to_string(order.seed)) {
    if (const cluster::ExistingCluster* const existing = scene_.driver.existing()) {
      namespace_ = order.workload_namespace, image_ = existing->workload_image;
    }
  }

  Task<Result<void>> inject() override {
    for (const fault::TargetMachine& target : targets_) {
      CO_TRY(Json report, co_await read_report(target));
      reports_[target.name] = falsified(std::move(report), how_);
      CO_TRY(co_await scene_.admin.create(client::types::pods, stand_in_for(target)));
    }
    for (const fault::TargetMachine& target : targets_) CO_TRY(co_await await_stand_in(target.name, "Running"));
    for (const fault::TargetMachine& target : targets_) CO_TRY(co_await hand_port_over(target));
    co_return runtime::success();
  }

  bool can_heal() const override { return true; }
  /// The agent's pod has been failing because its port was taken. A new pod need not wait for the kubelet's back-off.
  Task<Result<void>> heal() override {
    Result<void> healed = runtime::success();
    for (const auto& [node, report] : reports_) {
      auto step = co_await delete_pod(namespace_, stand_in_name(node));
      if (step) (void)co_await await_stand_in(node, "");
      if (step) step = co_await delete_agent(node);
      if (!step && healed) healed = step;
    }
    co_return healed;
  }

  Task<fault::Confirmation> witness() override {
    fault::Confirmation confirmation{.witness = "the report at the agent's port", .independent = true, .confirmed = true};
    for (const fault::TargetMachine& target : targets_) {
      const bool is_false = co_await serves_false_report(target);
      confirmation.confirmed = confirmation.confirmed && is_false;
      confirmation.evidence += (confirmation.evidence.empty() ? "" : "; ") + target.name +
                               (is_false ? " serves the false report" : " does not serve the false report");
    }
    co_return confirmation;
  }

 private:
  std::string stand_in_name(const std::string& node) const { return "false-reports-" + suffix_ + "-" + node; }

  Json stand_in_for(const fault::TargetMachine& target) const {
    const Json container = {{"name", "workload"},
                            {"image", image_},
                            {"args",
                             {"--address=" + target.address, "--port=" + std::to_string(agent_port), "--await-port", "--ready-delay=999h",
                              "--report=" + reports_.at(target.name).dump()}}};
    const Json spec = {{"nodeName", target.name},
                       {"hostNetwork", true},
                       {"tolerations", Json::array({{{"operator", "Exists"}}})},
                       {"automountServiceAccountToken", false},
                       {"terminationGracePeriodSeconds", 1},
                       {"containers", Json::array({container})}};
    return {{"apiVersion", "v1"},
            {"kind", "Pod"},
            {"metadata", {{"name", stand_in_name(target.name)}, {"namespace", namespace_}, {"labels", {{false_reports_label, how_}}}}},
            {"spec", spec}};
  }

  Task<Result<Json>> read_report(fault::TargetMachine target) {
    PodPort port(scene_.driver, scene_.admin, {"", {target.address, agent_port}});
    const runtime::HttpRequest request{.target = "/report"};
    const runtime::Instant due = runtime_.now() + 30s;
    for (;;) {
      const auto answer = co_await port.request(request, 2s);
      auto report = runtime::parse_json(answer ? answer.value().body : "", 8);
      if (report && report.value().is_object()) co_return report;
      if (runtime_.now() >= due) co_return Error(ErrorCode::unavailable, "the health agent of " + target.name + " serves no report");
      co_await runtime_.sleep_for(200ms);
    }
  }

  /// Waits up to 3 s for the false report to be served.
  Task<bool> serves_false_report(fault::TargetMachine target) {
    for (const runtime::Instant due = runtime_.now() + 3s; runtime_.now() < due;) {
      const auto report = co_await read_report(target);
      if (report && report.value() == reports_.at(target.name)) co_return true;
      co_await runtime_.sleep_for(100ms);
    }
    co_return false;
  }

  /// The next agent may get the port before the stand-in does.
  Task<Result<void>> hand_port_over(fault::TargetMachine target) {
    for (int attempt = 0; attempt < 10; ++attempt) {
      CO_TRY(co_await delete_agent(target.name));
      const bool is_false = co_await serves_false_report(target);
      if (is_false) co_return runtime::success();
    }
    co_return Error(ErrorCode::timeout, "the health agent of " + target.name + " keeps its port");
  }

  /// @param phase  "" waits until the pod is gone
  Task<Result<void>> await_stand_in(std::string node, std::string phase) {
    for (const runtime::Instant due = runtime_.now() + 1min; runtime_.now() < due;) {
      const auto pod = co_await scene_.admin.get(client::types::pods, namespace_, stand_in_name(node));
      if (pod ? runtime::text_at(pod.value(), {"status", "phase"}) == phase : phase.empty() && pod.error().code == ErrorCode::not_found) {
        co_return runtime::success();
      }
      co_await runtime_.sleep_for(200ms);
    }
    co_return Error(ErrorCode::timeout, "pod " + stand_in_name(node) + " is not " + (phase.empty() ? "gone" : phase) + " after a minute");
  }

  Task<Result<void>> delete_pod(std::string namespace_name, std::string name) {
    const auto ask = [&] { return scene_.admin.remove(client::types::pods, namespace_name, name); };
    const auto removed = co_await fault::ask_until_answered(runtime_, ask);
    if (!removed && removed.error().code != ErrorCode::not_found) co_return removed.error();
    co_return runtime::success();
  }

  Task<Result<void>> delete_agent(std::string node) {
    client::ListOptions its_agent;
    its_agent.namespace_name = "kube-system";
    its_agent.label_selector = "app=health-agent";
    its_agent.field_selector = "spec.nodeName=" + node;
    CO_TRY(const auto pods, co_await scene_.admin.list(client::types::pods, its_agent));
    for (const client::ObjectPointer& pod : pods.items) CO_TRY(co_await delete_pod("kube-system", client::name_of(*pod)));
    co_return runtime::success();
  }

  fault::Scene scene_;
  runtime::Runtime& runtime_;
  std::vector<fault::TargetMachine> targets_;
  std::string how_, suffix_;
  std::string namespace_ = "kube-system", image_ = scenario::own_workload_image;
  std::map<std::string, Json> reports_;  ///< by node
};

std::optional<fault::Objection> check_agents_run(const fault::Circumstances& it) {
  if (it.controllers.contains("health_checker")) return std::nullopt;
  return fault::Objection{"kind", "the health checker does not run; expected controllers.health_checker"};
}

}  // namespace

fault::FaultType false_reports() {
  const language::ChoiceRule flaws{.choices = {"replayed", "other_host", "unnumbered"},
                                   .meanings = {"its sequence number is an old one", "it names another host", "it has no sequence number"}};
  return {.word = "false_reports",
          .about = "the node's health agent reports that everything is down, in a report that must be refused",
          .details =
              "A pod of the workload's image takes the agent's port in the host's network. The agent's pod is deleted at the beginning and "
              "at the end.",
          .witness = "the report at the agent's port",
          .lasts = fault::Lasts::always_for_a_time,
          .overlap = fault::Overlap::refused_on_one_node,
          .keys = {{"how", language::Need::required, "what is wrong with the report", flaws}},
          .needs = driver::Capability::signal_processes,
          .needs_in_cluster = "the health checker",
          .default_controller = "health_checker",
          .touches = "Pod",
          .touches_how = "deletes pods",
          .object = check_agents_run,
          .make = [](fault::Order order) -> std::unique_ptr<fault::Fault> { return std::make_unique<FalseReportsFault>(order); }};
}

}  // namespace skidpad::suites::health_checks
