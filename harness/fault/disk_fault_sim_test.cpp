// Disk and clock faults on simulated machines: they hit their targets alone, are taken back, and a witness denies what is not there.
#include <gtest/gtest.h>

#include "harness/driver/sim/sim_driver.hpp"
#include "harness/fault/clock_fault.hpp"
#include "harness/fault/disk_fault.hpp"

namespace skidpad::fault {
namespace {

using namespace std::chrono_literals;

/// Machines "a" and "b" with an etcd of its own on each, which are written to all the time.
class Lab {
 public:
  Lab() : driver_(driver::sim::SimDriverOptions()), admin_(driver_.runtime(), nowhere()), etcd_(driver_.runtime(), of("10.240.1.1")) {}

  void run(std::function<Task<void>(Lab&)> story) { driver_.run(play(std::move(story))); }
  Scene scene() { return {driver_, admin_, etcd_, rules_}; }
  runtime::sim::Machine& machine(const std::string& name) { return *driver_.world().machine(name); }
  /// Of the process that runs now.
  Task<std::int64_t> etcd_pid(std::string name) {
    auto listed = co_await driver_.machines().processes(name);
    std::int64_t pid = 0;
    for (const auto& process : listed.value()) {
      if (runtime::file_name(process.argv.front()) == "etcd") pid = process.pid;
    }
    co_return pid;
  }
  runtime::Runtime& runtime() { return driver_.runtime(); }

  const std::vector<TargetMachine> a{{"a", "10.240.1.1"}};

 private:
  static client::Kubeconfig nowhere() {
    client::Kubeconfig config;
    config.servers = {"http://10.240.0.1:6443"};
    return config;
  }
  static client::EtcdClientOptions of(const std::string& address) {
    client::EtcdClientOptions options;
    options.endpoints = {runtime::Endpoint{address, 2379}};
    options.request_timeout = 1s;
    return options;
  }
  Task<void> play(std::function<Task<void>(Lab&)> story) {
    runtime::StopState& stop = co_await runtime::CurrentStop();
    runtime::TaskGroup writers(stop);
    co_await start("a", "10.240.1.1");
    co_await start("b", "10.240.1.2");
    writers.spawn("writer", write("10.240.1.1"));
    writers.spawn("writer", write("10.240.1.2"));
    co_await runtime().sleep_for(5s);
    co_await story(*this);
    writers.request_stop();
    co_await writers.join();
  }
  Task<void> start(std::string name, std::string address) {
    client::machines::MachineUnit unit;
    unit.name = "etcd";
    unit.argv = {"/usr/bin/etcd", "--name=" + name, "--data-dir=/var/lib/etcd", "--listen-client-urls=http://" + address + ":2379", "--advertise-client-urls=http://" + address + ":2379",
                 "--listen-metrics-urls=http://" + address + ":2381"};
    client::machines::MachineSpec spec;
    spec.name = name;
    spec.address = address;
    spec.units.push_back(std::move(unit));
    (void)co_await driver_.machines().create(std::move(spec));
    auto running = co_await driver_.machines().wait_until_running(name, 1min);
    EXPECT_TRUE(running.has_value());
  }
  Task<void> write(std::string address) {
    client::EtcdClient client(runtime(), of(address));
    for (;;) {
      client::PutRequest put;
      put.key = "key";
      put.value = "value";
      (void)co_await client.put(std::move(put));
      co_await runtime().sleep_for(50ms);
    }
  }

  driver::sim::SimDriver driver_;
  client::KubernetesClient admin_;
  client::EtcdClient etcd_;
  InForce rules_;
};

Task<void> fill_a(Lab& lab) {
  const std::int64_t a_before = co_await lab.etcd_pid("a"), b_before = co_await lab.etcd_pid("b");
  const auto fault = make_full_disk(lab.scene(), lab.a);
  auto injected = co_await fault->inject();
  EXPECT_TRUE(injected.has_value());
  const Confirmation confirmation = co_await fault->witness();
  EXPECT_TRUE(confirmation.confirmed) << confirmation.evidence;
  auto healed = co_await fault->heal();
  EXPECT_TRUE(healed.has_value());
  co_await lab.runtime().sleep_for(5s);
  const std::int64_t a_after = co_await lab.etcd_pid("a"), b_after = co_await lab.etcd_pid("b");
  co_await lab.runtime().sleep_for(20s);
  const std::int64_t a_later = co_await lab.etcd_pid("a");
  EXPECT_NE(a_before, a_after);
  EXPECT_EQ(a_after, a_later) << "it should run on once there is room";
  EXPECT_EQ(b_before, b_after);
}

Task<void> slow_a(Lab& lab) {
  const auto fault = make_slow_disk(lab.scene(), 200ms, lab.a);
  auto injected = co_await fault->inject();
  EXPECT_TRUE(injected.has_value());
  EXPECT_EQ(lab.machine("a").disk().sync_delay(), 200ms);
  EXPECT_EQ(lab.machine("b").disk().sync_delay(), 0ms);
  const Confirmation confirmation = co_await fault->witness();
  EXPECT_TRUE(confirmation.confirmed) << confirmation.evidence;
  auto healed = co_await fault->heal();
  EXPECT_TRUE(healed.has_value());
  EXPECT_EQ(lab.machine("a").disk().sync_delay(), 0ms);
}

/// Somebody sets things right behind the injector's back.
Task<void> disturb_in_vain(Lab& lab) {
  const auto full = make_full_disk(lab.scene(), lab.a);
  (void)co_await full->inject();
  lab.machine("a").disk().set_full("");
  Confirmation confirmation = co_await full->witness();
  EXPECT_FALSE(confirmation.confirmed) << confirmation.evidence;
  const auto slow = make_slow_disk(lab.scene(), 200ms, lab.a);
  (void)co_await slow->inject();
  lab.machine("a").disk().set_sync_delay({});
  confirmation = co_await slow->witness();
  EXPECT_FALSE(confirmation.confirmed) << confirmation.evidence;
}

Task<void> turn_clock_of_a(Lab& lab) {
  const auto fault = make_clock_fault(lab.scene(), -1h, lab.a);
  (void)co_await fault->inject();
  EXPECT_EQ(lab.machine("a").spec().clock_offset, -1h);
  EXPECT_EQ(lab.machine("b").spec().clock_offset, 0h);
  const Confirmation confirmation = co_await fault->witness();
  EXPECT_FALSE(confirmation.confirmed) << "no API holds a heartbeat here: " << confirmation.evidence;
  (void)co_await fault->heal();
  EXPECT_EQ(lab.machine("a").spec().clock_offset, 0h);
}

TEST(DiskFault, OfAFullDiskEndsEtcdThereUntilThereIsRoom) { Lab().run(fill_a); }
TEST(DiskFault, OfASlowDiskIsSeenInEtcdsOwnMeasure) { Lab().run(slow_a); }
TEST(DiskFault, IsDeniedWhereNothingIsWrong) { Lab().run(disturb_in_vain); }
TEST(ClockFault, ChangesItsTargetsAlone) { Lab().run(turn_clock_of_a); }

}  // namespace
}  // namespace skidpad::fault
