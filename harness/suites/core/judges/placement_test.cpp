// Pods on the nodes of their planes, and the smallest ways to be elsewhere.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

using Planes = std::vector<std::string>;

struct Observation {
  Duration time;
  Json fields;
};

Json on(const char* plane, const char* node, Planes node_planes) { return {{"plane", plane}, {"node", node}, {"node_planes", node_planes}}; }
Json waits(const char* plane, int hosts, const char* reason) { return {{"plane", plane}, {"node", ""}, {"hosts", hosts}, {"reason", reason}}; }

TEST(PlanesRespected, TellsGoodFromBad) {
  const Planes all = {"control-plane", "etcd", "worker"}, both = {"control-plane", "etcd"};
  const struct {
    const char* name;
    Verdict verdict;
    const char* type;
    const char* workers;
    std::vector<Observation> observations;
  } cases[] = {
      {"nobody looked", Verdict::not_applicable, "standalone", "0", {}},
      {"one host for all", Verdict::pass, "standalone", "0", {{0s, on("worker", "a", all)}}},
      {"overlapping planes", Verdict::pass, "overlapping-planes", "1", {{0s, on("etcd", "a", both)}}},
      {"and without workers", Verdict::pass, "overlapping-planes", "0", {{0s, on("worker", "a", all)}}},
      {"workload among the planes", Verdict::fail, "overlapping-planes", "1", {{0s, on("worker", "a", both)}}},
      {"by a label too many", Verdict::fail, "overlapping-planes", "1", {{0s, on("worker", "a", all)}}},
      {"each on its own", Verdict::pass, "separated-planes", "1", {{0s, on("etcd", "a", {"etcd"})}}},
      {"two planes on one node", Verdict::fail, "separated-planes", "1", {{0s, on("etcd", "a", both)}}},
      {"a controller among workers", Verdict::fail, "separated-planes", "1", {{0s, on("control-plane", "a", {"worker"})}}},
      {"that left soon does not hide the next", Verdict::fail, "separated-planes", "1", {{0s, on("control-plane", "a", {"worker"})}, {1s, {{"gone", true}}}, {2s, on("control-plane", "b", {"worker"})}}},
      {"the label came after the pod", Verdict::pass, "separated-planes", "1", {{0s, on("etcd", "a", {"worker"})}, {1s, on("etcd", "a", {"etcd"})}}},
      {"the label went, the pod stayed", Verdict::pass, "separated-planes", "1", {{0s, on("etcd", "a", {"etcd"})}, {1s, on("etcd", "a", {"worker"})}}},
      {"waited and knew why", Verdict::pass, "separated-planes", "1", {{0s, waits("control-plane", 0, "")}, {1s, waits("control-plane", 0, "0/4 nodes are available")}}},
      {"waited and knew not why", Verdict::fail, "separated-planes", "1", {{0s, waits("control-plane", 0, "")}}},
      {"waited for a scheduler alone", Verdict::pass, "separated-planes", "1", {{0s, waits("control-plane", 2, "")}}},
  };
  for (const auto& each : cases) {
    history::RunRecord record;
    record.header.timers.leader_lease_duration = 15s;
    record.header.topology = {{"type", each.type}, {"workers", each.workers}};
    for (const Observation& observation : each.observations) {
      history::Event event;
      event.kind = Placement::kind;
      event.subject = "kube-system/pod";
      event.time = observation.time;
      event.fields = observation.fields;
      record.events.push_back(std::move(event));
    }
    history::Event end;
    end.kind = history::event_kind::run_ended;
    end.time = 5min;
    record.events.push_back(end);
    const Guarantee result = testing::judged(guarantee::planes_respected, record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

}  // namespace
}  // namespace skidpad::suites::core
