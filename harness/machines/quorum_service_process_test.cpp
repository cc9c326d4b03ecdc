// The provider's repair of a quorum, on a node that is reached by ssh and runs a real etcd from kubeadm's manifest.
#include "harness/machines/quorum_service.hpp"

#include <gtest/gtest.h>

#include "harness/machines/node_machines_testing.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::machines {
namespace {

using namespace std::chrono_literals;

/// The kubelet is a script that reads commands from YAML or indented JSON, runs a restore first, and names logs by restarts.
constexpr const char* node_with_static_etcd =
    R"SH(mkdir /run/etc && cp -a /etc/. /run/etc && mount --bind /run/etc /etc && mkdir -p /etc/kubernetes/manifests &&
mount -t tmpfs -o size=500m tmpfs /var/lib/etcd || exit
echo 'kind: Pod' >/etc/kubernetes/manifests/kube-apiserver.yaml
cat >/etc/kubernetes/manifests/etcd.yaml <<'END'
spec:
  containers:
  - command:
    - etcd
    - --advertise-client-urls=http://10.77.0.11:2379
    - --data-dir=/var/lib/etcd
    - --election-timeout=100
    - --heartbeat-interval=10
    - --initial-advertise-peer-urls=http://10.77.0.11:2380
    - --initial-cluster=node-1=http://10.77.0.11:2380
    - --listen-client-urls=http://127.0.0.1:2379,http://10.77.0.11:2379
    - --listen-peer-urls=http://10.77.0.11:2380
    - --name=node-1
    name: etcd
END
cat >/usr/local/kubelet <<'END'
command_of() { echo "$pod" | sed -n "/^ *\"$1\",/,/]/p; /^ *- $1\$/,/name:/s/^ *- //p" | tr -d '"]' | sed 's/,$//'; }
while sleep 0.05; do
  now=$(cat /etc/kubernetes/manifests/etcd.yaml)
  if [ "$now" != "$pod" ]; then
    kill -9 "$pid" && wait "$pid"
    pod=$now pid= restarts=0
    logs=/var/lib/kubelet/log/pods/etcd/$(echo "$pod" | sed -n 's/.*"name": "\(quorum[^"]*\).*/\1/p' | tail -n 1)
    mkdir -p "$logs"
    $(command_of etcdctl)
  fi
  [ -z "$pod" ] || kill -0 "$pid" || { $(command_of etcd) >"$logs/$restarts.log" 2>&1 & pid=$! restarts=$((restarts + 1)); }
done
END
setsid sh /usr/local/kubelet >/dev/null 2>&1 &)SH";

class QuorumServiceTest : public ::testing::Test {
 protected:
  void SetUp() override {
    if (const std::string reason = testing::why_no_machines(); !reason.empty()) GTEST_SKIP() << reason;
    nodes_.emplace(1);
    nodes_->on(1, node_with_static_etcd);
    runtime::RealRuntimeOptions quiet;
    quiet.log_level = runtime::LogLevel::error;
    runtime_.emplace(quiet);
    NodeBackendOptions options;
    options.run_id = "test-1";
    options.state_directory = nodes_->directory() + "/state";
    backend_ = make_node_backend(*runtime_, nodes_->inventory(), options);
    ASSERT_TRUE(runtime_->run_until_complete(backend_->prepare()));
    Machine survivor;
    survivor.spec.name = "node-1";
    survivor.state = MachineState::running;
    service_.emplace(*runtime_, *backend_, [survivor] { return std::vector{survivor}; });
  }

