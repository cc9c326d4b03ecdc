#include "harness/explore/fair.hpp"

#include <gtest/gtest.h>

#include "harness/scenario/finder.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::explore {
namespace {

scenario::Scenario bundled(const std::string& name) {
  return scenario::load_scenario(scenario::find_scenario(name, SKIDPAD_SOURCE_DIR "/scenarios"));
}

TEST(Fair, KeepsNoClusterAwayForLongerThanItsAuthoritiesAllow) {
  const scenario::Scenario base = bundled("power-cut-outlasts-authorities");
  scenario::Scenario variation = base;
  variation.faults.front().duration = language::TimeSpan(std::chrono::minutes(30));
  EXPECT_TRUE(is_fair(variation, base));
  variation.faults.front().duration = language::TimeSpan(std::chrono::hours(4));
  EXPECT_FALSE(is_fair(variation, base));
  variation.faults = {base.faults.front(), base.faults.front()};
  EXPECT_FALSE(is_fair(variation, base));
}

TEST(Fair, FreezesNoVersionOperatorForLongerThanItsDeadline) {
  const scenario::Mishap frozen{"version_operator", "GET /api/v1/nodes", 0, scenario::MishapKind::frozen,
                                language::TimeSpan(std::chrono::seconds(30))};
  EXPECT_FALSE(is_fair(frozen, true, bundled("upgrade-operator-blind")));
  EXPECT_TRUE(is_fair(frozen, true, bundled("upgrade-locks-kubelets-out")));
}

TEST(Fair, HitsFilesOnlyInWaysThatADiskKnows) {
  using scenario::MishapKind;
  const scenario::Scenario base = bundled("checkpointer-withdrawn-twice");
  EXPECT_TRUE(
      is_fair({"checkpointer", "REMOVE /etc/kubernetes/manifests/kube-system-kube-apiserver-a.json", 0, MishapKind::killed}, true, base));
  EXPECT_FALSE(is_fair({"checkpointer", "REMOVE /etc/kubernetes/manifests/kube-system-kube-apiserver-a.json", 0, MishapKind::timed_out},
                       true, base));
  EXPECT_FALSE(
      is_fair({"checkpointer", "REMOVE /etc/kubernetes/manifests/kube-system-pod-checkpointer-a.json", 0, MishapKind::killed}, true, base));
}

}  // namespace
}  // namespace skidpad::explore
