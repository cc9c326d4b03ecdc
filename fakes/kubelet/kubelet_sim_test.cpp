#include "fakes/kubelet/kubelet.hpp"

#include <gtest/gtest.h>

#include "harness/client/kubernetes/testing/small_api.hpp"
#include "harness/runtime/http/http_client.hpp"
#include "harness/runtime/http/http_server.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::fakes::kubelet {
namespace {

using namespace std::chrono_literals;
using runtime::HttpRequest;
using runtime::HttpResponder;
using runtime::HttpResponse;
using runtime::ProcessSpec;
using runtime::sim::SimProcess;

bool healthy = true;

Task<void> answer_health(const HttpRequest&, HttpResponder& responder) {
  HttpResponse response;
  response.status = healthy ? 200 : 500;
  (void)co_await responder.send(std::move(response));
}

/// Serves /healthz on 8080, or "--port=N", of its pod's address; "--exit=N" ends it with that code, at once or "--after=N" seconds.
Task<int> server_main(Runtime& runtime, std::vector<std::string> arguments) {
  std::optional<int> code;
  int after = 0;
  int port = 8080;
  for (const std::string& argument : arguments) {
    if (argument.starts_with("--exit=")) code = std::stoi(argument.substr(7));
    if (argument.starts_with("--after=")) after = std::stoi(argument.substr(8));
    if (argument.starts_with("--port=")) port = std::stoi(argument.substr(7));
  }
  if (after > 0) co_await runtime.sleep_for(std::chrono::seconds(after));
  if (code) co_return *code;
  runtime::ListenOptions listen;
  listen.at.address = runtime.environment("POD_IP");
  listen.at.port = static_cast<std::uint16_t>(port);
  auto listener = runtime.network().listen(listen);
  if (!listener) co_return 1;
  runtime::HttpServer server(runtime, answer_health);
  co_await server.serve(std::move(listener.value()));
  co_return 0;
}

constexpr char manifest_path[] = "/etc/kubernetes/manifests/web.yaml";

std::string manifest(const std::string& more_container = "", const std::string& arguments = "") {
  return "apiVersion: v1\nkind: Pod\nmetadata: {name: web, namespace: kube-system}\nspec:\n  terminationGracePeriodSeconds: 5\n  containers:\n"
         "  - name: web\n    image: server:1\n    args: [" + arguments + "]\n" + more_container;
}

constexpr char liveness[] = "    livenessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 2, failureThreshold: 2}\n";

class KubeletSim : public testing::Test {
 protected:
  KubeletSim() : world_({}) {
    healthy = true;
    world_.register_program("kubelet", kubelet_main);
    world_.register_program("server", server_main);
    world_.add_machine({.name = "n1", .address = "10.0.0.1", .pod_cidr = "10.244.1.0/24"});
    (void)machine().disk().make_directories("/etc/kubernetes/manifests", 0755);
    (void)machine().disk().make_directories("/images", 0755);
    (void)machine().disk().write_atomically("/images/images.json", R"({"server:1":{"executable":"/bin/server"}})", 0644);
    write(manifest_path, manifest());
  }
  runtime::sim::Machine& machine() { return *world_.machine("n1"); }
  void write(const std::string& path, const std::string& text) { (void)machine().disk().write_atomically(path, text, 0644); }
  SimProcess* start_kubelet(const std::vector<std::string>& more_arguments = {}) {
    ProcessSpec spec;
    spec.executable = "/bin/kubelet";
    spec.arguments = {"--pod-manifest-path=/etc/kubernetes/manifests", "--image-store=/images", "--node-ip=10.0.0.1", "--hostname-override=n1",
                      "--pod-cidr=10.244.1.0/24"};
    spec.arguments.insert(spec.arguments.end(), more_arguments.begin(), more_arguments.end());
    return kubelet_ = machine().start(std::move(spec)).value();
  }
  void start_api() {
    world_.register_program("api", [this](Runtime& runtime, std::vector<std::string>) { return api_.serve(runtime); });
    world_.add_machine({.name = "api", .address = "10.0.0.9"});
    ProcessSpec server;
    server.executable = "/bin/api";
    ASSERT_TRUE(world_.machine("api")->start(std::move(server)));
    write("/kubeconfig", client::write_kubeconfig(client::testing::SmallApi::kubeconfig("10.0.0.9")));
  }
  std::vector<SimProcess*> servers() {
    std::vector<SimProcess*> found;
    for (SimProcess* process : machine().processes()) {
      if (process->program_name() == "server") found.push_back(process);
    }
    return found;
  }
  std::int64_t server_pid() { return servers().size() == 1 ? servers()[0]->id().pid : -1; }
  void pass(Duration time) { world_.run_until(world_.now() + time); }
  /// The only pod's record on disk.
  Json state() {
    const auto names = machine().disk().list("/var/lib/kubelet/pods");
    if (!names || names.value().size() != 1) return Json();
    return Json::parse(machine().disk().read("/var/lib/kubelet/pods/" + names.value()[0] + "/state.json", 1 << 20).value());
  }
  std::int64_t restarts() { return runtime::integer_at(state()["containers"][0], {"restartCount"}, -1); }
  client::testing::SmallApi api_;
  runtime::sim::World world_;
  SimProcess* kubelet_ = nullptr;
};

TEST_F(KubeletSim, AStaticPodStartsAtOnceAndIsRestartedWithGrowingWaits) {
  start_kubelet();
  pass(100ms);
  ASSERT_EQ(servers().size(), 1u);
  servers()[0]->signal(runtime::Signal::kill);
  pass(500ms);
  ASSERT_EQ(servers().size(), 0u) << "an exit is noticed at the next relist";
  pass(500ms);
  ASSERT_EQ(servers().size(), 1u) << "the first restart has no back-off";
  EXPECT_EQ(restarts(), 1);
  servers()[0]->signal(runtime::Signal::kill);
  pass(9s);
  EXPECT_EQ(servers().size(), 0u);
  pass(2s);
  EXPECT_EQ(servers().size(), 1u);
  EXPECT_EQ(restarts(), 2);
}

/// As fakes/kubelet/status_file.hpp describes it: the harness and others read it.
TEST_F(KubeletSim, TellsInAStatusFileHowContainersEnded) {
  start_kubelet();
  pass(100ms);
  const auto status = [&] {
    const std::string uid = machine().disk().list("/var/lib/kubelet/pods").value().at(0);
    return Json::parse(machine().disk().read("/var/lib/kubelet/pods/" + uid + "/status.json", 1 << 20).value());
  };
  Json running = status();
  EXPECT_EQ(running["version"], 1);
  EXPECT_EQ(running["uid"], state()["pod"]["metadata"]["uid"]);
  EXPECT_EQ(running["name"], state()["pod"]["metadata"]["name"]);
  EXPECT_EQ(running["static"], true);
  ASSERT_EQ(running["containers"].size(), 1u);
  EXPECT_EQ(running["containers"][0]["running"], true);
  EXPECT_FALSE(running["containers"][0].contains("ended"));
  for (int i = 0; i < 2; ++i) {
    servers()[0]->signal(runtime::Signal::kill);
    pass(1s);
  }
  const Json container = status()["containers"][0];
  EXPECT_EQ(container["running"], false);
  EXPECT_EQ(container["restartCount"], 1);
  EXPECT_EQ(container["ended"]["exitCode"], 137);
  EXPECT_EQ(container["ended"]["reason"], "Error");
  EXPECT_TRUE(container["ended"].contains("startedAt") && container["ended"].contains("finishedAt"));
  EXPECT_TRUE(container["log"].get<std::string>().ends_with("/" + container["name"].get<std::string>() + "/1.log"));
}

TEST_F(KubeletSim, ARestartedKubeletTakesItsPodsUpAgain) {
  start_kubelet();
  pass(1s);
  const auto pid = server_pid();
  ASSERT_GT(pid, 0);
  for (int i = 0; i < 3; ++i) {
    kubelet_->signal(i == 1 ? runtime::Signal::terminate : runtime::Signal::kill);
    pass(2s);
    EXPECT_EQ(server_pid(), pid) << "a pod outlives its kubelet";
    start_kubelet();
    pass(2s);
    EXPECT_EQ(server_pid(), pid);
  }
  EXPECT_EQ(restarts(), 0);
  servers()[0]->signal(runtime::Signal::kill);
  pass(1s);
  EXPECT_NE(server_pid(), pid);
  EXPECT_EQ(restarts(), 1);
}

TEST_F(KubeletSim, ARestartedKubeletTakesItsPodsForUnreadyUntilItHasProbedThem) {
  write(manifest_path, manifest("    readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 10}\n"));
  const auto is_ready = [this] { return runtime::bool_at(state()["containers"][0], {"ready"}); };
  start_kubelet();
  pass(2s);
  ASSERT_TRUE(is_ready());
  kubelet_->signal(runtime::Signal::kill);
  pass(1s);
  start_kubelet();
  pass(100ms);
  EXPECT_FALSE(is_ready());
  pass(10s);
  EXPECT_TRUE(is_ready());
  EXPECT_EQ(restarts(), 0);
}

TEST_F(KubeletSim, AContainerThatIsSlowToStartIsReadyOnlyAtItsNextProbe) {
  write(manifest_path, manifest("    readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 10}\n", "--after=3"));
  start_kubelet();
  pass(9s);
  EXPECT_FALSE(runtime::bool_at(state()["containers"][0], {"ready"}));
  pass(2s);
  EXPECT_TRUE(runtime::bool_at(state()["containers"][0], {"ready"}));
}

// Goal: after a long outage of the API, a kubelet hears of new pods only when its watch's back-off ends, although its Lease is renewed sooner.
// Method: the outage ends just after the watch has failed once more.
TEST_F(KubeletSim, AfterALongOutageTheWatchOfPodsWaitsOutItsBackOff) {
  start_api();
  bool has_asked = false;
  api_.refuse = [&has_asked](const HttpRequest& request) {
    has_asked = has_asked || request.path() == "/api/v1/pods";
    return 503;
  };
  start_kubelet({"--kubeconfig=/kubeconfig"});
  pass(100s);
  has_asked = false;
  ASSERT_TRUE(world_.run_until(world_.now() + 2min, [&] { return has_asked; }));
  api_.refuse = nullptr;
  api_.put(client::types::pods, Json::parse(R"({"metadata":{"name":"job","namespace":"default"},"spec":{"nodeName":"n1","containers":[{"name":"job","image":"server:1"}]}})"));
  pass(25s);
  EXPECT_NE(api_.get(client::types::leases, "kube-node-lease/n1"), nullptr);
  EXPECT_EQ(servers().size(), 1u);
  pass(50s);
  EXPECT_EQ(servers().size(), 2u);
}

// Goal: a node that was given up and comes back has Ready pods again, even if its kubelet has restarted since they last changed.
TEST_F(KubeletSim, ARestartedKubeletCorrectsWhatOthersSayOfItsPods) {
  start_api();
  Json pod = Json::object();
  pod["metadata"] = {{"name", "job"}, {"namespace", "default"}};
  pod["spec"] = {{"nodeName", "n1"}, {"containers", Json::array({{{"name", "job"}, {"image", "server:1"}, {"args", {"--port=8081"}}}})}};
  api_.put(client::types::pods, std::move(pod));
  const auto is_ready = [this] { return client::is_pod_ready(*api_.get(client::types::pods, "default/job")); };
  start_kubelet({"--kubeconfig=/kubeconfig"});
  ASSERT_TRUE(world_.run_until(world_.now() + 1min, is_ready));
  kubelet_->signal(runtime::Signal::kill);
  pass(1s);
  start_kubelet({"--kubeconfig=/kubeconfig"});
  pass(1min);
  Json& known = api_.all(client::types::pods).at("default/job");
  client::set_condition(known["status"]["conditions"], "Ready", "False", "NodeNotReady", "", world_.wall_now());
  api_.touch(client::types::pods, "default/job");
  ASSERT_FALSE(is_ready());
  EXPECT_TRUE(world_.run_until(world_.now() + 1min, is_ready));
}

TEST_F(KubeletSim, LeavesTheConditionsOfOthersAsTheyWroteThem) {
  start_api();
  Json pod = Json::object();
  pod["metadata"] = {{"name", "job"}, {"namespace", "default"}};
  pod["spec"] = {{"nodeName", "n1"}, {"containers", Json::array({{{"name", "job"}, {"image", "server:1"}, {"args", {"--port=8081"}}}})}};
  pod["status"]["conditions"] = Json::array({{{"type", "example.com/registered"}, {"status", "False"}}});
  api_.put(client::types::pods, std::move(pod));
  start_kubelet({"--kubeconfig=/kubeconfig"});
  ASSERT_TRUE(world_.run_until(world_.now() + 1min, [this] { return client::is_pod_ready(*api_.get(client::types::pods, "default/job")); }));
  client::set_condition(api_.all(client::types::pods).at("default/job")["status"]["conditions"], "example.com/registered", "True", "", "", world_.wall_now());
  api_.touch(client::types::pods, "default/job");
  pass(1min);
  EXPECT_EQ(client::condition_status(*api_.get(client::types::pods, "default/job"), "example.com/registered"), "True");
}

TEST_F(KubeletSim, APodWaitsUntilItsClaimIsBoundAndUsesThatVolume) {
  start_api();
  Json pod = Json::object();
  pod["metadata"] = {{"name", "writer"}, {"namespace", "default"}};
  pod["spec"] = {{"nodeName", "n1"}, {"containers", Json::array({{{"name", "writer"}, {"image", "server:1"}, {"args", {"--port=8081"}}, {"volumeMounts", Json::array({{{"name", "data"}, {"mountPath", "/data"}}})}}})}, {"volumes", Json::array({{{"name", "data"}, {"persistentVolumeClaim", {{"claimName", "nights"}}}}})}};
  api_.put(client::types::pods, std::move(pod));
  Json claim = {{"metadata", {{"name", "nights"}, {"namespace", "default"}}}, {"spec", Json::object()}, {"status", {{"phase", "Pending"}}}};
  api_.put(client::types::persistent_volume_claims, claim);
  (void)machine().disk().remove_recursively("/etc/kubernetes/manifests");
  start_kubelet({"--kubeconfig=/kubeconfig"});
  pass(30s);
  EXPECT_TRUE(servers().empty());
  api_.put(client::types::persistent_volumes, {{"metadata", {{"name", "disk"}}}, {"spec", {{"hostPath", {{"path", "/srv/nights"}}}}}});
  claim["spec"]["volumeName"] = "disk";
  claim["status"]["phase"] = "Bound";
  api_.put(client::types::persistent_volume_claims, claim);
  pass(3min);
  EXPECT_EQ(servers().size(), 1U);
  EXPECT_TRUE(machine().disk().exists("/srv/nights"));
}

// Goal: whoever exchanges a static pod learns that the new one serves. Its status is on the way to the old mirror when that is replaced.
TEST_F(KubeletSim, TheMirrorOfAChangedStaticPodBecomesReady) {
  start_api();
  start_kubelet({"--kubeconfig=/kubeconfig"});
  for (const std::string port : {"8080", "8081", "8082", "8083"}) {
    write(manifest_path, manifest("", "'--port=" + port + "'"));
    const auto is_ready = [this, &port] {
      const Json* mirror = api_.get(client::types::pods, "kube-system/web-n1");
      return mirror != nullptr && client::is_pod_ready(*mirror) && mirror->dump().find("--port=" + port) != std::string::npos;
    };
    EXPECT_TRUE(world_.run_until(world_.now() + 1min, is_ready)) << port;
  }
}

TEST_F(KubeletSim, AfterAPowerCutPodsStartAgainWithOneMoreRestart) {
  start_kubelet();
  pass(1s);
  machine().power_off();
  pass(1s);
  machine().power_on();
  start_kubelet();
  pass(1s);
  EXPECT_EQ(servers().size(), 1u);
  EXPECT_EQ(restarts(), 1);
}

TEST_F(KubeletSim, AfterAPowerCutAPodThatNeverRestartsHasFailed) {
  write(manifest_path, manifest("  restartPolicy: Never\n  initContainers:\n  - {name: first, image: server:1, args: ['--exit=0']}\n"));
  start_api();
  start_kubelet({"--kubeconfig=/kubeconfig"});
  pass(10s);
  ASSERT_EQ(servers().size(), 1u);
  machine().power_off();
  pass(1s);
  machine().power_on();
  start_kubelet({"--kubeconfig=/kubeconfig"});
  pass(20s);
  EXPECT_EQ(servers().size(), 0u);
  const Json* mirror = api_.get(client::types::pods, "kube-system/web-n1");
  ASSERT_NE(mirror, nullptr);
  EXPECT_EQ(runtime::text_at(*mirror, {"status", "phase"}), "Failed");
}

TEST_F(KubeletSim, AFailedLivenessProbeRestartsTheContainerOnlyOnce) {
  write(manifest_path, manifest(liveness));
  start_kubelet();
  pass(10s);
  const auto pid = server_pid();
  ASSERT_GT(pid, 0);
  EXPECT_EQ(restarts(), 0);
  healthy = false;
  EXPECT_TRUE(world_.run_until(world_.now() + 10s, [&] { return server_pid() != pid; }));
  healthy = true;
  pass(1s);
  EXPECT_EQ(restarts(), 1);
  // What stopped the first instance must not reach the second, not even when its grace has run out.
  pass(2min);
  EXPECT_EQ(restarts(), 1);
}

TEST_F(KubeletSim, ReadinessFollowsTheProbeWithoutARestart) {
  write(manifest_path, manifest("    readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 1, failureThreshold: 2}\n"));
  start_kubelet();
  pass(2s);
  EXPECT_TRUE(runtime::bool_at(state()["containers"][0], {"ready"}));
  healthy = false;
  pass(4s);
  EXPECT_FALSE(runtime::bool_at(state()["containers"][0], {"ready"}));
  healthy = true;
  pass(2s);
  EXPECT_TRUE(runtime::bool_at(state()["containers"][0], {"ready"}));
  EXPECT_EQ(restarts(), 0);
}

TEST_F(KubeletSim, ManifestsComeChangeAndGo) {
  start_kubelet();
  pass(1s);
  const auto pid = server_pid();
  write(manifest_path, manifest(liveness));
  pass(3s);
  EXPECT_NE(server_pid(), pid) << "a changed manifest is another pod";
  EXPECT_EQ(servers().size(), 1u);
  EXPECT_EQ(restarts(), 0);
  const auto changed = server_pid();
  write(manifest_path, "kind: [Pod");
  pass(5s);
  EXPECT_EQ(server_pid(), changed) << "a file may be half written for a moment";
  pass(20s);
  EXPECT_EQ(servers().size(), 0u) << "but not until all files are read again";
  write(manifest_path, manifest());
  pass(3s);
  EXPECT_EQ(servers().size(), 1u);
  (void)machine().disk().remove(manifest_path);
  pass(3s);
  EXPECT_EQ(servers().size(), 0u);
  EXPECT_TRUE(machine().disk().list("/var/lib/kubelet/pods").value().empty());
}

TEST_F(KubeletSim, OneBadManifestDoesNotHoldUpTheOthers) {
  write("/etc/kubernetes/manifests/a-bad.yaml", "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: []}\n");
  write("/etc/kubernetes/manifests/b-unknown-image.yaml", "apiVersion: v1\nkind: Pod\nmetadata: {name: b}\nspec: {containers: [{name: b, image: 'nothere:1'}]}\n");
  start_kubelet();
  pass(1s);
  EXPECT_EQ(servers().size(), 1u);
}

TEST_F(KubeletSim, InitContainersRunInOrderAndFailuresAreRetried) {
  write(manifest_path, manifest("  initContainers:\n  - {name: first, image: server:1, args: ['--exit=0']}\n  - {name: second, image: server:1, args: ['--exit=1']}\n"));
  start_kubelet();
  pass(5s);
  EXPECT_EQ(servers().size(), 0u) << "the main container waits for init containers";
  const Json containers = state()["containers"];
  EXPECT_EQ(containers[0]["phase"], "terminated");
  EXPECT_EQ(containers[0]["restartCount"], 0);
  EXPECT_EQ(containers[1]["restartCount"], 1);
}

TEST_F(KubeletSim, SidecarsStartBeforeAndEndAfterTheOthers) {
  write(manifest_path, "apiVersion: v1\nkind: Pod\nmetadata: {name: web, namespace: kube-system}\nspec:\n  restartPolicy: Never\n  containers:\n"
                       "  - {name: job, image: server:1, args: ['--exit=0', '--after=5']}\n"
                       "  initContainers:\n  - {name: one, image: server:1, restartPolicy: Always, args: ['--port=8081']}\n"
                       "  - {name: two, image: server:1, restartPolicy: Always, args: ['--port=8082']}\n");
  start_kubelet();
  pass(2s);
  EXPECT_EQ(servers().size(), 3u);
  pass(10s);
  EXPECT_EQ(servers().size(), 0u) << "nobody is left to be served";
  const Json containers = state()["containers"];
  for (const Json& container : containers) {
    EXPECT_EQ(container["phase"], "terminated");
    EXPECT_EQ(container["restartCount"], 0);
  }
}

TEST_F(KubeletSim, APodPastItsActiveDeadlineIsStoppedForGood) {
  std::string text = manifest();
  text.insert(text.find("  containers:"), "  activeDeadlineSeconds: 7\n");
  write(manifest_path, text);
  start_kubelet();
  pass(6s);
  EXPECT_EQ(servers().size(), 1u);
  pass(2s);
  EXPECT_EQ(servers().size(), 0u);
  EXPECT_EQ(state()["failedReason"], "DeadlineExceeded");
  kubelet_->signal(runtime::Signal::kill);
  pass(1s);
  start_kubelet();
  pass(1min);
  EXPECT_EQ(servers().size(), 0u) << "a later life of the kubelet knows it too";
  EXPECT_EQ(restarts(), 0);
}

TEST_F(KubeletSim, StaticPodsStayWhereTheDiskIsFull) {
  machine().disk().set_capacity_bytes(1 << 20);
  start_kubelet();
  pass(1s);
  ASSERT_TRUE(machine().disk().write("/fill", std::string(950 << 10, 'x'), 0644));
  pass(1min);
  EXPECT_EQ(servers().size(), 1u);
  EXPECT_EQ(restarts(), 0);
}

TEST_F(KubeletSim, AnIdleKubeletDoesNextToNothing) {
  start_kubelet();
  pass(5s);
  const auto before = world_.event_count();
  pass(1h);
  // One look at the manifests and one at the logs a second: a timer and a wakeup each.
  EXPECT_LT(world_.event_count() - before, 4 * 3600u + 400u);
}

TEST_F(KubeletSim, EqualSeedsGiveEqualRuns) {
  const auto run = [](std::uint64_t seed) {
    runtime::sim::WorldOptions options;
    options.seed = seed;
    runtime::sim::World world(options);
    world.register_program("kubelet", kubelet_main);
    world.register_program("server", server_main);
    auto& machine = world.add_machine({.name = "n1", .address = "10.0.0.1", .pod_cidr = "10.244.1.0/24"});
    (void)machine.disk().make_directories("/m", 0755);
    (void)machine.disk().write_atomically("/m/web.yaml", manifest(liveness), 0644);
    (void)machine.disk().make_directories("/images", 0755);
    (void)machine.disk().write_atomically("/images/images.json", R"({"server:1":{"executable":"/bin/server"}})", 0644);
    ProcessSpec spec;
    spec.executable = "/bin/kubelet";
    spec.arguments = {"--pod-manifest-path=/m", "--image-store=/images", "--node-ip=10.0.0.1", "--hostname-override=n1"};
    (void)machine.start(std::move(spec));
    world.run_until(world.now() + 60s);
    return world.digest();
  };
  EXPECT_EQ(run(5), run(5));
}

}  // namespace
}  // namespace skidpad::fakes::kubelet
