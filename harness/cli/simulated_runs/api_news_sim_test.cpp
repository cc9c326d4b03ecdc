#include "harness/scenario/running/api_news.hpp"

#include <gtest/gtest.h>

#include "harness/client/kubernetes/testing/small_api.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::scenario {
namespace {

using namespace std::chrono_literals;

class NewsOfPods : public ::testing::Test {
 protected:
  NewsOfPods() {
    world.register_program("api", [this](runtime::Runtime& runtime, const std::vector<std::string>&) { return server.serve(runtime); });
    world.register_program("poller", [this](runtime::Runtime& runtime, const std::vector<std::string>&) { return poll(runtime); });
    start(world.add_machine({.name = "api", .address = "10.0.0.1"}));
    start(world.add_machine({.name = "poller", .address = "10.0.0.2"}));
    reads_within(5500ms);
  }

  static void start(runtime::sim::Machine& machine) {
    runtime::ProcessSpec spec;
    spec.executable = machine.name();
    EXPECT_TRUE(machine.start(std::move(spec)));
  }

  runtime::Task<int> poll(runtime::Runtime& runtime) {
    client::KubernetesClient api(runtime, client::testing::SmallApi::kubeconfig("10.0.0.1"));
    ApiNews news(api, [this] { return is_sound; }, runtime.stop());
    news.follow(client::types::pods, "ns");
    for (;;) {
      if (news.take()) {
        ++reads;
        if (do_reads_fail) news.put_back();
      }
      co_await runtime.sleep_for(1s);
    }
  }

  int reads_within(runtime::Duration time) {
    world.run_until(world.now() + time);
    return std::exchange(reads, 0);
  }

  void add_pod() { server.put(client::types::pods, {{"metadata", {{"name", "a"}, {"namespace", "ns"}}}}); }

  bool is_sound = true, do_reads_fail = false;
  int reads = 0;
  client::testing::SmallApi server;
  runtime::sim::World world{runtime::sim::WorldOptions{}};
};

TEST_F(NewsOfPods, AreRareWhileNothingChanges) { EXPECT_EQ(reads_within(6 * ApiNews::unread_max), 6); }

TEST_F(NewsOfPods, ComeOnceAtTheNextPollAfterAChange) {
  add_pod();
  EXPECT_EQ(reads_within(1s), 1);
  EXPECT_EQ(reads_within(5s), 0);
}

TEST_F(NewsOfPods, StayUntilTheyWereRead) {
  do_reads_fail = true;
  add_pod();
  EXPECT_EQ(reads_within(5s), 5);
}

TEST_F(NewsOfPods, ComeAtEveryPollDuringAnOutageAndSoonAfter) {
  is_sound = false;
  EXPECT_EQ(reads_within(3s), 3);
  is_sound = true;
  EXPECT_EQ(reads_within(4s), 4);
  EXPECT_EQ(reads_within(4s), 0);
}

TEST_F(NewsOfPods, ComeAgainAfterAPowerCutThatNoWatchHasNoticed) {
  runtime::sim::Machine& machine = *world.machine("api");
  machine.power_off();
  is_sound = false;
  reads_within(2s);
  machine.power_on();
  start(machine);
  is_sound = true;
  reads_within(6s);
  add_pod();
  EXPECT_EQ(reads_within(1s), 1);
}

}  // namespace
}  // namespace skidpad::scenario
