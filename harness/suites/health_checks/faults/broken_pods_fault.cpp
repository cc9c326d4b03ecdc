// Pods of the workload stop serving, or serve only some hosts, while their processes keep running.
#include "harness/cluster/existing_cluster.hpp"
#include "harness/fault/fault_type.hpp"
#include "harness/scenario/planning/workload_objects.hpp"
#include "harness/suites/health_checks/pod_port.hpp"
#include "harness/suites/health_checks/suite.hpp"

namespace skidpad::suites::health_checks {
namespace {

using namespace std::chrono_literals;
using runtime::Duration;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::Task;
using runtime::text_at;

Json ailment_of(const fault::Order& order) {
  Json ailment = {{"symptom", order.settings.text("symptom")},
                  {"except", order.settings.text("except")},
                  {"survives_restart", order.settings.flag("survives_restart")}};
  const auto down = order.settings.span("down_for"), up = order.settings.span("up_for");
  if (!down && !up) return ailment;
  ailment["down_ms"] = std::chrono::ceil<std::chrono::milliseconds>(order.resolved(down ? *down : *up)).count();
  ailment["up_ms"] = std::chrono::ceil<std::chrono::milliseconds>(order.resolved(up ? *up : *down)).count();
  return ailment;
}

class BrokenPodsFault final : public fault::Fault {
 public:
  explicit BrokenPodsFault(const fault::Order& order)
      : scene_(order.scene),
        pods_(order.pods),
        hosts_(order.others),
        ailment_(ailment_of(order)),
        restart_within_(order.spec.timers.kubelet_backoff_max + 30s),
        is_healed_(order.is_healed) {}

  Task<Result<void>> inject() override {
    for (const client::ObjectPointer& pod : pods_) {
      if (!runs_workload(*pod)) {
        co_return Error(
            ErrorCode::invalid,
            "pod " + client::key_of(*pod) + " does not run skidpad's workload; expected pods of `workload.deployments`, or stop_process");
      }
    }
    for (const client::ObjectPointer& pod : pods_) {
      Json ailment = ailment_;
      for (const fault::TargetMachine& host : hosts_) {
        if (host.name != text_at(*pod, {"spec", "nodeName"})) ailment["other_hosts"].push_back(host.address);
      }
      asked_.push_back(pod);
      CO_TRY(co_await tell_until_heard(pod, "PUT", ailment.dump()));
    }
    co_return runtime::success();
  }

  /// If it cannot be healed, the fault ends when the container terminates.
  bool can_heal() const override { return is_healed_ || runtime::bool_at(ailment_, {"survives_restart"}); }
  Task<Result<void>> heal() override {
    Result<void> healed = runtime::success();
    for (const client::ObjectPointer& pod : asked_) {
      const auto told = co_await tell_until_heard(pod, "DELETE", "");
      if (!told && told.error().code != ErrorCode::not_found && healed) healed = told;
    }
    co_return healed;
  }

  Task<fault::Confirmation> witness() override {
    fault::Confirmation confirmation{.witness = "a request to the pod", .independent = true, .confirmed = true};
    for (const client::ObjectPointer& pod : pods_) {
      const std::string failure = co_await await_failure(pod);
      confirmation.confirmed = confirmation.confirmed && !failure.empty();
      confirmation.evidence +=
          (confirmation.evidence.empty() ? "" : "; ") + client::key_of(*pod) + ": " + (failure.empty() ? "no request failed" : failure);
    }
    co_return confirmation;
  }

 private:
  bool runs_workload(const Json& pod) const {
    const std::string image = scene_.driver.existing() != nullptr ? scene_.driver.existing()->workload_image : scenario::own_workload_image;
    return std::ranges::any_of(runtime::list_at(pod, {"spec", "containers"}),
                               [&image](const Json& container) { return text_at(container, {"image"}) == image; });
  }

  PodPort port_of(const Json& pod, int above) const {
    return {scene_.driver,
            scene_.admin,
            {client::key_of(pod), {text_at(pod, {"status", "podIP"}), static_cast<std::uint16_t>(scenario::workload_port + above)}}};
  }

