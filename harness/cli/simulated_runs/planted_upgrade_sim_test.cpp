// A version operator with a mistake that no edit of one file can express, and that a guarantee has to find.
#include "controllers/version_operator/version_operator.hpp"
#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/client/kubernetes/kubeconfig.hpp"
#include "harness/cluster/kubernetes_releases.hpp"

namespace skidpad::cli {
namespace {

using runtime::Task;
using runtime::text_at;

constexpr char control_plane_namespace[] = "kube-system";

/// What the planted mistakes see and change, as the operator itself.
class Meddler {
 public:
  explicit Meddler(client::KubernetesClient& api) : api_(api) {}

  /// Goes to any release at once, and back again, whatever they store.
  Task<void> run_recklessly() {
    Json cluster;
    do cluster = co_await next_look();
    while (!differs(cluster));
    const std::string desired = text_at(cluster, {"spec", "desired"});
    const std::string before = text_at(cluster, {"status", "version"});
    co_await give_api_servers(desired);
    co_await api_.runtime().sleep_for(std::chrono::minutes(2));
    co_await give_api_servers(before);
  }

 private:
  static bool differs(const Json& cluster) {
    const std::string desired = text_at(cluster, {"spec", "desired"}), runs = text_at(cluster, {"status", "version"});
    return !desired.empty() && !runs.empty() && desired != runs;
  }

  Task<Json> next_look() {
    co_await api_.runtime().sleep_for(std::chrono::milliseconds(500));
    auto cluster = co_await api_.get(cluster::cluster_versions, "", cluster::cluster_version_name);
    co_return cluster ? std::move(cluster.value()) : Json::object();
  }

  Task<void> give_api_servers(std::string version) {
    client::KubernetesClient::Change change = [version](Json& servers) {
      servers["spec"]["template"]["spec"]["containers"][0]["image"] = cluster::released_image("kube-apiserver", version);
      return true;
    };
    (void)co_await api_.update_with_retry(client::types::daemon_sets, control_plane_namespace, "kube-apiserver", std::move(change));
  }

  client::KubernetesClient& api_;
};

/// The real operator, and beside it somebody with its rights.
struct MeddledOperator {
  Task<void> (Meddler::*mistake)();
  Task<int> operator()(runtime::Runtime& runtime, std::vector<std::string> arguments) const {
    return run(runtime, std::move(arguments), mistake);
  }

  static Task<int> run(runtime::Runtime& runtime, std::vector<std::string> arguments, Task<void> (Meddler::*mistake)()) {
    constexpr std::string_view flag = "--kubeconfig=";
    const auto kubeconfig =
        std::find_if(arguments.begin(), arguments.end(), [&](const std::string& argument) { return argument.starts_with(flag); });
    auto config = client::kubeconfig_of(runtime, kubeconfig->substr(flag.size()));
    client::KubernetesClient api(runtime, std::move(config.value()));
    Meddler meddler(api);
    runtime::TaskGroup beside(runtime.stop());
    beside.spawn("mistake", (meddler.*mistake)());
    const int code = co_await controllers::version_operator::version_operator_main(runtime, std::move(arguments));
    beside.request_stop();
    co_await beside.join();
    co_return code;
  }
};

check::Judgement judged_with(const MeddledOperator& planted, scenario::Scenario wanted) {
  Programs instead;
  instead["version-operator"] = planted;
  return check::judge(run(std::move(wanted), 1, std::move(instead)).texts, "planted");
}

TEST(PlantedBug, AVersionOperatorThatGoesWhereItMayNotIsFound) {
  if (SKIDPAD_SANITIZED) GTEST_SKIP() << "run by the ordinary build";
  scenario::Scenario wanted = scenario::load_scenario(conformance("upgrade-taken-back"));
  wanted.releases = {scenario::OfferedRelease{"v1.34.9", cluster::ReleaseFlaw::newer_storage}};
  wanted.faults.resize(1);
  wanted.steady_state.hold = scenario::TimeSpan(std::chrono::minutes(3));
  const MeddledOperator reckless{&Meddler::run_recklessly};
  const check::Judgement judgement = judged_with(reckless, std::move(wanted));
  for (const char* broken : {"releases_in_order", "upgrades_whole"}) {
    EXPECT_EQ(named(judgement, broken).verdict, check::Verdict::fail) << broken << ": " << reasons(judgement);
  }
}

}  // namespace
}  // namespace skidpad::cli
