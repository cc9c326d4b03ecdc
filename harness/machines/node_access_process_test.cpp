#include "harness/machines/node_access.hpp"

#include "harness/client/etcd/etcd_client.hpp"
#include "harness/machines/node_tunnel.hpp"
#include "harness/machines/nodes_fixture_testing.hpp"

namespace skidpad::machines {
namespace {

class NodeLogin : public testing::NodesFixture<1> {
 protected:
  /// The user and port that a command sees. The configuration is mounted in this test's own namespace.
  std::string login(const std::string& configuration, std::uint16_t port = 0, const std::string& user = "") {
    auto& ssh = std::get<SshAccess>(inventory_[0].access);
    ssh.host = "alias";
    ssh.port = port;
    ssh.user = user;
    testing::shell("mount --bind " + write_program("config", "Host alias\nHostName 10.77.0.11\nHostKeyAlias 10.77.0.11\n" + configuration) +
                   " /etc/ssh/ssh_config");
    const auto access = make_node_access(runtime_, inventory_[0], machines_->directory());
    const auto seen = done(access->run({"/bin/sh", "-c", "printf %s $USER:${SSH_CONNECTION##* }"}, "", std::chrono::minutes(1)));
    runtime_.run_until_complete(access->disconnect());
    testing::shell("umount /etc/ssh/ssh_config");
    return seen ? seen.value().output : seen.error().message;
  }
};

TEST_F(NodeLogin, TakesFromTheConfigurationWhatTheInventoryLeavesOut) {
  machines_->on(1, "sed 's/sshd -f/sshd -p 2222 -f/' /usr/local/boot | sh; cp " + write_program("sudo", "shift 2; exec \"$@\"") +
                       " /usr/local/bin; " +
                       "{ cat /etc/passwd; echo tester::1234:1234::/:/bin/sh; } >/run/passwd; mount --bind /run/passwd /etc/passwd");
  EXPECT_EQ(login("Port 2222\nUser tester"), "tester:2222");
  EXPECT_EQ(login("Port 2222\nUser tester", 22, "root"), "root:22");
  EXPECT_EQ(login("Port 23\nUser stranger"), "root:22") << "as older inventories mean it";
}

TEST_F(NodeLogin, IsAwaitedAfterPowerOnAsLongAsTheInventorySays) {
  inventory_[0].power_off = machines_->power_off(1);
  inventory_[0].power_on = {"true"};
  inventory_[0].boot_timeout = std::chrono::milliseconds(1);
  ASSERT_EQ(error_of(start().power_off("node-1")), "");
  Machine machine;
  machine.spec.name = "node-1";
  EXPECT_THAT(error_of(backend_->power_on(machine)), ::testing::HasSubstr("does not answer after 1ms"));
  EXPECT_NE(error_of(backend_->take_back()), "");
  backend_.reset();
}

/// etcd as k3s and RKE2 configure it: HTTPS with client certificates, on the loopback device only.
class NodeTunnelToEtcd : public testing::NodesFixture<1> {
 protected:
  void start_etcd() const {
    machines_->on(
        1, "cd " + machines_->directory() + R"SH(; setsid etcd --data-dir=/var/lib/etcd --heartbeat-interval=10 --election-timeout=100 \
  --listen-client-urls=https://127.0.0.1:2382 --advertise-client-urls=https://10.77.0.11:2379 \
  --client-cert-auth --trusted-ca-file=crt --cert-file=crt --key-file=key >/run/etcd.log 2>&1 </dev/null &)SH");
  }
  Task<std::string> read_when_up(client::EtcdClient& etcd) {
    for (int tries = 1;; ++tries) {
      const auto read = co_await etcd.get("key");
      if (read || tries == 300) co_return read ? "" : read.error().message;
      co_await runtime_.sleep_for(std::chrono::milliseconds(100));
    }
  }
};

TEST_F(NodeTunnelToEtcd, CarriesTlsAndOutlivesARestartOfTheNode) {
  const std::string here = "cd " + machines_->directory() + " && ";
  testing::shell(here +
                 "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=etcd -addext subjectAltName=IP:10.77.0.11 "
                 "-keyout key -out crt 2>&1");
  machines_->on(1, "mount -t tmpfs -o size=300m tmpfs /var/lib/etcd");
  start_etcd();
  client::EtcdClientOptions options;
  options.endpoints = {{"10.77.0.11", 2379}};
  const std::string certificate = testing::shell(here + "cat crt");
  options.tls =
      runtime::TlsClientOptions{.ca_pem = certificate, .certificate_pem = certificate, .key_pem = testing::shell(here + "cat key")};
  const auto tunnel = done(NodeTunnel::open(runtime_, inventory_[0], 2382, options_.state_directory));
  ASSERT_TRUE(tunnel) << tunnel.error().message;
  runtime_.network().redirect(options.endpoints[0], tunnel.value()->entrance());
  client::EtcdClient etcd(runtime_, options);
  ASSERT_EQ(done(read_when_up(etcd)), "");
  EXPECT_EQ(error_of(etcd.put(client::PutRequest("key", std::string(300'000, 'x')))), "");
  machines_->on(1, "kill -9 -1");
  EXPECT_NE(error_of(etcd.status(options.endpoints[0])), "");
  machines_->on(1, "sh /usr/local/boot");
  start_etcd();
  EXPECT_EQ(done(read_when_up(etcd)), "");
}

}  // namespace
}  // namespace skidpad::machines
