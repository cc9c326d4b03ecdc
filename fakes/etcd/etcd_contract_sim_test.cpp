// The contract suite against the model in the simulator.
#include <gtest/gtest.h>

#include "fakes/etcd/etcd.hpp"
#include "fakes/etcd/testing/etcd_contract.hpp"
#include "fakes/etcd/server.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::fakes::etcd {
namespace {

using namespace std::chrono_literals;
using runtime::Duration;
using runtime::Runtime;
using runtime::Task;
namespace sim = runtime::sim;

class SimCluster;
SimCluster* current_cluster = nullptr;
const Contract* current_contract = nullptr;

class SimCluster final : public ContractCluster {
 public:
  explicit SimCluster(std::uint64_t seed) {
    sim::WorldOptions options;
    options.seed = seed;
    world.emplace(options);
    world->register_program("etcd", etcd_main);
    world->register_program("test", test_main);
    for (std::size_t member = 0; member < 5; ++member) add_machine("m" + std::to_string(member), address(member));
    add_machine("client", "10.0.0.100");
    world->on_exit = [this](sim::Machine& machine, sim::SimProcess& process, const std::string&) {
      if (process.program_name() == "etcd" && process.exit_status()) exits[machine.name()] = process.exit_status()->code;
    };
  }
  static std::string address(std::size_t member) { return "10.0.0." + std::to_string(member + 1); }
  void add_machine(std::string name, std::string address) {
    sim::MachineSpec machine;
    machine.name = std::move(name);
    machine.address = std::move(address);
    world->add_machine(machine);
  }
  Runtime& runtime() override { return *test_runtime; }
  runtime::Endpoint client_endpoint(std::size_t member) override { return {address(member), 2379}; }
  std::string peer_url(std::size_t member) override { return "http://" + address(member) + ":2380"; }
  runtime::Endpoint metrics_endpoint() override { return {address(0), 2381}; }
  std::string data_directory(std::size_t) override { return "/var/lib/etcd"; }
  Duration heartbeat_interval() override { return 100ms; }
  void start_process(std::size_t member, std::vector<std::string> flags) override {
    runtime::ProcessSpec process;
    process.executable = "/usr/bin/etcd";
    process.arguments = std::move(flags);
    if (!version.empty()) process.environment[version_variable] = version;
    sim::Machine* machine = world->machine(name(member));
    exits.erase(name(member));
    ASSERT(machine->start(process));
  }
  Task<void> kill(std::size_t member) override {
    for (sim::SimProcess* process : world->machine(name(member))->processes()) process->signal(runtime::Signal::kill);
    co_return;
  }
  void wipe(std::size_t member) override { world->machine(name(member))->disk().format(); }
  std::optional<int> exit_code(std::size_t member) override {
    const auto found = exits.find(name(member));
    return found == exits.end() ? std::nullopt : std::optional(found->second);
  }
  std::string scratch_path(const std::string& name) override { return "/tmp/" + name; }
  Task<bool> snapshot_accepted(std::string path) override { co_return test_runtime->disk().exists(path); }

  static Task<int> test_main(Runtime& runtime, std::vector<std::string>) {
    current_cluster->test_runtime = &runtime;
    co_await run_contract(*current_cluster, *current_contract);
    current_cluster->finished = true;
    co_return 0;
  }
  void run(const Contract& contract) {
    current_cluster = this;
    current_contract = &contract;
    runtime::ProcessSpec process;
    process.executable = "test";
    ASSERT(world->machine("client")->start(process));
    world->run_until(world->now() + 300s, [&] { return finished; });
    expect(finished, "the contract did not end");
  }

  Runtime* test_runtime = nullptr;
  bool finished = false;
  std::string version;  ///< that the members say they have; "" for the model's own
  std::map<std::string, int> exits;
  std::optional<sim::World> world;
};

class EtcdModelInSimulator : public testing::TestWithParam<Contract> {};

TEST_P(EtcdModelInSimulator, KeepsTheContract) {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    SimCluster cluster(seed);
    cluster.run(GetParam());
    for (const std::string& finding : cluster.findings) ADD_FAILURE() << "seed " << seed << ": " << finding;
    if (HasFailure()) break;
  }
}

INSTANTIATE_TEST_SUITE_P(All, EtcdModelInSimulator, testing::ValuesIn(contracts()), [](const auto& info) { return info.param.name; });

TEST(EtcdModelInSimulatorRuns, EqualSeedsGiveEqualRuns) {
  const Contract& contract = contracts().at(7);
  std::set<std::uint64_t> digests;
  for (int repeat = 0; repeat < 2; ++repeat) {
    SimCluster cluster(42);
    cluster.run(contract);
    digests.insert(cluster.world->digest());
  }
  EXPECT_EQ(digests.size(), 1u);
}

