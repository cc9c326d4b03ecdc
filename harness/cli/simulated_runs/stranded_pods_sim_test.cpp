// A controller's pod that is bound to a deleted Node just before the run would end.
#include "harness/cli/simulated_runs/simulated_run_testing.hpp"

namespace skidpad::cli::stranded_pods_sim_test {

using namespace std::chrono_literals;
using runtime::Duration;
using runtime::Task;

Task<void> strand_pod(runtime::Runtime& runtime, std::string kubeconfig, Duration after) {
  co_await runtime.sleep_for(after);
  client::Kubeconfig config = client::kubeconfig_of(runtime, kubeconfig).value();
  client::KubernetesClient manager(runtime, config);
  const Json request = {{"apiVersion", "authentication.k8s.io/v1"}, {"kind", "TokenRequest"}, {"spec", {{"expirationSeconds", 3600}}}};
  const auto issued =
      co_await manager.subresource("POST", client::types::service_accounts, "kube-system", "replicaset-controller", "token", request);
  config.certificate_pem = config.key_pem = "";
  config.token = runtime::text_at(issued.value(), {"status", "token"});
  client::KubernetesClient api(runtime, std::move(config));
  const Json pod = Json::parse(R"({"apiVersion": "v1", "kind": "Pod",
    "metadata": {"namespace": "kube-system", "name": "stranded", "labels": {"component": "kube-scheduler"}},
    "spec": {"nodeName": "gone", "containers": [{"name": "scheduler", "image": "scheduler"}]}})");
  const auto created = co_await api.create(client::types::pods, pod);
  EXPECT_TRUE(created) << created.error().message;
}

Task<int> controller_manager(Duration strands_after, runtime::Runtime& runtime, std::vector<std::string> arguments) {
  constexpr std::string_view flag = "--kubeconfig=";
  runtime::TaskGroup beside(runtime.stop());
  for (const std::string& argument : arguments) {
    if (argument.starts_with(flag)) beside.spawn("strand", strand_pod(runtime, argument.substr(flag.size()), strands_after));
  }
  const runtime::sim::SimProgram bundled = driver::sim::bundled_programs().at("kube-controller-manager");
  co_return co_await bundled(runtime, std::move(arguments));
}

history::RunRecord record_of(Programs programs) {
  return history::decode_run(
      run(scenario::load_scenario(SKIDPAD_SOURCE_DIR "/harness/cli/testdata/small.yaml"), 1, std::move(programs)).texts, "small");
}

Duration begin_of(const std::string& phase, const history::RunRecord& record) {
  const auto found = std::ranges::find_if(
      record.events, [&phase](const history::Event& event) { return event.kind == history::event_kind::phase && event.subject == phase; });
  return found == record.events.end() ? Duration::zero() : found->time;
}

TEST(StrandedPod, IsCollectedBeforeTheRunTakesItsLastLook) {
  const history::RunRecord usual = record_of({});
  const Duration usual_end = begin_of("steady_state_after", usual);
  const Duration strands_after = usual_end - begin_of("workload", usual) - 10s;
  const history::RunRecord record = record_of({{"kube-controller-manager", std::bind_front(controller_manager, strands_after)}});
  const auto collected = std::ranges::find_if(record.events, [](const history::Event& event) {
    return event.kind == history::event_kind::object && event.subject == "Pod/kube-system/stranded" &&
           history::typed<history::ObjectSeen>(event).is_deleted();
  });
  ASSERT_NE(collected, record.events.end());
  EXPECT_GT(collected->time, usual_end);
  EXPECT_LE(collected->time, begin_of("steady_state_after", record));
}

}  // namespace skidpad::cli::stranded_pods_sim_test
