// The whole program on a simulated node: a container runtime's records, real (simulated) processes behind them, and an API server
// that can be away, lie, or forget. What a kubelet would do with the files is done by hand.
#include <gtest/gtest.h>

#include "controllers/checkpointer/checkpointer.hpp"
#include "controllers/checkpointer/rescue.hpp"
#include "harness/client/kubernetes/testing/small_api.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/http/http_server.hpp"
#include "harness/runtime/sim/sim_disk.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::controllers::checkpointer {
namespace {

using client::testing::SmallApi;
using runtime::Runtime;
using runtime::sim::SimProcess;
using runtime::sim::World;
using runtime::Task;
using namespace std::chrono_literals;

constexpr char active_file[] = "/etc/kubernetes/manifests/kube-system-kube-apiserver-x.json";
constexpr char inactive_file[] = "/etc/kubernetes/inactive-manifests/kube-system-kube-apiserver-x.json";
constexpr char own_file[] = "/etc/kubernetes/manifests/kube-system-pod-checkpointer-x.json";
constexpr char newest_file[] = "/etc/kubernetes/inactive-manifests/.newest-answer";

Task<int> sleep_for_ever(Runtime&, std::vector<std::string>) {
  runtime::Event never;
  co_await never.wait();
  co_return 0;
}

/// Like a real API server: it has the port at once, and answers 20 s later.
Task<int> begin_slowly(Runtime& runtime, std::vector<std::string>) {
  const runtime::KeyPair ca = runtime.pki().make_ca("ca", 1000h).value();
  runtime::CertificateSpec spec;
  spec.server = true;
  const runtime::KeyPair own = runtime.pki().issue(ca, spec).value();
  runtime::ListenOptions options;
  options.at = runtime::Endpoint{"10.0.0.2", 6443};
  options.sharing = runtime::PortSharing::joined;
  options.tls.emplace();
  options.tls->certificate_pem = own.certificate_pem;
  options.tls->key_pem = own.key_pem;
  auto listener = runtime.network().listen(std::move(options));
  co_await runtime.sleep_for(20s);
  const runtime::HttpHandler answer = [](const runtime::HttpRequest&, runtime::HttpResponder& responder) -> Task<void> {
    runtime::HttpResponse response;
    response.status = 200;
    (void)co_await responder.send(std::move(response));
  };
  runtime::HttpServer http(runtime, answer);
  co_await http.serve(std::move(listener.value()));
  co_return 0;
}

class CheckpointerTest : public ::testing::Test {
 protected:
  CheckpointerTest() : world(runtime::sim::WorldOptions()) {
    world.register_program("api", [this](Runtime& runtime, std::vector<std::string>) { return api.serve(runtime); });
    world.register_program("kube-apiserver", sleep_for_ever);
    world.register_program("checkpointer", checkpointer_main);
    for (const char* name : {"api", "node"}) {
      runtime::sim::MachineSpec spec;
      spec.name = name;
      spec.address = std::string("10.0.0.") + (std::string_view(name) == "api" ? "1" : "2");
      world.add_machine(spec);
    }
    disk = &world.machine("node")->disk();
    EXPECT_TRUE(disk->make_directories("/etc/kubernetes/manifests"));
    EXPECT_TRUE(disk->make_directories("/var/lib/kubelet/pods"));
    EXPECT_TRUE(disk->write_atomically("/kubeconfig", client::write_kubeconfig(SmallApi::kubeconfig("10.0.0.1"))));
    world.on_log = [this](const std::string&, const std::string&, runtime::LogLevel, std::string_view event, const Json& fields) {
      warnings.push_back(std::string(event) + " " + fields.dump());
    };
    start("api", "api");
    report_node();
    set_secret("one");
    for (const char* name : {"kube-apiserver-x", "pod-checkpointer-x"}) {
      api.put(client::types::pods, parent(name));
      run_parent(name);
    }
  }