/// A hash of keys up to a revision stays when others are written; that of the whole backend does not.
Task<void> expect_hash_of_keys(ContractCluster& cluster) {
  client::EtcdClient etcd(cluster.runtime(), cluster.client_options(std::vector<std::size_t>(1, 0)));
  const runtime::Endpoint at = cluster.client_endpoint(0);
  (void)co_await etcd.put(client::PutRequest("a", "1"));
  const auto first = co_await etcd.hash_kv(at, 2);
  (void)co_await etcd.put(client::PutRequest("b", "1"));
  const auto again = co_await etcd.hash_kv(at, 2);
  cluster.expect(first && again && first.value().hash == again.value().hash, "the hash of revision 2 has changed");
}

/// Nothing ends the stream of a machine that loses power, and it is back before anybody asks for it.
Task<void> expect_watch_to_outlast_a_boot(ContractCluster& cluster) {
  const std::vector<std::size_t> members(1, 0);
  client::EtcdClientOptions options = cluster.client_options(members);
  options.watch_probe_interval = 10s;
  client::EtcdClient etcd(cluster.runtime(), options);
  client::EtcdWatch watch = etcd.watch(client::WatchRequest::prefix(""));
  (void)co_await watch.open();
  current_cluster->world->machine("m0")->power_off();
  current_cluster->world->machine("m0")->power_on();
  cluster.start(0, members);
  co_await cluster.runtime().sleep_for(5s);
  client::EtcdClient writer(cluster.runtime(), options);
  (void)co_await writer.put(client::PutRequest("a", "1"));
  const auto batch = co_await watch.next();
  cluster.expect(batch && batch.value().events.size() == 1, "the watch did not tell of the write");
}

Task<void> expect_short_lease_to_outlast_a_leap(ContractCluster& cluster) {
  client::EtcdClient etcd(cluster.runtime(), cluster.client_options(std::vector<std::size_t>(1, 0)));
  for (const int seconds : {5, 30, 90}) {
    const auto granted = co_await etcd.lease_grant(std::chrono::seconds(seconds));
    (void)co_await etcd.put(client::PutRequest(std::to_string(seconds), "x", granted.value().id));
  }
  current_cluster->world->skip(2min, 40s);
  co_await cluster.runtime().sleep_for(10s);
  const auto left = co_await etcd.range(client::RangeRequest::prefix(""));
  cluster.expect(left && left.value().kvs.size() == 1 && left.value().kvs[0].key == "30", "not just the key of the 30 s lease is left");
}

TEST(EtcdModelInSimulatorRuns, CountsSkippedTimeOnlyAgainstLongLeases) {
  SimCluster cluster(1);
  cluster.run({"Leap", 1, expect_short_lease_to_outlast_a_leap});
  EXPECT_EQ(cluster.findings, std::vector<std::string>());
}

TEST(EtcdModelInSimulatorRuns, IsWatchedOnAfterItsMachineHasBooted) {
  SimCluster cluster(1);
  cluster.run({"Boot", 1, expect_watch_to_outlast_a_boot});
  EXPECT_EQ(cluster.findings, std::vector<std::string>());
}

TEST(EtcdModelInSimulatorRuns, HashesKeysByRevisionFrom3510On) {
  const Contract contract{"HashOfKeys", 1, expect_hash_of_keys};
  for (const auto& [version, by_revision] : {std::pair("3.4.23", false), std::pair("3.5.9", false), std::pair("3.5.10", true), std::pair("3.6.1", true)}) {
    SimCluster cluster(1);
    cluster.version = version;
    cluster.run(contract);
    EXPECT_EQ(cluster.findings.empty(), by_revision) << version;
  }
}

/// It has a log by then, so it does not ask the others again who they are.
Task<void> expect_learner_to_outlast_an_early_end(ContractCluster& cluster) {
  const std::vector<std::size_t> first(1, 0), both{0, 1};
  client::EtcdClient etcd(cluster.runtime(), cluster.client_options(first));
  std::vector<std::string> urls(1, cluster.peer_url(1));
  const auto added = co_await etcd.member_add(std::move(urls), true);
  co_await cluster.runtime().sleep_for(2s);  // the leader dials ever less often
  for (const Duration life : {20ms, 5000ms}) {
    co_await cluster.kill(1);
    co_await cluster.runtime().sleep_for(10ms);
    cluster.start(1, both, true);
    co_await cluster.runtime().sleep_for(life);
  }
  const auto promoted = co_await etcd.member_promote(added.value().member.id);
  cluster.expect(promoted.has_value(), "the learner never caught up");
}

TEST(EtcdModelInSimulatorRuns, CatchesUpAfterItEndedWithoutAnyEntry) {
  SimCluster cluster(1);
  cluster.run({"EarlyEnd", 1, expect_learner_to_outlast_an_early_end});
  EXPECT_EQ(cluster.findings, std::vector<std::string>());
}

}  // namespace
}  // namespace skidpad::fakes::etcd
