// A server that is asked to stop takes its own entry out of the kubernetes Service, as the real one's graceful shutdown does.
#include <gtest/gtest.h>

#include "fakes/kube_apiserver/testing/api_world.hpp"
#include "harness/client/etcd/etcd_client.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using namespace std::chrono_literals;
using runtime::Runtime;
using runtime::Task;
using testing::ApiWorld;

struct Seen {
  std::size_t leases = 0;
  std::string endpoints;
};

Task<void> look(Runtime& runtime, Seen& seen) {
  client::EtcdClientOptions options;
  options.endpoints.push_back(ApiWorld::etcd_endpoint());
  client::EtcdClient etcd(runtime, options);
  auto leases = co_await etcd.range(client::RangeRequest::prefix("/registry/masterleases/"));
  if (leases) seen.leases = leases.value().kvs.size();
  auto endpoints = co_await etcd.get("/registry/services/endpoints/default/kubernetes");
  if (endpoints && endpoints.value()) seen.endpoints = endpoints.value()->value;
}

TEST(LeavingServer, TakesItsEntryOutOfTheKubernetesEndpoints) {
  ApiWorld world;
  Seen before, after;
  ASSERT_TRUE(world.run([&before](Runtime& runtime) { return look(runtime, before); }));
  EXPECT_EQ(before.leases, 1u);
  EXPECT_NE(before.endpoints.find("10.0.0.1"), std::string::npos) << before.endpoints;
  ASSERT_TRUE(world.run([&after, &world](Runtime& runtime) -> Task<void> {
    for (runtime::sim::SimProcess* process : world.world.machine("server")->processes()) {
      if (process->program_name() == "kube-apiserver") process->signal(runtime::Signal::terminate);
    }
    co_await runtime.sleep_for(3s);
    co_await look(runtime, after);
  }));
  EXPECT_EQ(after.leases, 0u);
  EXPECT_NE(after.endpoints, "");
  EXPECT_EQ(after.endpoints.find("10.0.0.1"), std::string::npos) << after.endpoints;
}

TEST(LeavingServer, HandsItsPortToTheNextOneWithoutAGap) {
  ApiWorld world(11, {"--permit-port-sharing=true"});
  std::size_t failures = 0;
  Seen after;
  ASSERT_TRUE(world.run([&](Runtime& runtime) -> Task<void> {
    world.start_server();
    for (int tenth = 0; tenth < 50; ++tenth) {
      const auto answer = co_await testing::send(runtime, testing::request_to_api("GET", "/readyz"));
      failures += answer.status == 200 ? 0 : 1;
      if (tenth == 20) world.world.machine("server")->processes()[1]->signal(runtime::Signal::terminate);
      co_await runtime.sleep_for(100ms);
    }
    co_await look(runtime, after);
  }));
  EXPECT_EQ(failures, 0u);
  EXPECT_EQ(world.world.machine("server")->processes().size(), 2u) << "etcd and the second server";
  EXPECT_EQ(after.leases, 1u);
  EXPECT_NE(after.endpoints.find("10.0.0.1"), std::string::npos) << after.endpoints;
}

TEST(LeavingServer, ExitsWithoutEtcdOnlyIfItHasJustStarted) {
  ApiWorld world;
  const auto processes = [&world] { return world.world.machine("server")->processes(); };
  world.world.run_until(world.world.now() + 5s);
  processes().front()->signal(runtime::Signal::kill);
  world.world.run_until(world.world.now() + 1s);
  const auto first_server = processes();
  ASSERT_EQ(first_server.size(), 1u);
  world.world.run_until(world.world.now() + 1min);
  ASSERT_EQ(processes(), first_server);
  first_server.front()->signal(runtime::Signal::kill);
  world.world.run_until(world.world.now() + 1s);
  world.start_server();
  world.world.run_until(world.world.now() + 19s);
  EXPECT_EQ(processes().size(), 1u);
  world.world.run_until(world.world.now() + 2s);
  EXPECT_EQ(processes().size(), 0u);
}

/// What a new cluster begins with is written in few transactions. A client may have seen only some of the objects of one revision when its
/// connection broke: then it gets all of them again.
TEST(NewCluster, WritesWhatItBeginsWithTogether) {
  ApiWorld world;
  std::map<client::Revision, std::size_t> roles;
  std::size_t repeated = 0;
  ASSERT_TRUE(world.run([&](Runtime& runtime) -> Task<void> {
    client::EtcdClientOptions options;
    options.endpoints.push_back(ApiWorld::etcd_endpoint());
    client::EtcdClient etcd(runtime, options);
    auto stored = co_await etcd.range(client::RangeRequest::prefix("/registry/clusterroles/"));
    if (!stored || stored.value().kvs.empty()) co_return;
    for (const client::KeyValue& role : stored.value().kvs) ++roles[role.mod_revision];
    const std::string from = std::to_string(roles.begin()->first);
    const auto watched = co_await testing::send(runtime, testing::request_to_api("GET", "/apis/rbac.authorization.k8s.io/v1/clusterroles?watch=true&timeoutSeconds=1&resourceVersion=" + from));
    for (std::size_t at = watched.body.find("\"ADDED\""); at != std::string::npos; at = watched.body.find("\"ADDED\"", at + 1)) ++repeated;
  }));
  ASSERT_FALSE(roles.empty());
  EXPECT_LE(roles.size(), 4u);
  std::size_t all = 0;
  for (const auto& [revision, count] : roles) all += count;
  EXPECT_GT(all, 50u);
  EXPECT_EQ(repeated, all);
}

}  // namespace
}  // namespace skidpad::fakes::kube_apiserver
