#include "harness/scenario/running/targets.hpp"

#include <gtest/gtest.h>

namespace skidpad::scenario {
namespace {

cluster::ClusterPlan two_workers() {
  cluster::ClusterPlan plan;
  for (const char* name : {"a", "b"}) {
    cluster::NodePlan node;
    node.name = name;
    node.worker = true;
    plan.nodes.push_back(std::move(node));
  }
  return plan;
}

std::string chosen(const Situation& situation) {
  const cluster::ClusterPlan plan = two_workers();
  runtime::Random random(1);
  const auto targets = resolve_target(language::parse_target("worker_with_workload").value.value(), plan, situation, random);
  return targets ? targets.value().front().name : "";
}

TEST(Targets, AreReplacementsOnceNoPlannedWorkerFits) {
  Situation situation;
  situation.replacements = {{"a-r1", "10.0.0.1"}, {"b-r1", "10.0.0.2"}};
  situation.nodes_with_workload = {"b", "b-r1"};
  EXPECT_EQ(chosen(situation), "b");
  situation.nodes_with_workload = {"b-r1"};
  EXPECT_EQ(chosen(situation), "b-r1");
  situation.nodes_with_workload = {};
  EXPECT_EQ(chosen(situation), "");
}

TEST(Targets, AreTheWorkerInPlaceOfANumberedOneThatIsGone) {
  const auto first = [](const Situation& situation, const char* target = "worker_0") {
    runtime::Random random(1);
    return resolve_target(language::parse_target(target).value.value(), two_workers(), situation, random).value().front().name;
  };
  Situation situation;
  situation.replacements = {{"b-r1", "10.0.0.2"}};
  situation.gone = {"a", "b"};
  EXPECT_EQ(first(situation), "a") << "only its Node may be away";
  situation.new_workers = {{"a-r1", "10.0.0.3"}};
  EXPECT_EQ(first(situation), "a-r1");
  situation.replacements.push_back({"a-r2", "10.0.0.4"});
  EXPECT_EQ(first(situation), "a-r2");
  situation.earlier["loss"] = {"a"};
  EXPECT_EQ(first(situation, "same_as_loss"), "a-r2");
  situation.gone = {};
  EXPECT_EQ(first(situation), "a");
}

TEST(Targets, AreEachNodeOnceWhereAllAreMeant) {
  Situation situation;
  situation.replacements = {{"b", "10.0.0.2"}};  // as in a cluster that skidpad did not make
  runtime::Random random(1);
  const auto targets = resolve_target(language::parse_target("all_nodes").value.value(), two_workers(), situation, random);
  ASSERT_TRUE(targets);
  EXPECT_EQ(targets.value().size(), 2U);
}

}  // namespace
}  // namespace skidpad::scenario
