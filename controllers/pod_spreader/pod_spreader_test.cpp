#include "controllers/pod_spreader/pod_spreader.hpp"

#include <gtest/gtest.h>

namespace skidpad::controllers::pod_spreader {
namespace {

client::ObjectPointer node(const std::string& name, const std::string& trouble = "") {
  Json object = {{"metadata", {{"name", name}}},
                 {"status", {{"conditions", {{{"type", "Ready"}, {"status", trouble == "silent" ? "Unknown" : "True"}}}}}}};
  if (trouble == "cordoned") object["spec"]["unschedulable"] = true;
  if (trouble == "tainted") object["spec"]["taints"] = {{{"key", "a"}, {"effect", "NoSchedule"}}};
  return std::make_shared<const Json>(std::move(object));
}

client::ObjectPointer pod(const std::string& name, const std::string& on, const std::string& owner = "web", bool ready = true) {
  Json object = {{"metadata", {{"name", name}, {"namespace", "default"}, {"ownerReferences", {{{"kind", "ReplicaSet"}, {"name", owner}}}}}},
                 {"spec", {{"nodeName", on}}},
                 {"status", {{"phase", "Running"}, {"conditions", {{{"type", "Ready"}, {"status", ready ? "True" : "False"}}}}}}};
  return std::make_shared<const Json>(std::move(object));
}

std::string moved(std::vector<client::ObjectPointer> nodes, std::vector<client::ObjectPointer> pods) {
  std::string names;
  for (const Move& move : find_moves(nodes, pods)) names += (names.empty() ? "" : " ") + client::name_of(move.pod);
  return names;
}

TEST(FindMoves, TakesOnePodFromTheFullestNodeWhereTwoNodesDifferByTwo) {
  EXPECT_EQ(moved({node("a"), node("b")}, {pod("1", "a"), pod("2", "a")}), "2");
  EXPECT_EQ(moved({node("a"), node("b"), node("c")}, {pod("1", "a"), pod("2", "a"), pod("3", "a"), pod("4", "b")}), "3");
  EXPECT_EQ(moved({node("a"), node("b")}, {pod("1", "a"), pod("2", "a"), pod("3", "b")}), "") << "as even as it can be";
}

TEST(FindMoves, CountsEachOwnerByItself) {
  EXPECT_EQ(moved({node("a"), node("b")}, {pod("1", "a", "web"), pod("2", "a", "api")}), "");
  EXPECT_EQ(moved({node("a"), node("b")}, {pod("1", "a", "web"), pod("2", "a", "web"), pod("3", "b", "api"), pod("4", "b", "api")}), "4 2");
}

TEST(FindMoves, LeavesPodsAloneThatCannotGoElsewhereOrAreNeededWhereTheyAre) {
  EXPECT_EQ(moved({node("a"), node("b", "silent")}, {pod("1", "a"), pod("2", "a")}), "");
  EXPECT_EQ(moved({node("a"), node("b", "cordoned")}, {pod("1", "a"), pod("2", "a")}), "");
  EXPECT_EQ(moved({node("a"), node("b", "tainted")}, {pod("1", "a"), pod("2", "a")}), "");
  EXPECT_EQ(moved({node("a"), node("b")}, {pod("1", "a"), pod("2", "a"), pod("3", "a", "web", false)}), "") << "one is not Ready";
}

}  // namespace
}  // namespace skidpad::controllers::pod_spreader
