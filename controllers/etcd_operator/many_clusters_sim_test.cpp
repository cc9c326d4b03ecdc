// What the operator does with errors, and with many clusters at once (behaviours O7 and O8). It reconciles each cluster every 8 s.
#include "controllers/etcd_operator/testing/small_world.hpp"

namespace skidpad::controllers::etcd_operator::many_clusters_sim_test {

using namespace std::chrono_literals;

/// One healthy cluster, and the times between the reads with which its reconciles begin.
class EtcdOperatorLoop : public ::testing::Test {
 protected:
  EtcdOperatorLoop() {
    it.start_operator();
    it.create_cluster(3);
    EXPECT_TRUE(it.reaches(60s, [this] { return it.whole(3); }));
    it.api.refuse = [this, last = std::optional<Instant>()](const runtime::HttpRequest& request) mutable {
      ++calls;
      if (!request.path().ends_with("/etcdclusters/data")) return 0;
      if (last) gaps.push_back(it.world->now() - *last);
      last = it.world->now();
      return status_of_reads;
    };
  }

  int calls = 0, status_of_reads = 0;
  std::vector<Duration> gaps;
  testing::SmallWorld it{1, 3};
};

TEST_F(EtcdOperatorLoop, MakesAtMostOneCallASecondWhenIdle) {
  it.run_for(2min);
  EXPECT_GT(gaps.size(), 10U);
  EXPECT_LE(calls, 120);
}

TEST_F(EtcdOperatorLoop, BacksOffWithJitterUpToItsPollInterval) {
  status_of_reads = 403;
  ASSERT_TRUE(it.reaches(3min, [this] { return gaps.size() == 12; }));
  Duration backoff = 1s;
  for (const Duration gap : gaps) {
    EXPECT_GE(gap, backoff * 3 / 4);
    EXPECT_LE(gap, backoff + 50ms);
    backoff = std::min<Duration>(2 * backoff, 8s);
  }
  const auto [shortest, longest] = std::minmax_element(gaps.begin() + 3, gaps.end());
  EXPECT_GT(*longest - *shortest, 500ms);
}

TEST_F(EtcdOperatorLoop, IsNotDelayedByClustersThatHang) {
  it.add_machine("silent", "10.0.2.1");
  it.partition("op-1", "silent", true);
  for (int number = 0; number < 99; ++number) {
    const std::string name = "hangs-" + std::to_string(number);
    Json cluster = {{"metadata", {{"name", name}, {"namespace", "default"}}},
                    {"spec", {{"size", 1}, {"version", "3.4.23"}}},
                    {"status", {{"clusterID", "1"}}}};
    cluster["status"]["memberRecords"].push_back({{"name", name + "-0"}, {"host", "silent"}, {"address", "10.0.2.1"}, {"voter", true}});
    it.api.put(types::clusters, std::move(cluster));
  }
  ASSERT_TRUE(it.reaches(1min, [this] { return gaps.size() == 5; }));
  EXPECT_LE(std::ranges::max(gaps), 8s + 1s);
  EXPECT_EQ(runtime::text_at(it.cluster("default/hangs-98"), {"status", "phase"}), "QuorumLost");
}

}  // namespace skidpad::controllers::etcd_operator::many_clusters_sim_test
