#include "harness/suites/self_hosting/watchers/running_copies.hpp"

#include <gtest/gtest.h>

namespace skidpad::scenario {
namespace {

TEST(RunningCopies, WaitsForBrokenPodsOnlyWhereThereAreCheckpoints) {
  Json pod = {{"metadata", {{"name", "coredns"}, {"namespace", "kube-system"}}},
              {"status", {{"conditions", {{{"type", "Ready"}, {"status", "False"}}}}}}};
  EXPECT_TRUE(is_unsettled(pod, true));
  EXPECT_FALSE(is_unsettled(pod, false));
  pod["metadata"]["labels"]["skidpad.dev/rescue-of"] = "kube-scheduler";
  EXPECT_TRUE(is_unsettled(pod, false));
}

}  // namespace
}  // namespace skidpad::scenario