  SimProcess* start(const std::string& machine, const std::string& program, std::vector<std::string> arguments = {}) {
    runtime::ProcessSpec spec;
    spec.executable = "/bin/" + program;
    spec.arguments = std::move(arguments);
    return world.machine(machine)->start(std::move(spec)).value();
  }
  SimProcess* start_checkpointer(std::vector<std::string> more = {}) {
    std::vector<std::string> arguments = {"--kubeconfig=/kubeconfig", "--node-name=node", "--node-address=10.0.0.2", "--pod-name=pod-checkpointer-x"};
    arguments.insert(arguments.end(), more.begin(), more.end());
    return start("node", "checkpointer", std::move(arguments));
  }
  /// As its kubelet would.
  void report_node() {
    Json node;
    node["metadata"]["name"] = "node";
    const std::string now = runtime::format_rfc3339(world.wall_now());
    node["status"]["conditions"] = Json::array({{{"type", "Ready"}, {"status", "True"}, {"lastHeartbeatTime", now}}});
    api.put(client::types::nodes, node);
  }
  void set_secret(const std::string& key) {
    Json secret;
    secret["metadata"] = {{"name", "kube-apiserver"}, {"namespace", "kube-system"}};
    secret["data"]["tls.key"] = runtime::base64_encode(key);
    api.put(client::types::secrets, secret);
  }
  static Json parent(const std::string& name) {
    Json pod;
    pod["metadata"] = {{"name", name}, {"namespace", "kube-system"}, {"uid", "uid-" + name}};
    pod["metadata"]["annotations"][std::string(checkpoint_annotation)] = "true";
    pod["spec"] = {{"nodeName", "node"}, {"containers", Json::array({{{"name", "c"}, {"image", "i"}}})}};
    pod["spec"]["volumes"] = Json::array({{{"name", "s"}, {"secret", {{"secretName", "kube-apiserver"}}}}});
    return pod;
  }
  /// As a kubelet would: a process, and the record of it.
  void run_parent(const std::string& name) {
    processes[name] = start("node", "kube-apiserver");
    record(parent(name), *processes[name], false);
  }
  void record(Json pod, const SimProcess& process, bool is_static) {
    const std::string directory = "/var/lib/kubelet/pods/" + client::uid_of(pod);
    Json state;
    state["static"] = is_static;
    state["pod"] = std::move(pod);
    state["containers"] = Json::array({{{"name", "c"}, {"phase", "running"}, {"pid", process.id().pid}, {"pidStart", process.id().start_time}}});
    EXPECT_TRUE(disk->make_directories(directory));
    EXPECT_TRUE(disk->write_atomically(directory + "/state.json", state.dump()));
  }
  /// The record still says that it runs: only the kernel knows better.
  void kill_parent(const std::string& name) { processes.at(name)->signal(runtime::Signal::kill); }
  void run_for(Duration duration) { world.run_until(world.now() + duration); }
  bool active() { return disk->exists(active_file); }
  bool inactive() { return disk->exists(inactive_file); }
  void cut_api(bool cut) {
    if (cut) world.machine("api")->power_off();
    else {
      world.machine("api")->power_on();
      start("api", "api");
    }
  }
  std::string secret_on_disk(const char* manifest) {
    const Json pod = runtime::parse_json(disk->read(manifest).value()).value();
    return disk->read(runtime::text_at(pod["spec"]["volumes"][0], {"hostPath", "path"}) + "/tls.key").value();
  }