  /// A pod that refuses connections still listens on the control port for its ailments.
  Task<Result<void>> tell(client::ObjectPointer pod, std::string method, std::string body) {
    const runtime::HttpRequest request{
        .method = std::move(method), .target = "/control/ailments/" + scene_.fault_id, .body = std::move(body)};
    PodPort usual = port_of(*pod, 0), of_ailments = port_of(*pod, 2);
    auto answer = co_await usual.request(request, 5s);
    if (!answer) answer = co_await of_ailments.request(request, 5s);
    if (!answer) co_return Error(ErrorCode::unavailable, "pod " + client::key_of(*pod) + ": " + answer.error().message);
    if (answer.value().status != 204) {
      co_return Error(ErrorCode::invalid, "pod " + client::key_of(*pod) + " answered " + std::to_string(answer.value().status) +
                                              "; expected a pod of `workload.deployments`");
    }
    co_return runtime::success();
  }

  /// Retries, because the pod's container may be waiting for a restart. `not_found` if the pod is gone.
  Task<Result<void>> tell_until_heard(client::ObjectPointer pod, std::string method, std::string body) {
    runtime::Runtime& runtime = scene_.driver.runtime();
    const runtime::Instant due = runtime.now() + restart_within_;
    for (;;) {
      auto now = co_await scene_.admin.get(client::types::pods, client::namespace_of(*pod), client::name_of(*pod));
      const bool is_gone = now ? client::uid_of(now.value()) != client::uid_of(*pod) || !client::is_pod_active(now.value())
                               : now.error().code == ErrorCode::not_found;
      if (is_gone) co_return Error(ErrorCode::not_found, "pod " + client::key_of(*pod) + " is gone");
      if (now) pod = std::make_shared<const Json>(std::move(now.value()));
      const auto told = co_await tell(pod, method, body);
      if (told || told.error().code == ErrorCode::invalid || runtime.now() >= due) co_return told;
      co_await runtime.sleep_for(250ms);
    }
  }

  /// How a request failed; "" if none did. A flapping pod may be up just now.
  Task<std::string> await_failure(client::ObjectPointer pod) {
    runtime::Runtime& runtime = scene_.driver.runtime();
    const runtime::Instant due = runtime.now() + 5s + std::chrono::milliseconds(runtime::integer_at(ailment_, {"up_ms"}));
    const runtime::HttpRequest request{.target = "/healthz", .headers = {{"User-Agent", "skidpad-witness"}}};
    PodPort port = port_of(*pod, 0);
    const Duration timeout = port.is_forwarded() ? 1500ms : 500ms;
    while (runtime.now() < due) {
      const auto answer = co_await port.request(request, timeout);
      if (!answer && !port.is_way_broken()) co_return answer.error().message;
      if (answer && answer.value().status != 200) co_return "status " + std::to_string(answer.value().status);
      co_await runtime.sleep_for(50ms);
    }
    co_return "";
  }

  fault::Scene scene_;
  std::vector<client::ObjectPointer> pods_, asked_;
  std::vector<fault::TargetMachine> hosts_;
  Json ailment_;
  Duration restart_within_;
  bool is_healed_;
};

}  // namespace

fault::FaultType break_pods() {
  using language::Need;
  const language::ChoiceRule symptoms{.choices = {"hang", "refuse", "error"},
                                      .meanings = {"connections are accepted, and no request is answered",
                                                   "the port is closed; with `except`, connections are closed without an answer",
                                                   "every request is answered with status 500"}};
  const language::ChoiceRule spared{
      .choices = {"kubelet", "own_host", "other_hosts"},
      .meanings = {"the kubelet's probes, so the pod stays Ready", "whoever does not call from another node's address",
                   "whoever calls from another node's address"}};
  return {
      .word = "break_pods",
      .about = "pods of the workload hang, refuse connections or answer with errors, while their processes keep running",
      .details = "The target must select pods of `workload.deployments`. To hang any other pod, use `stop_process`.",
      .witness = "a request to the pod",
      .takes_pods = true,
      .lasts = fault::Lasts::as_long_as_asked,
      .lasts_about = "time until the pods serve again; when absent, only a new container does",
      .keys = {{"symptom", Need::required, "what their clients see", symptoms},
               {"except", Need::optional, "who is still served; nobody when absent", spared},
               {"down_for", Need::optional, "makes the pods flap: the length of each failure; `up_for` when absent", language::SpanRule{}},
               {"up_for", Need::optional, "makes the pods flap: the time between two failures; `down_for` when absent",
                language::SpanRule{}},
               {"survives_restart", Need::optional, "true: later containers of these pods are broken too, so they start slowly or never",
                language::FlagRule{}}},
      .needs_in_cluster = "pods of the workload",
      .make = [](fault::Order order) -> std::unique_ptr<fault::Fault> { return std::make_unique<BrokenPodsFault>(order); }};
}

}  // namespace skidpad::suites::health_checks
