// What a machine does for itself after a long power cut: certificates that have run out, and an address that has changed.
#include <gtest/gtest.h>

#include "controllers/bootstrapper/machine_address.hpp"
#include "controllers/bootstrapper/node_certificates.hpp"
#include "harness/runtime/authority.hpp"
#include "harness/runtime/sim/sim_disk.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::controllers::bootstrapper {
namespace {

using runtime::CertificateSpec;
using runtime::KeyPair;
using namespace std::chrono_literals;

class MachineTest : public ::testing::Test {
 protected:
  void put(const std::string& path, const std::string& text, unsigned mode = 0644) {
    ASSERT_TRUE(disk.make_directories(runtime::parent_path(path)));
    ASSERT_TRUE(disk.write(path, text, mode));
  }
  void put_pair(const std::string& path, const KeyPair& pair) {
    put(path + ".crt", pair.certificate_pem);
    put(path + ".key", pair.key_pem, 0600);
  }
  KeyPair issue(const KeyPair& authority, const std::string& address = "") {
    CertificateSpec spec;
    spec.common_name = "someone";
    spec.organizations = {"group"};
    if (!address.empty()) spec.ip_addresses = {address, "127.0.0.1"};
    spec.lifetime = 100h;
    return pki->issue(authority, spec).value();
  }
  runtime::CertificateFacts facts_of(const std::string& path) { return pki->read_certificate(disk.read(path).value()).value(); }
  std::vector<std::string> renew(NodeCertificates options = {}) {
    options.lifetime = 100h;
    auto look = renew_node_certificates(disk, *pki, now, options);
    EXPECT_TRUE(look);
    lost = look.value().lost;
    return look.value().renewed;
  }

