// What is renewed and what is left alone, and that the new certificate is the old one's for another term.
#include <gtest/gtest.h>

#include "controllers/checkpointer/renewal.hpp"
#include "harness/runtime/authority.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/sim/sim_disk.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::controllers::checkpointer {
namespace {

using runtime::CertificateSpec;
using runtime::KeyPair;
using namespace std::chrono_literals;

TEST(Renewal, RenewsWhatIsNamedAndDueForTheSameNames) {
  runtime::WallTime now = runtime::WallTime(1000h);
  const auto pki = runtime::sim::make_sim_pki([&now] { return now; }, runtime::Random(1));
  const KeyPair authority = pki->make_ca("kubernetes", 10000h).value();
  CertificateSpec serving;
  serving.common_name = "kube-apiserver";
  serving.dns_names = {"kubernetes"};
  serving.ip_addresses = {"10.0.0.1"};
  serving.lifetime = 100h;
  CertificateSpec client;
  client.common_name = "admin";
  client.organizations = {"system:masters"};
  client.lifetime = 1000h;
  Json secret;
  secret["metadata"] = {{"name", "s"}, {"namespace", "kube-system"}, {"annotations", {{std::string(renew_annotation), "serving,client"}}}};
  const auto put = [&](const std::string& name, const CertificateSpec& spec) {
    const KeyPair pair = pki->issue(authority, spec).value();
    secret["data"][name + ".crt"] = runtime::base64_encode(pair.certificate_pem);
    secret["data"][name + ".key"] = runtime::base64_encode(pair.key_pem);
  };
  put("serving", serving);
  put("client", client);
  put("unnamed", serving);
  const Json before = secret;
  now += 60h;
  EXPECT_TRUE(renew_certificates(secret, renew_annotation, Signing{authority, now, 100h}, *pki).value().empty());
  EXPECT_EQ(secret, before);
  now += 10h;
  EXPECT_EQ(renew_certificates(secret, renew_annotation, Signing{authority, now, 100h}, *pki).value(), std::vector<std::string>{"serving"});
  EXPECT_EQ(secret["data"]["client.crt"], before["data"]["client.crt"]);
  EXPECT_EQ(secret["data"]["unnamed.crt"], before["data"]["unnamed.crt"]);
  EXPECT_NE(secret["data"]["serving.key"], before["data"]["serving.key"]);
  std::string pem;
  ASSERT_TRUE(runtime::base64_decode(secret["data"]["serving.crt"].get<std::string>(), pem));
  const runtime::CertificateFacts facts = pki->read_certificate(pem).value();
  EXPECT_EQ(facts.common_name, "kube-apiserver");
  EXPECT_EQ(facts.dns_names, serving.dns_names);
  EXPECT_EQ(facts.ip_addresses, serving.ip_addresses);
  EXPECT_EQ(facts.not_after, now + 100h);
  secret["data"]["client.crt"] = "junk";
  EXPECT_NE(renew_certificates(secret, renew_annotation, Signing{authority, now, 100h}, *pki).error().message.find("client.crt"), std::string::npos);
}

TEST(Renewal, TheSuccessorSignsWhenTwoThirdsOfAnAuthoritysLifeAreOver) {
  runtime::WallTime now = runtime::WallTime(1000h);
  const auto pki = runtime::sim::make_sim_pki([&now] { return now; }, runtime::Random(1));
  const KeyPair authority = runtime::make_authority(*pki, "kubernetes", 300h).value();
  const auto signer = [&] { return runtime::signing_authority(*pki, authority, now).value(); };
  const KeyPair first = signer();
  Json secret;
  secret["metadata"] = {{"name", "s"}, {"namespace", "kube-system"}, {"annotations", {{std::string(renew_annotation), "signing-ca"}}}};
  secret["data"] = {{"signing-ca.crt", runtime::base64_encode(first.certificate_pem)}, {"signing-ca.key", runtime::base64_encode(first.key_pem)}};
  now += 190h;
  EXPECT_TRUE(renew_certificates(secret, renew_annotation, Signing{signer(), now, 100h}, *pki).value().empty());
  now += 20h;
  EXPECT_EQ(renew_certificates(secret, renew_annotation, Signing{signer(), now, 100h}, *pki).value(), std::vector<std::string>{"signing-ca"});
  const KeyPair second = signer();
  EXPECT_NE(second.certificate_pem, first.certificate_pem);
  EXPECT_EQ(secret["data"]["signing-ca.crt"], runtime::base64_encode(second.certificate_pem));
  EXPECT_NE(authority.certificate_pem.find(second.certificate_pem), std::string::npos) << "trusted from the beginning";
  CertificateSpec leaf;
  leaf.lifetime = 1000h;
  EXPECT_EQ(pki->read_certificate(pki->issue(first, leaf).value().certificate_pem).value().not_after, runtime::WallTime(1300h)) << "nothing outlives its authority";
  now += 400h;
  EXPECT_TRUE(renew_certificates(secret, renew_annotation, Signing{signer(), now, 100h}, *pki).value().empty()) << "the last one signs on";
}

TEST(Renewal, RenewsWhatAnEtcdMemberHasOnItsNode) {
  runtime::WallTime now = runtime::WallTime(1000h);
  const auto pki = runtime::sim::make_sim_pki([&now] { return now; }, runtime::Random(1));
  const KeyPair authority = pki->make_ca("etcd", 10000h).value();
  runtime::sim::SimDisk node([&now] { return now; });
  runtime::Disk& disk = node;
  EXPECT_TRUE(renew_etcd_files(disk, "/pki", Signing{authority, now, 100h}, *pki).value().empty()) << "no member, nothing to renew";
  CertificateSpec serving;
  serving.common_name = "node-1";
  serving.ip_addresses = {"10.0.0.1"};
  serving.lifetime = 100h;
  const KeyPair pair = pki->issue(authority, serving).value();
  ASSERT_TRUE(disk.make_directories("/pki"));
  ASSERT_TRUE(disk.write("/pki/server.crt", pair.certificate_pem));
  ASSERT_TRUE(disk.write("/pki/server.key", pair.key_pem));
  now += 60h;
  EXPECT_TRUE(renew_etcd_files(disk, "/pki", Signing{authority, now, 100h}, *pki).value().empty());
  now += 10h;
  EXPECT_EQ(renew_etcd_files(disk, "/pki", Signing{authority, now, 100h}, *pki).value(), std::vector<std::string>{"server"});
  EXPECT_EQ(pki->read_certificate(disk.read("/pki/server.crt").value()).value().not_after, now + 100h);
  EXPECT_NE(disk.read("/pki/server.key").value(), pair.key_pem);
  EXPECT_EQ(disk.status("/pki/server.key").value().mode & 0777u, 0600u);
}

}  // namespace
}  // namespace skidpad::controllers::checkpointer
