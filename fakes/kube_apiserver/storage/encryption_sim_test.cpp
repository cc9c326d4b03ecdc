// Secrets as they lie in etcd with --encryption-provider-config, and a server with another key, which must not become ready.
#include <gtest/gtest.h>

#include "fakes/kube_apiserver/testing/api_world.hpp"
#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using testing::ApiWorld;
using namespace std::chrono_literals;

std::string configuration(const std::string& name, char letter) {
  return "kind: EncryptionConfiguration\nresources:\n- resources: [secrets]\n  providers:\n  - aescbc: {keys: [{name: " + name +
         ", secret: " + runtime::base64_encode(std::string(32, letter)) + "}]}\n  - identity: {}\n";
}

client::Kubeconfig kubeconfig(int port) {
  client::Kubeconfig config;
  config.servers = {"https://10.0.0.1:" + std::to_string(port)};
  config.insecure = true;
  config.token = "admintoken";
  return config;
}

Json object(const char* name) {
  Json object;
  object["metadata"] = {{"name", name}, {"namespace", "default"}};
  object["data"]["word"] = runtime::base64_encode("swordfish");
  return object;
}

TEST(EncryptedStorage, HidesSecretsInEtcdAndNowhereElse) {
  ApiWorld it(3, {"--encryption-provider-config=/encryption.yaml"}, {{"/encryption.yaml", configuration("key1", 'a')}, {"/other.yaml", configuration("key1", 'b')}});
  const auto start_server = [&it](const char* file, int port) {
    runtime::ProcessSpec spec;
    spec.executable = "/bin/kube-apiserver";
    spec.arguments = {"--etcd-servers=http://10.0.0.1:2379", "--token-auth-file=/tokens.csv", "--service-account-key-file=/sa.key", "--bind-address=10.0.0.1",
                      "--service-account-signing-key-file=/sa.key", "--service-account-issuer=https://kubernetes.default.svc", "--authorization-mode=RBAC",
                      "--service-cluster-ip-range=10.96.0.0/16", "--secure-port=" + std::to_string(port), std::string("--encryption-provider-config=") + file};
    return it.world.machine("server")->start(std::move(spec)).has_value();
  };
  bool done = it.run([&](runtime::Runtime& runtime) -> Task<void> {
    client::KubernetesClient api(runtime, kubeconfig(6443));
    Json secret = object("s"), plain = object("c");
    auto made = co_await api.create(client::types::secrets, secret);
    EXPECT_TRUE(made);
    auto config_map = co_await api.create(client::types::config_maps, plain);
    EXPECT_TRUE(config_map);
    client::EtcdClientOptions options;
    options.endpoints.push_back(ApiWorld::etcd_endpoint());
    client::EtcdClient etcd(runtime, options);
    auto stored = co_await etcd.get("/registry/secrets/default/s");
    EXPECT_TRUE(stored.value()->value.starts_with("k8s:enc:aescbc:v1:key1:"));
    EXPECT_EQ(stored.value()->value.find("\"data\""), std::string::npos);
    auto open = co_await etcd.get("/registry/configmaps/default/c");
    EXPECT_TRUE(open.value()->value.starts_with("{"));
    EXPECT_TRUE(start_server("/encryption.yaml", 6444));
    EXPECT_TRUE(start_server("/other.yaml", 6445));
    co_await runtime.sleep_for(30s);
    client::KubernetesClient same(runtime, kubeconfig(6444)), other(runtime, kubeconfig(6445));
    auto read = co_await same.get(client::types::secrets, "default", "s");
    EXPECT_TRUE(read);
    if (read) EXPECT_EQ(read.value()["data"], object("s")["data"]);
    auto ready = co_await other.raw("GET", "/readyz");
    EXPECT_FALSE(ready) << "it serves without being able to read the Secrets";
  });
  EXPECT_TRUE(done);
}

}  // namespace
}  // namespace skidpad::fakes::kube_apiserver
