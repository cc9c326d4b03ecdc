// A quorum that is lost for good and restored as a distribution has it: with real etcd for kubeadm, with programs that write down their
// calls for k3s.
#include <gtest/gtest.h>

#include "harness/machines/node_machines_testing.hpp"
#include "harness/machines/node_member.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::machines {
namespace {

using namespace std::chrono_literals;
using testing::TestMachines;

/// Runs what the file says as long as it says so, as a kubelet does with a static pod.
constexpr const char* small_kubelet =
    R"SH(mkdir /run/etc && cp -a /etc/. /run/etc && mount --bind /run/etc /etc && mkdir -p /etc/kubernetes/manifests
mount -t tmpfs -o size=300m tmpfs /var/lib/etcd
cat >/usr/local/kubelet <<'END'
manifest=/etc/kubernetes/manifests/etcd.yaml last= pid=
while :; do
  sum=$(cksum "$manifest" 2>/dev/null)
  [ -z "$pid" ] || kill -0 "$pid" 2>/dev/null || last= pid=
  if [ "$sum" != "$last" ]; then
    [ -z "$pid" ] || { kill "$pid"; wait "$pid"; }
    pid= last=$sum
    [ -z "$sum" ] || { set -- $(sed -n 's/^ *- //p' "$manifest"); "$@" >>/run/etcd.log 2>&1 & pid=$!; }
  fi
  sleep 0.2
done
END
)SH";

class NodeMemberTest : public ::testing::Test {
 protected:
  void SetUp() override {
    const std::string reason = testing::why_no_machines();
    if (!reason.empty()) GTEST_SKIP() << reason;
    machines_ = std::make_unique<TestMachines>(3);
    runtime::RealRuntimeOptions quiet;
    quiet.log_level = runtime::LogLevel::error;
    runtime_ = std::make_unique<runtime::RealRuntime>(quiet);
  }
  void start_backend() {
    NodeBackendOptions options;
    options.run_id = "test-1";
    options.state_directory = machines_->directory() + "/state";
    options.contact_lost_after = 60s;
    backend_ = make_node_backend(*runtime_, machines_->inventory(), options);
    const Result<void> prepared = done(backend_->prepare());
    ASSERT_TRUE(prepared) << prepared.error().message;
  }
  template <class T>
  T done(Task<T> task) {
    return runtime_->run_until_complete(std::move(task));
  }
  std::string step(int machine, MemberStep step, const std::string& initial_cluster = "") {
    auto changed = done(backend_->change_member("node-" + std::to_string(machine), MemberChange{step, initial_cluster, "10.77.0.11"}));
    EXPECT_TRUE(changed) << word_of(step) << " on node-" << machine << ": " << changed.error().message;
    return changed ? changed.value() : "";
  }
  std::string etcdctl(int machine, const std::string& command) {
    return machines_->on(
        machine, "ETCDCTL_API=3 etcdctl --endpoints=http://10.77.0.1" + std::to_string(machine) + ":2379 --command-timeout=2s " + command);
  }
  /// Signs of life go on while we wait in the loop of events.
  std::string wait_for(int machine, const std::string& command, const std::string& wanted) {
    std::string said;
    for (int tries = 0; tries < 100 && said.find(wanted) == std::string::npos; ++tries) {
      done(pause());
      said = etcdctl(machine, command);
    }
    return said;
  }
  Task<bool> pause() {
    co_await runtime_->sleep_for(300ms);
    co_return true;
  }

  std::unique_ptr<TestMachines> machines_;
  std::unique_ptr<runtime::RealRuntime> runtime_;
  std::unique_ptr<NodeBackend> backend_;
};