  /// "ok" or the error's code.
  std::string post(const std::string& path, const std::string& body = "") {
    runtime::HttpRequest request;
    request.method = "POST";
    request.target = "/v1/quorum/" + path;
    request.body = body;
    const auto answer = runtime_->run_until_complete(service_->respond(request));
    if (answer) state_ = answer.value();
    return answer ? "ok" : std::string(runtime::name(answer.error().code));
  }
  std::string begin(std::vector<std::string> voters) {
    return post("begin", to_json(QuorumReport{state_.attempt, std::move(voters), state_.revision, {"node-1"}}).dump());
  }
  void advance_to(RepairStage stage, bool from_snapshot) {
    for (int tries = 0; state_.stage != stage || state_.from_snapshot != from_snapshot; ++tries) {
      ASSERT_EQ(post("advance"), "ok");
      ASSERT_LT(tries, 500) << to_json(state_);
    }
  }
  /// Repeats the command until it succeeds.
  std::string etcdctl(const std::string& command, int port = 2379) {
    return nodes_->on(1, "for try in $(seq 100); do etcdctl --endpoints=10.77.0.11:" + std::to_string(port) + " --command-timeout=300ms " +
                             command + " 2>/dev/null && break; sleep 0.1; done");
  }
  std::string manifests() { return nodes_->on(1, "find /etc/kubernetes -type f -exec cksum {} + | sort"); }

  std::optional<testing::TestMachines> nodes_;
  std::optional<runtime::RealRuntime> runtime_;
  std::unique_ptr<NodeBackend> backend_;
  std::optional<QuorumService> service_;
  QuorumState state_;
};

TEST_F(QuorumServiceTest, RepairsFromTheSurvivorAndThenFromASnapshot) {
  const std::string read = "get key --print-value-only", before = manifests();
  ASSERT_EQ(etcdctl("put key old"), "OK");
  etcdctl("snapshot save /run/snapshot.db");
  const std::string snapshot = runtime_->run_until_complete(backend_->read_file("node-1", "/run/snapshot.db")).value();
  EXPECT_EQ(post("voters", R"({"voters":["node-1"],"revision":2})"), "ok");
  EXPECT_EQ(post("snapshot?revision=2&version=3.4.23", snapshot.substr(512)), "invalid");
  EXPECT_EQ(post("snapshot?revision=2&version=3.4.23", snapshot), "ok");
  etcdctl("put key new");
  EXPECT_EQ(begin({"node-1"}), "forbidden");

  // A voter that never starts takes the quorum away.
  etcdctl("member add gone --peer-urls=http://10.77.0.11:2390");
  ASSERT_EQ(begin({"node-1", "gone"}), "ok");
  EXPECT_EQ(begin({"node-1", "gone"}), "conflict");
  ASSERT_NO_FATAL_FAILURE(advance_to(RepairStage::isolated, false));
  EXPECT_EQ(etcdctl(read, repair_client_port), "new");
  EXPECT_EQ(nodes_->on(1, "ls /etc/kubernetes/manifests"), "etcd.yaml");
  const Json isolated = Json::parse(nodes_->on(1, "cat /etc/kubernetes/manifests/etcd.yaml"));
  EXPECT_EQ(runtime::text_at(isolated, {"metadata", "name"}), "quorum-repair-2-1")
      << "a kubelet delays a pod that has its predecessor's name";
  ASSERT_EQ(post("finish", R"({"attempt":1,"restored_revision":3,"raised_to":4})"), "ok");
  ASSERT_NO_FATAL_FAILURE(advance_to(RepairStage::none, false));
  EXPECT_EQ(etcdctl(read), "new");
  EXPECT_EQ(manifests(), before);

  nodes_->on(1, "cd /var/lib/etcd/member/snap && rm db && yes | head -c 32768 >db");
  ASSERT_EQ(begin({"node-1", "gone"}), "ok");
  ASSERT_NO_FATAL_FAILURE(advance_to(RepairStage::isolated, true));
  EXPECT_EQ(etcdctl(read, repair_client_port), "old");
  EXPECT_EQ(post("finish", R"({"attempt":2,"restored_revision":2,"raised_to":5})"), "conflict");
  ASSERT_EQ(post("finish", R"({"attempt":3,"restored_revision":2,"raised_to":5})"), "ok");
  ASSERT_NO_FATAL_FAILURE(advance_to(RepairStage::none, true));
  EXPECT_TRUE(runtime_->run_until_complete(backend_->take_back()));
  EXPECT_EQ(etcdctl(read), "old");
  EXPECT_EQ(manifests(), before);
  EXPECT_EQ(nodes_->on(1, "head -n 1 /var/lib/etcd/quorum-repair-*/replaced/snap/db"), "y") << "the damaged data is kept";
}

}  // namespace
}  // namespace skidpad::machines
