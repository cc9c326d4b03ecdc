#include "harness/cli/kind/kind_needs.hpp"

namespace skidpad::cli::kind_needs_test {

TEST(KindNeeds, UbuntusInotifyLimitDoesForOneNodeButNotForSix) {
  constexpr InotifyLimits ubuntu{.instances = 128, .watches = 65536};
  EXPECT_TRUE(std::ranges::all_of(inotify_needs(ubuntu, 1), &KindNeed::is_met));
  const std::vector<KindNeed> six = inotify_needs(ubuntu, 6);
  EXPECT_FALSE(six.at(0).is_met);
  EXPECT_EQ(six.at(0).fix, "sudo sysctl fs.inotify.max_user_instances=512");
  EXPECT_TRUE(six.at(1).is_met);
  EXPECT_FALSE(inotify_needs({.instances = 512, .watches = 8192}, 6).at(1).is_met);
}

TEST(KindNeeds, TheAdvisedLimitsDoForTheLargestClusterAndUnknownOnesStopNothing) {
  EXPECT_TRUE(std::ranges::all_of(inotify_needs({.instances = 512, .watches = 524288}, 12), &KindNeed::is_met));
  EXPECT_TRUE(std::ranges::all_of(inotify_needs({}, 12), &KindNeed::is_met));
}

}  // namespace skidpad::cli::kind_needs_test
