#include "controllers/health_checker/scaling/scale_decision.hpp"

#include <gtest/gtest.h>

namespace skidpad::controllers::scaling::scale_decision_test {

using enum ScaleReason;

TEST(ScaleRule, GrowsByItsIncrementWithinItsBounds) {
  const std::pair<ScaleFacts, ScaleStep> cases[] = {
      {{0, 0, 0}, {2, below_minimum}}, {{9, 0}, {7, above_maximum}}, {{2, 1}, {2, waiting_for_health}},  {{2, 2}, {5, growing}},
      {{5, 5}, {7, growing}},          {{2, 2, 1}, {3, growing}},    {{2, 2, 0}, {2, no_eligible_host}}, {{7, 7}, {7, at_maximum}}};
  for (const auto& [facts, step] : cases) EXPECT_EQ(next_scale({2, 7, 3}, facts), step) << facts.size << " with " << facts.healthy;
}

TEST(ScaleRule, NamesTheFieldThatIsWrong) {
  EXPECT_EQ(ScaleRule({1, 1, 5}).problem(), "");
  EXPECT_TRUE(ScaleRule({0, 1, 1}).problem().starts_with("min: "));
  EXPECT_TRUE(ScaleRule({3, 2, 1}).problem().starts_with("max: "));
  EXPECT_TRUE(ScaleRule({1, 2, 0}).problem().starts_with("increment: "));
}

/// It went from 1 to 3 replicas, and one pod has no host.
ObservedScale crowded() {
  ObservedScale seen;
  seen.rule = {1, 5, 2};
  seen.attempt = Attempt{1, 3, seen.placement = "hosts"};
  seen.replicas = 3;
  seen.pods.resize(3);
  seen.healthy = seen.placed = 2;
  seen.unschedulable = "no node fits";
  seen.unschedulable_for = lock_after;
  return seen;
}

ObservedScale locked() {
  ObservedScale seen = crowded();
  seen.attempt = decide_scale(seen).attempt;
  seen.replicas = 2;
  seen.pods.resize(2);
  seen.unschedulable = "";
  seen.unschedulable_for = {};
  return seen;
}

TEST(ScaleDecision, LocksWithoutHostsAndResumesWithThem) {
  const struct {
    const char* name;
    ObservedScale seen;
    void (*change)(ObservedScale&);
    ScaleStep step;
  } cases[] = {
      {"takes back the pod without a host", crowded(), [](auto&) {}, {2, no_eligible_host}},
      {"but not at once", crowded(), [](auto& it) { it.unschedulable_for = {}; }, {3, waiting_for_health}},
      {"a new leader finishes that",
       crowded(),
       [](auto& it) { it.attempt = locked().attempt, it.unschedulable_for = {}; },
       {2, no_eligible_host}},
      {"a lost host shrinks nothing", crowded(), [](auto& it) { it.attempt.reset(); }, {3, no_eligible_host}},
      {"never below the minimum", crowded(), [](auto& it) { it.rule.min = 3; }, {3, no_eligible_host}},
      {"stays locked", locked(), [](auto&) {}, {2, no_eligible_host}},
      {"until the hosts change", locked(), [](auto& it) { it.placement = "more"; }, {4, growing}},
      {"however long that takes", locked(), [](auto& it) { it.locked_for = lock_time_max; }, {2, no_eligible_host}},
      {"unless other pods end", locked(), [](auto& it) { it.locked_for = lock_time_max, it.has_pod_ended = true; }, {4, growing}},
      {"an unready surge pod holds it", locked(), [](auto& it) { it.attempt.reset(), it.pods.resize(3); }, {2, waiting_for_health}},
  };
  for (auto each : cases) {
    each.change(each.seen);
    EXPECT_EQ(decide_scale(each.seen).step, each.step) << each.name;
  }
}

/// A Ready pod and a check that finds it healthy, each after a merge patch.
bool is_healthy_with(const char* pod_patch, const char* check_patch) {
  Json pod = Json::parse(R"({"metadata": {"uid": "p", "labels": {"app": "db"}, "ownerReferences": [{"uid": "w", "controller": true}]},
                             "status": {"conditions": [{"type": "Ready", "status": "True"}], "containerStatuses": [{"containerID": "c"}]}})");
  Json check = Json::parse(R"({"spec": {"selector": {"matchLabels": {"app": "db"}}}, "status": {"members": [{"uid": "p", "instance": "c", )"
                           R"("state": "healthy"}]}})");
  pod.merge_patch(Json::parse(pod_patch));
  check.merge_patch(Json::parse(check_patch));
  return observation_of({}, {{"metadata", {{"uid", "w"}}}}, {std::make_shared<Json>(pod)}, {std::make_shared<Json>(check)}, "").healthy ==
         1;
}

TEST(ScaleDecision, CountsAPodOnlyOnTheCurrentWordOfItsChecks) {
  EXPECT_TRUE(is_healthy_with("{}", "{}"));
  EXPECT_TRUE(is_healthy_with(R"({"metadata": {"labels": null}})", R"({"status": null})")) << "no check covers it";
  EXPECT_FALSE(is_healthy_with("{}", R"({"status": null})")) << "not listed yet";
  EXPECT_FALSE(is_healthy_with("{}", R"({"metadata": {"generation": 2}})")) << "the check has changed";
  EXPECT_FALSE(is_healthy_with(R"({"status": {"containerStatuses": [{"containerID": "d"}]}})", "{}")) << "it has restarted";
  EXPECT_FALSE(
      is_healthy_with(R"({"metadata": {"labels": null, "annotations": {"health.skidpad.dev/port": "80"}}})", R"({"status": null})"))
      << "its check is yet to be made";
}

}  // namespace skidpad::controllers::scaling::scale_decision_test