TEST_F(NodeMemberTest, RestoresAQuorumAsKubeadmHasItOrBringsTheOldOneBack) {
  std::string all;
  for (int machine = 1; machine <= 3; ++machine) {
    all +=
        (machine > 1 ? "," : "") + std::string("node-") + std::to_string(machine) + "=http://10.77.0.1" + std::to_string(machine) + ":2380";
  }
  for (int machine = 1; machine <= 3; ++machine) {
    const std::string name = "node-" + std::to_string(machine), address = "http://10.77.0.1" + std::to_string(machine);
    machines_->on(machine, small_kubelet);
    machines_->on(
        machine,
        "cat >/etc/kubernetes/manifests/etcd.yaml <<'END'\nspec:\n  containers:\n  - command:\n    - etcd\n    - --advertise-client-urls=" +
            address + ":2379\n    - --data-dir=/var/lib/etcd\n    - --initial-advertise-peer-urls=" + address +
            ":2380\n    - --initial-cluster=" + all + "\n    - --listen-client-urls=" + address +
            ":2379\n    - --listen-peer-urls=" + address + ":2380\n    - --name=" + name +
            "\nEND\nsed -i 's/^  - command:$/  # command/' /etc/kubernetes/manifests/etcd.yaml; setsid sh /usr/local/kubelet >/dev/null "
            "2>&1 &");
  }
  ASSERT_NE(wait_for(1, "put key before", "OK").find("OK"), std::string::npos) << machines_->on(1, "tail -n 5 /run/etcd.log");
  wait_for(3, "get key", "before");
  const std::string manifest = machines_->on(2, "cat /etc/kubernetes/manifests/etcd.yaml");
  start_backend();

  // Given up: the old cluster comes back whole.
  EXPECT_EQ(step(2, MemberStep::lose), "node-2=http://10.77.0.12:2380");
  step(3, MemberStep::lose);
  EXPECT_EQ(etcdctl(1, "put key never").find("OK"), std::string::npos) << "without a quorum nobody writes";
  Result<void> taken = done(backend_->take_back());
  ASSERT_TRUE(taken) << taken.error().message;
  EXPECT_NE(wait_for(2, "put key after", "OK").find("OK"), std::string::npos);

  // Carried out: one goes on, and the others join it.
  start_backend();
  std::map<int, std::string> lost;
  for (const int machine : {2, 3}) lost[machine] = step(machine, MemberStep::lose);
  step(1, MemberStep::reset);
  EXPECT_NE(wait_for(1, "get key", "after").find("after"), std::string::npos) << machines_->on(1, "tail -n 5 /run/etcd.log");
  step(1, MemberStep::settle);
  EXPECT_NE(wait_for(1, "get key", "after").find("after"), std::string::npos);
  std::string cluster = "node-1=http://10.77.0.11:2380";
  for (const int machine : {2, 3}) {
    const std::string name = "node-" + std::to_string(machine);
    EXPECT_NE(
        wait_for(1, "member add " + name + " --peer-urls=http://10.77.0.1" + std::to_string(machine) + ":2380", "added").find("added"),
        std::string::npos);
    cluster += "," + lost[machine];
    step(machine, MemberStep::join, cluster);
    EXPECT_NE(wait_for(machine, "get key", "after").find("after"), std::string::npos) << machines_->on(machine, "tail -n 5 /run/etcd.log");
    step(machine, MemberStep::settle);
    EXPECT_NE(wait_for(machine, "get key", "after").find("after"), std::string::npos);
  }
  for (int machine = 1; machine <= 3; ++machine) step(machine, MemberStep::keep);
  taken = done(backend_->take_back());
  EXPECT_TRUE(taken) << taken.error().message;
  EXPECT_EQ(machines_->on(2, "cat /etc/kubernetes/manifests/etcd.yaml"), manifest);
  for (int machine = 1; machine <= 3; ++machine) {
    EXPECT_EQ(machines_->on(machine, "ls -d /var/lib/etcd/*skidpad* /etc/kubernetes/skidpad* /run/skidpad /var/lib/skidpad 2>/dev/null"),
              "");
  }
  EXPECT_EQ(etcdctl(3, "member list | grep -c started"), "3");
}

/// As k3s's installer writes it for a server that joined another. Systemd is played by a script, which writes down its calls as k3s does.
constexpr const char* server_of_k3s = R"SH(mkdir -p /var/lib/rancher/k3s/server/db/etcd/member /var/lib/rancher/k3s/server/db/snapshots
echo old >/var/lib/rancher/k3s/server/db/etcd/name
cat >/run/k3s.service <<'END'
[Service]
ExecStartPre=-/sbin/modprobe overlay
ExecStart=/usr/local/bin/k3s \
    server \
	'--server' \
	'https://10.77.0.12:6443' \
	'--node-label' \
	'rack=a 1' \

END
cat >/usr/local/bin/k3s <<'END'
#!/bin/sh
for word; do printf '[%s]' "$word" >>/run/calls; done
echo >>/run/calls
END
cat >/usr/local/bin/systemctl <<'END'
#!/bin/sh
[ "$1" != cat ] || exec cat /run/k3s.service
echo "systemctl $*" >>/run/calls
END
chmod 755 /usr/local/bin/*)SH";

TEST_F(NodeMemberTest, ResetsAServerOfK3sThatOnceJoinedAndTellsAnotherWhereToJoin) {
  for (const int machine : {1, 2}) machines_->on(machine, server_of_k3s);
  const std::string unit = "[server][--server][https://10.77.0.12:6443][--node-label][rack=a 1]";
  start_backend();
  EXPECT_EQ(step(2, MemberStep::lose), "");
  EXPECT_EQ(machines_->on(2, "ls /var/lib/rancher/k3s/server/db; cat /run/calls"), "etcd.skidpad-test-1\nsnapshots\nsystemctl stop k3s");
  step(1, MemberStep::reset);
  EXPECT_EQ(machines_->on(1, "cat /run/calls"),
            "systemctl stop k3s\n" + unit + "[--cluster-reset][--server=]\nsystemctl start --no-block k3s");
  machines_->on(2, ": >/run/calls");
  step(2, MemberStep::join);
  EXPECT_EQ(machines_->on(2, "cat /run/calls"), "systemctl daemon-reload\nsystemctl start --no-block k3s");
  EXPECT_EQ(machines_->on(2, "eval \"$(sed -n 's/^ExecStart=//p' /run/systemd/system/k3s.service.d/*)\"; tail -n 1 /run/calls"),
            unit + "[--server=https://10.77.0.11:6443][--token-file=/var/lib/rancher/k3s/server/token]");
  machines_->on(2, "mkdir /var/lib/rancher/k3s/server/db/etcd; echo new >/var/lib/rancher/k3s/server/db/etcd/name");
  for (const int machine : {1, 2}) step(machine, MemberStep::settle), step(machine, MemberStep::keep);
  const Result<void> taken = done(backend_->take_back());
  EXPECT_TRUE(taken) << taken.error().message;
  EXPECT_EQ(machines_->on(2, "ls /var/lib/rancher/k3s/server/db /run/systemd/system; cat /var/lib/rancher/k3s/server/db/etcd/name"),
            "/run/systemd/system:\n\n/var/lib/rancher/k3s/server/db:\netcd\nsnapshots\nnew");
}

}  // namespace
}  // namespace skidpad::machines