  runtime::WallTime now = runtime::WallTime(1000h);
  std::unique_ptr<runtime::Pki> pki = runtime::sim::make_sim_pki([this] { return now; }, runtime::Random(1));
  runtime::sim::SimDisk simulated{[this] { return now; }};
  runtime::Disk& disk = simulated;
  KeyPair cluster = runtime::make_authority(*pki, "kubernetes", 10000h).value();
  KeyPair etcd = pki->make_ca("etcd-ca", 10000h).value();
  std::vector<std::string> lost;
};

TEST_F(MachineTest, RenewsEachCertificateByItsOwnAuthority) {
  put_pair("/etc/kubernetes/pki/ca", cluster);
  put_pair("/etc/kubernetes/pki/etcd/ca", etcd);
  put_pair("/etc/kubernetes/pki/apiserver", issue(runtime::authorities_in(cluster).front(), "10.0.0.1"));
  put_pair("/etc/kubernetes/pki/apiserver-etcd-client", issue(etcd));
  put_pair("/etc/kubernetes/pki/front-proxy-client", issue(pki->make_ca("front-proxy-ca", 10000h).value()));
  const KeyPair kubelet = issue(runtime::authorities_in(cluster).front());
  put("/var/lib/kubelet/pki/kubelet-client-current.pem", kubelet.certificate_pem + kubelet.key_pem, 0600);
  put("/etc/kubernetes/pki/sa.pub", "no certificate");
  now += 60h;
  EXPECT_TRUE(renew().empty());
  now += 10h;
  EXPECT_EQ(renew(), (std::vector<std::string>{"/etc/kubernetes/pki/apiserver-etcd-client.crt", "/etc/kubernetes/pki/apiserver.crt"}))
      << "a kubelet renews its own";
  EXPECT_TRUE(lost.empty()) << "two thirds of its life over is no loss";
  const auto issuer_of = [this](const std::string& path) {
    return Json::parse(disk.read(path).value().substr(28, disk.read(path).value().find("\n-----END") - 28))["issuer"];
  };
  EXPECT_EQ(issuer_of("/etc/kubernetes/pki/apiserver-etcd-client.crt"), issuer_of("/etc/kubernetes/pki/etcd/ca.crt"));
  const auto serving = facts_of("/etc/kubernetes/pki/apiserver.crt");
  EXPECT_EQ(serving.not_after, now + 100h);
  EXPECT_EQ(serving.ip_addresses, (std::vector<std::string>{"10.0.0.1", "127.0.0.1"}));
  EXPECT_EQ(serving.organizations, std::vector<std::string>{"group"});
  now += 31h;
  EXPECT_EQ(renew(), std::vector<std::string>{"/var/lib/kubelet/pki/kubelet-client-current.pem"});
  EXPECT_EQ(lost, std::vector<std::string>{"/etc/kubernetes/pki/front-proxy-client.crt"});
  const std::string both = disk.read("/var/lib/kubelet/pki/kubelet-client-current.pem").value();
  EXPECT_NE(both.find("PRIVATE KEY"), std::string::npos);
  EXPECT_EQ(facts_of("/var/lib/kubelet/pki/kubelet-client-current.pem").not_after, now + 100h);
  EXPECT_EQ(disk.status("/var/lib/kubelet/pki/kubelet-client-current.pem").value().mode, 0600U);
}

TEST_F(MachineTest, LeavesToOthersWhatTheyRenewInTime) {
  put_pair("/etc/kubernetes/pki/etcd/ca", etcd);
  put_pair("/etc/kubernetes/pki/etcd/peer", issue(etcd, "10.0.0.1"));
  NodeCertificates options;
  options.only_run_out = true;
  now += 99h;
  EXPECT_TRUE(renew(options).empty());
  now += 2h;
  EXPECT_EQ(renew(options), std::vector<std::string>{"/etc/kubernetes/pki/etcd/peer.crt"});
}

TEST_F(MachineTest, BridgesEveryFormerAddressOfAMachineThatItKnows) {
  put("/etc/kubernetes/manifests/etcd.yaml", "b=https://10.240.1.2:2380");
  const MovedAddresses moved{{"10.240.1.2", "10.240.1.10"}, {"10.240.1.6", "10.240.1.10"}, {"10.240.1.4", "10.240.1.12"}};
  EXPECT_EQ(addresses_to_bridge(disk, "/etc/kubernetes", moved).value(), (std::set<std::string>{"10.240.1.2", "10.240.1.6"}));
}

TEST_F(MachineTest, BridgesToItsOwnEtcdWhenNoManifestNamesTheFormerAddressAnyMore) {
  const MovedAddresses moved{{"10.240.1.1", "10.240.1.7"}};
  put("/etc/kubernetes/manifests/balancer.yaml", "10.240.1.7");
  EXPECT_TRUE(addresses_to_bridge(disk, "/etc/kubernetes", moved).value().empty());
  put("/etc/kubernetes/manifests/etcd.yaml",
      R"({"spec": {"containers": [{"name": "etcd", "command": ["etcd", "--initial-advertise-peer-urls=https://10.240.1.7:2380"]}]}})");
  EXPECT_EQ(addresses_to_bridge(disk, "/etc/kubernetes", moved).value(), std::set<std::string>{"10.240.1.1"});
}

TEST_F(MachineTest, ServesWhereItIsNow) {
  constexpr char manifest[] = "/etc/kubernetes/manifests/etcd.yaml";
  const MovedAddresses moved{{"10.240.1.1", "10.240.1.7"}, {"10.240.1.2", "10.240.1.8"}};
  put(manifest, "a=https://10.240.1.1:2380,b=https://10.240.1.2:2380,c=https://10.240.1.10:2380 110.240.1.1 10.240.1.1.5 10.240.1.1.",
      0600);
  put("/etc/kubernetes/manifests/other.yaml", "10.240.1.2");
  put_pair("/etc/kubernetes/pki/etcd/ca", etcd);
  put_pair("/etc/kubernetes/pki/etcd/peer", issue(etcd, "10.240.1.1"));
  EXPECT_EQ(serve_at(disk, "/etc/kubernetes", "10.240.1.7", moved).value(), std::vector<std::string>{manifest});
  EXPECT_EQ(disk.read(manifest).value(),
            "a=https://10.240.1.7:2380,b=https://10.240.1.2:2380,c=https://10.240.1.10:2380 110.240.1.1 10.240.1.1.5 10.240.1.7.")
      << "others are found by bridges";
  EXPECT_EQ(disk.status(manifest).value().mode, 0600U);
  EXPECT_TRUE(serve_at(disk, "/etc/kubernetes", "10.240.1.7", moved).value().empty());
  NodeCertificates options;
  options.moved = moved;
  EXPECT_EQ(renew(options), std::vector<std::string>{"/etc/kubernetes/pki/etcd/peer.crt"});
  EXPECT_EQ(facts_of("/etc/kubernetes/pki/etcd/peer.crt").ip_addresses,
            (std::vector<std::string>{"10.240.1.1", "127.0.0.1", "10.240.1.7"}));
  EXPECT_TRUE(renew(options).empty());
}

}  // namespace
}  // namespace skidpad::controllers::bootstrapper