  SmallApi api;
  World world;
  runtime::Disk* disk = nullptr;
  std::map<std::string, SimProcess*> processes;
  std::vector<std::string> warnings;
};

TEST_F(CheckpointerTest, CheckpointsARunningParentWithinTwoLooksAndKeepsItsOwnCopyActive) {
  start_checkpointer();
  run_for(10s);
  EXPECT_TRUE(inactive());
  EXPECT_FALSE(active());
  EXPECT_TRUE(disk->exists(own_file));
  EXPECT_EQ(secret_on_disk(inactive_file), "one");
}

TEST_F(CheckpointerTest, DoesNotStayWithAnApiServerThatOnlyRefuses) {
  std::optional<runtime::Endpoint> first;  // as a balancer leads each connection to one server
  api.refuse = [&first](const runtime::HttpRequest& request) {
    first = first.value_or(request.remote);
    return request.remote == *first ? 403 : 0;
  };
  start_checkpointer();
  run_for(20s);
  EXPECT_TRUE(inactive());
}

TEST_F(CheckpointerTest, APodThatNeverRanHereIsNoReason) {
  kill_parent("kube-apiserver-x");
  start_checkpointer();
  run_for(30s);
  EXPECT_FALSE(inactive());
  EXPECT_FALSE(active());
}

TEST_F(CheckpointerTest, ActivatesWhenApiAndParentAreGoneAndDeactivatesWhenTheParentRuns) {
  start_checkpointer();
  run_for(10s);
  cut_api(true);
  run_for(30s);
  EXPECT_FALSE(active()) << "the parent runs on: its record and its process say so";
  kill_parent("kube-apiserver-x");
  run_for(10s);
  EXPECT_TRUE(active());
  EXPECT_EQ(secret_on_disk(active_file), "one");
  run_parent("kube-apiserver-x");
  run_for(10s);
  EXPECT_FALSE(active());
  EXPECT_TRUE(inactive());
}

TEST_F(CheckpointerTest, ActivatesThoughTheApiIsUpAndKeepsTheActiveCopyFresh) {
  start_checkpointer();
  run_for(10s);
  kill_parent("kube-apiserver-x");
  run_for(10s);
  EXPECT_TRUE(active());
  set_secret("two");
  run_for(65s);
  EXPECT_EQ(secret_on_disk(active_file), "two");
}

TEST_F(CheckpointerTest, KeepsTheCopyUntilTheParentServes) {
  const std::string name = "kube-apiserver-x";
  Json pod = parent(name);
  pod["spec"]["containers"][0]["command"] = Json::array({"kube-apiserver", "--secure-port=6443", "--permit-port-sharing=true"});
  api.put(client::types::pods, pod);
  start_checkpointer();
  run_for(10s);
  kill_parent(name);
  run_for(10s);
  ASSERT_TRUE(active());
  Json copy = parent(name);
  copy["metadata"]["uid"] = "copy";
  copy["metadata"]["annotations"][std::string(checkpoint_of_annotation)] = name;
  record(std::move(copy), *start("node", "kube-apiserver"), true);
  world.register_program("begin-slowly", begin_slowly);
  record(pod, *start("node", "begin-slowly"), false);
  run_for(18s);
  EXPECT_TRUE(active()) << "the parent runs and does not serve";
  run_for(12s);
  EXPECT_FALSE(active());
}

TEST_F(CheckpointerTest, KeepsTheCopyBeyondTheGraceUntilTheNextParentServes) {
  const std::string name = "kube-apiserver-x", next_name = "kube-apiserver-y";
  const Json command = Json::array({"kube-apiserver", "--secure-port=6443", "--permit-port-sharing=true"});
  Json pod = parent(name), next = parent(next_name);
  pod["spec"]["containers"][0]["command"] = next["spec"]["containers"][0]["command"] = command;
  api.put(client::types::pods, pod);
  start_checkpointer();
  run_for(10s);
  kill_parent(name);
  run_for(10s);
  ASSERT_TRUE(active());
  api.erase(client::types::pods, "kube-system/" + name);
  api.put(client::types::pods, next);
  run_for(75s);
  EXPECT_TRUE(active()) << "the next one is on its way, and nobody else serves on this node";
  world.register_program("begin-slowly", begin_slowly);
  record(next, *start("node", "begin-slowly"), false);
  run_for(15s);
  EXPECT_TRUE(active()) << "it runs and does not serve";
  run_for(15s);
  EXPECT_FALSE(active());
}

TEST_F(CheckpointerTest, CheckpointsAStartingApiServerWithoutWaitingForItsAnswer) {
  const std::string name = "kube-apiserver-x";
  Json pod = parent(name), next = parent("kube-apiserver-y");
  pod["spec"]["containers"][0]["command"] = next["spec"]["containers"][0]["command"] = Json::array({"kube-apiserver", "--secure-port=6443", "--permit-port-sharing=true"});
  api.put(client::types::pods, pod);
  start_checkpointer({"--poll-interval=500ms", "--runtime-request-timeout=1s"});
  run_for(5s);
  kill_parent(name);
  run_for(5s);
  api.erase(client::types::pods, "kube-system/" + name);
  api.put(client::types::pods, next);
  world.register_program("begin-slowly", begin_slowly);
  record(next, *start("node", "begin-slowly"), false);
  run_for(900ms);
  EXPECT_TRUE(disk->exists("/etc/kubernetes/inactive-manifests/kube-system-kube-apiserver-y.json"));
  EXPECT_TRUE(active()) << "the old copy serves meanwhile";
}

TEST_F(CheckpointerTest, KeepsTheCopyBeyondTheGraceUntilTheNextParentHasOne) {
  const std::string name = "kube-apiserver-x";
  Json pod = parent(name), next = parent("kube-apiserver-y");
  pod["spec"]["containers"][0]["command"] = next["spec"]["containers"][0]["command"] = Json::array({"kube-apiserver", "--secure-port=6443", "--permit-port-sharing=true"});
  api.put(client::types::pods, pod);
  start_checkpointer();
  run_for(10s);
  api.refuse = [](const runtime::HttpRequest& request) { return request.path().find("/secrets/") == std::string_view::npos ? 0 : 500; };
  kill_parent(name);
  api.erase(client::types::pods, "kube-system/" + name);
  api.put(client::types::pods, next);
  world.register_program("begin-slowly", begin_slowly);
  record(next, *start("node", "begin-slowly"), false);
  run_for(120s);
  EXPECT_TRUE(inactive()) << "the next one serves, and its Secret cannot be read";
  api.refuse = nullptr;
  run_for(15s);
  EXPECT_FALSE(inactive());
}

TEST_F(CheckpointerTest, KeepsTheCopyOfTheLastApiServerUntilOneIsReadyElsewhere) {
  const std::string name = "kube-apiserver-x";
  Json pod = parent(name), other = parent("kube-apiserver-y");
  pod["spec"]["containers"][0]["command"] = other["spec"]["containers"][0]["command"] = Json::array({"kube-apiserver", "--secure-port=6443", "--permit-port-sharing=true"});
  other["spec"]["nodeName"] = "other";
  api.put(client::types::pods, pod);
  api.put(client::types::pods, other);
  start_checkpointer();
  run_for(10s);
  kill_parent(name);
  run_for(10s);
  api.erase(client::types::pods, "kube-system/" + name);
  run_for(3min);
  EXPECT_TRUE(active());
  other["status"]["conditions"] = Json::array({{{"type", "Ready"}, {"status", "True"}}});
  api.put(client::types::pods, other);
  run_for(10s);
  EXPECT_FALSE(active());
}

TEST_F(CheckpointerTest, RemovesAfterTheGraceAndNotASecondSooner) {
  start_checkpointer();
  run_for(10s);
  kill_parent("kube-apiserver-x");
  api.erase(client::types::pods, "kube-system/kube-apiserver-x");
  run_for(54s);
  EXPECT_TRUE(inactive());
  run_for(12s);
  EXPECT_FALSE(inactive());
  EXPECT_FALSE(active());
  EXPECT_FALSE(disk->exists("/etc/kubernetes/checkpoint-secrets/kube-system/kube-apiserver-x"));
}

TEST_F(CheckpointerTest, OneLateAnswerDoesNotBeginTheGraceAnew) {
  start_checkpointer();
  run_for(12s);
  kill_parent("kube-apiserver-x");
  api.erase(client::types::pods, "kube-system/kube-apiserver-x");
  run_for(36s);
  cut_api(true);  // for the look at 50 s
  run_for(4s);
  cut_api(false);
  run_for(33s);
  EXPECT_FALSE(inactive()) << "a minute after 15 s, and not after 55 s";
}

TEST_F(CheckpointerTest, AParentThatIsBackBeforeTheGraceIsOverKeepsItsCheckpoint) {
  start_checkpointer();
  run_for(10s);
  api.erase(client::types::pods, "kube-system/kube-apiserver-x");
  run_for(55s);
  api.put(client::types::pods, parent("kube-apiserver-x"));
  run_for(200s);
  EXPECT_TRUE(inactive());
}

TEST_F(CheckpointerTest, RemovesNothingOnDoubt) {
  start_checkpointer();
  run_for(10s);
  kill_parent("kube-apiserver-x");
  // An API server that has forgotten everything, this node included.
  const auto world_before = api.collections;
  api.collections.clear();
  run_for(300s);
  EXPECT_TRUE(disk->exists(inactive_file));
  EXPECT_TRUE(disk->exists(own_file));
  // One that answers with a past that had no such pod.
  api.collections = world_before;
  run_for(10s);
  api.all(client::types::pods).erase("kube-system/kube-apiserver-x");
  api.version = 50;
  run_for(300s);
  EXPECT_TRUE(disk->exists(inactive_file));
  // And an outage that outlasts the grace.
  cut_api(true);
  run_for(300s);
  EXPECT_TRUE(disk->exists(inactive_file));
}

TEST_F(CheckpointerTest, AnOlderAnswerChangesNoCopyEither) {
  set_secret("two");
  start_checkpointer();
  run_for(10s);
  api.version = 50;
  set_secret("one");
  run_for(100s);
  EXPECT_EQ(secret_on_disk(inactive_file), "two");
}

TEST_F(CheckpointerTest, ARestartDispelsNoDoubt) {
  SimProcess* first = start_checkpointer();
  run_for(10s);
  first->signal(runtime::Signal::kill);
  kill_parent("kube-apiserver-x");
  // A world without this node, at a higher version than any before.
  const auto world_before = api.collections;
  api.collections.clear();
  api.version += 1000;
  SimProcess* second = start_checkpointer();
  run_for(300s);
  EXPECT_TRUE(active()) << "nobody said that it is not wanted any more";
  EXPECT_TRUE(disk->exists(own_file));
  // And a past that knew this node, but not its pods of today; only who is asked for the node is up to date.
  second->signal(runtime::Signal::kill);
  api.collections = world_before;
  api.all(client::types::pods).clear();
  report_node();
  api.version = 50;
  start_checkpointer();
  run_for(300s);
  EXPECT_TRUE(active());
  EXPECT_TRUE(disk->exists(own_file));
}

TEST_F(CheckpointerTest, BelievesAWorldThatWasSetBackOnceItsKubeletLivesThere) {
  SimProcess* first = start_checkpointer();
  run_for(10s);
  first->signal(runtime::Signal::kill);
  kill_parent("kube-apiserver-x");
  api.all(client::types::pods).erase("kube-system/kube-apiserver-x");
  api.version = 50;
  start_checkpointer();
  run_for(100s);
  EXPECT_TRUE(active());
  report_node();
  api.version = 60;
  run_for(70s);
  EXPECT_FALSE(inactive());
  EXPECT_TRUE(disk->exists(own_file)) << "its parent is there";
}

TEST_F(CheckpointerTest, RemembersTheNewestAnswerOnDiskAndWritesItRarely) {
  SimProcess* first = start_checkpointer();
  run_for(10s);
  ASSERT_TRUE(disk->exists(newest_file));
  EXPECT_EQ(disk->status(newest_file).value().mode, 0600u);
  const std::string written = disk->read(newest_file).value();
  api.version += 1000;
  run_for(300s);
  EXPECT_EQ(disk->read(newest_file).value(), written) << "its pods are the same: no later answer can lack them";
  api.put(client::types::pods, parent("other-x"));
  run_for(10s);
  EXPECT_NE(disk->read(newest_file).value(), written);
  for (const char* junk : {"", "{", "[]", "{\"version\": \"none\"}"}) {
    first->signal(runtime::Signal::kill);
    warnings.clear();
    ASSERT_TRUE(disk->write(newest_file, junk));
    first = start_checkpointer();
    run_for(10s);
    ASSERT_EQ(warnings.size(), 1u) << junk;
    EXPECT_NE(warnings[0].find(newest_file), std::string::npos) << warnings[0];
    EXPECT_TRUE(inactive());
  }
}

TEST_F(CheckpointerTest, JunkAmongTheCheckpointsIsNamedOnceAndCostsNothing) {
  SimProcess* first = start_checkpointer();
  run_for(10s);
  first->signal(runtime::Signal::kill);
  const std::string whole = disk->read(inactive_file).value();
  ASSERT_TRUE(disk->write(inactive_file, whole.substr(0, whole.size() / 2)));
  Json bare = runtime::parse_json(whole).value();
  bare.erase("spec");
  bare["metadata"]["annotations"][std::string(checkpoint_of_annotation)] = "bare";
  ASSERT_TRUE(disk->write("/etc/kubernetes/inactive-manifests/kube-system-bare.json", bare.dump()));
  cut_api(true);
  kill_parent("kube-apiserver-x");
  warnings.clear();
  start_checkpointer();
  run_for(60s);
  EXPECT_FALSE(active());
  EXPECT_FALSE(disk->exists("/etc/kubernetes/manifests/kube-system-bare.json"));
  EXPECT_EQ(warnings.size(), 2u) << "one for each file, not for each look";
  // Somebody mends the file: all that it needs is still there.
  ASSERT_TRUE(disk->write(inactive_file, whole));
  run_for(10s);
  ASSERT_TRUE(active());
  EXPECT_EQ(secret_on_disk(active_file), "one");
}

TEST_F(CheckpointerTest, OnAFullDiskACopyStillGivesWayToItsParent) {
  start_checkpointer();
  run_for(10s);
  kill_parent("kube-apiserver-x");
  run_for(10s);
  ASSERT_TRUE(active());
  static_cast<runtime::sim::SimDisk*>(disk)->set_full("/etc/kubernetes");
  Json changed = parent("kube-apiserver-x");
  changed["metadata"]["labels"]["release"] = "a longer text than before";
  api.put(client::types::pods, changed);
  run_parent("kube-apiserver-x");
  run_for(10s);
  EXPECT_FALSE(active());
  EXPECT_TRUE(inactive());
  EXPECT_EQ(secret_on_disk(inactive_file), "one");
}

TEST_F(CheckpointerTest, AMissingSecretKeepsOnlyItsOwnPodFromACheckpoint) {
  Json other = parent("other-x");
  other["spec"]["volumes"][0]["secret"]["secretName"] = "absent";
  api.put(client::types::pods, other);
  run_parent("other-x");
  start_checkpointer();
  run_for(10s);
  EXPECT_TRUE(inactive());
  EXPECT_FALSE(disk->exists("/etc/kubernetes/inactive-manifests/kube-system-other-x.json"));
  bool told = false;
  for (const auto& [key, event] : api.all(client::types::events)) told = told || runtime::text_at(event, {"message"}).find("secret absent") != std::string::npos;
  EXPECT_TRUE(told);
}

TEST_F(CheckpointerTest, AMissingSecretThatIsOptionalKeepsNoPodFromACheckpoint) {
  constexpr char copy[] = "/etc/kubernetes/inactive-manifests/kube-system-other-x.json";
  Json other = parent("other-x");
  other["spec"]["volumes"][0]["secret"] = {{"secretName", "later"}, {"optional", true}};
  api.put(client::types::pods, other);
  run_parent("other-x");
  start_checkpointer();
  run_for(10s);
  ASSERT_TRUE(disk->exists(copy));
  EXPECT_TRUE(runtime::parse_json(disk->read(copy).value()).value()["spec"]["volumes"][0].contains("emptyDir"));
  Json secret;
  secret["metadata"] = {{"name", "later"}, {"namespace", "kube-system"}};
  secret["data"]["tls.key"] = runtime::base64_encode("here now");
  api.put(client::types::secrets, secret);
  run_for(5min);
  EXPECT_EQ(secret_on_disk(copy), "here now");
}

/// As after a power cut that outlasts them: what a machine renewed by itself is not given up for what lies in the API.
TEST_F(CheckpointerTest, CertificatesThatHaveRunOutReplaceNoneOnDisk) {
  runtime::Pki& pki = start("node", "kube-apiserver")->pki();
  const runtime::KeyPair authority = pki.make_ca("kubernetes", 1000h).value();
  const auto issue = [&](Duration lifetime) {
    runtime::CertificateSpec spec;
    spec.lifetime = lifetime;
    return pki.issue(authority, spec).value().certificate_pem;
  };
  const auto store = [&](const std::string& certificate) {
    Json secret;
    secret["metadata"] = {{"name", "kube-apiserver"}, {"namespace", "kube-system"}};
    secret["data"]["tls.crt"] = runtime::base64_encode(certificate);
    api.put(client::types::secrets, secret);
  };
  const auto on_disk = [&] {
    const Json pod = runtime::parse_json(disk->read(inactive_file).value()).value();
    return disk->read(runtime::text_at(pod["spec"]["volumes"][0], {"hostPath", "path"}) + "/tls.crt").value();
  };
  const std::string good = issue(10h), next = issue(20h);
  store(good);
  start_checkpointer();
  run_for(10s);
  EXPECT_EQ(on_disk(), good);
  store(issue(-1min));
  run_for(5min);
  EXPECT_EQ(on_disk(), good);
  store(next);
  run_for(5min);
  EXPECT_EQ(on_disk(), next);
}

TEST_F(CheckpointerTest, ASecondOneOnTheNodeWritesNothingUntilTheFirstIsGone) {
  SimProcess* first = start_checkpointer();
  run_for(10s);
  start_checkpointer();
  run_for(10s);
  ASSERT_TRUE(disk->remove(inactive_file));
  first->signal(runtime::Signal::stop);
  run_for(30s);
  EXPECT_FALSE(inactive()) << "the second one wrote while the first held the lock";
  first->signal(runtime::Signal::kill);
  run_for(10s);
  EXPECT_TRUE(inactive());
}

TEST_F(CheckpointerTest, UnscheduledItRemovesTheOthersFirstAndItselfLast) {
  start_checkpointer();
  run_for(10s);
  api.erase(client::types::pods, "kube-system/pod-checkpointer-x");
  bool ever_alone = false;
  for (int second = 0; second < 75; ++second) {
    run_for(1s);
    ever_alone = ever_alone || (inactive() && !disk->exists(own_file));
  }
  EXPECT_FALSE(ever_alone);
  EXPECT_FALSE(inactive());
  EXPECT_FALSE(disk->exists(own_file));
  EXPECT_FALSE(disk->exists(newest_file));
}

TEST_F(CheckpointerTest, ASuccessorThatCameAndWentHasAGraceOfItsOwn) {
  start_checkpointer();
  run_for(10s);
  api.erase(client::types::pods, "kube-system/pod-checkpointer-x");
  api.put(client::types::pods, parent("pod-checkpointer-y"));
  run_for(40s);
  api.erase(client::types::pods, "kube-system/pod-checkpointer-y");
  run_for(45s);
  EXPECT_TRUE(inactive());
  run_for(30s);
  EXPECT_FALSE(inactive());
}

TEST_F(CheckpointerTest, ReplacedByAnotherItRemovesOnlyItself) {
  start_checkpointer();
  run_for(10s);
  api.erase(client::types::pods, "kube-system/pod-checkpointer-x");
  api.put(client::types::pods, parent("pod-checkpointer-y"));
  for (int second = 0; second < 75; ++second) {
    run_for(1s);
    EXPECT_TRUE(inactive() || active()) << "after " << second << " s";
  }
  EXPECT_FALSE(disk->exists(own_file));
}

TEST_F(CheckpointerTest, RebootedWithoutAnApiServerItStartsWhatItHasOnDisk) {
  start_checkpointer();
  run_for(10s);
  cut_api(true);
  world.machine("node")->power_off();
  run_for(5s);
  world.machine("node")->power_on();
  start_checkpointer();  // the kubelet finds its copy among the static pods
  run_for(10s);
  EXPECT_TRUE(active());
}

TEST_F(CheckpointerTest, RescuesADeploymentWhoseLastPodIsGoneOnceAndStepsBackWhenItRuns) {
  Json deployment;
  deployment["metadata"] = {{"name", "kube-scheduler"}, {"namespace", "kube-system"}};
  deployment["spec"] = {{"replicas", 2}, {"selector", {{"matchLabels", {{"component", "kube-scheduler"}}}}}};
  deployment["spec"]["template"]["spec"]["containers"] = Json::array({{{"name", "c"}, {"image", "i"}}});
  api.put(client::types::deployments, deployment);
  start_checkpointer({"--rescue=kube-scheduler"});
  run_for(25s);
  EXPECT_EQ(api.get(client::types::pods, "kube-system/kube-scheduler-rescue"), nullptr);
  run_for(15s);
  const Json* rescue = api.get(client::types::pods, "kube-system/kube-scheduler-rescue");
  ASSERT_NE(rescue, nullptr);
  EXPECT_EQ(runtime::text_at(*rescue, {"spec", "nodeName"}), "node");
  EXPECT_TRUE(runtime::text_at(*rescue, {"metadata", "labels", "component"}).empty()) << "the Deployment must not count it";
  Json own;
  own["metadata"] = {{"name", "kube-scheduler-abc"}, {"namespace", "kube-system"}, {"labels", {{"component", "kube-scheduler"}}}};
  own["status"]["conditions"] = Json::array({{{"type", "Ready"}, {"status", "True"}}});
  api.put(client::types::pods, own);
  run_for(45s);
  rescue = api.get(client::types::pods, "kube-system/kube-scheduler-rescue");
  EXPECT_TRUE(rescue == nullptr || client::is_deleting(*rescue));
}

TEST(RescuePod, LeavesTheHostsPortToTheDeploymentsOwnPods) {
  const Json deployment = Json::parse(R"({
    "metadata": {"name": "kube-scheduler", "namespace": "kube-system"},
    "spec": {"template": {"spec": {"containers": [{
      "name": "kube-scheduler", "command": ["kube-scheduler", "--secure-port=10259", "--v=3"], "ports": [{"containerPort": 10259, "hostPort": 10259}],
      "livenessProbe": {"httpGet": {"port": 10259, "path": "/healthz"}}}]}}}})");
  const auto pod = rescue_pod(deployment, "node");
  ASSERT_TRUE(pod);
  EXPECT_EQ(pod.value()["spec"]["containers"], Json::parse(R"([{
      "name": "kube-scheduler", "command": ["kube-scheduler", "--secure-port=20259", "--v=3"], "ports": [{"containerPort": 20259, "hostPort": 20259}],
      "livenessProbe": {"httpGet": {"port": 20259, "path": "/healthz"}}}])"));
}

}  // namespace
}  // namespace skidpad::controllers::checkpointer
