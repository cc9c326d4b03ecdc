#include "harness/cluster/etcd_releases.hpp"

#include <gtest/gtest.h>

namespace skidpad::cluster {
namespace {

TEST(EtcdReleases, AnUpgradeGoesToTheNearestReleaseThatCanFollow) {
  const struct {
    const char* current;
    std::vector<std::string> releases;
    const char* way;
  } cases[] = {
      {"3.4.23", {}, ""},
      {"3.4.23", {"3.4.23"}, ""},
      {"3.4.23", {"3.5.21", "3.4.24", "3.4.23"}, "3.4.23 to 3.4.24"},
      {"3.4.23-0", {"3.5.21"}, "3.4.23 to 3.5.21"},
      {"3.5.21", {"3.4.22", "3.4.23"}, "3.4.23 to 3.5.21"},
      {"3.4.23", {"3.6.1"}, ""},
      {"3.6.1", {"3.4.23"}, ""},
      {"3.5.21", {"3.4.23", "3.6.1"}, "3.4.23 to 3.5.21"},
      {"3.5.21", {"3.5.26", "3.6.8"}, "3.5.21 to 3.5.26"},
      {"3.5.32", {"3.6.8"}, "3.5.32 to 3.6.8"},
      {"3.4.23", {"4.0.0", "nonsense"}, ""},
  };
  for (const auto& each : cases) {
    const auto upgrade = find_etcd_upgrade(each.current, each.releases);
    EXPECT_EQ(upgrade ? upgrade->from + " to " + upgrade->to : "", each.way) << each.current;
  }
  EXPECT_EQ(next_etcd_patch("3.4.23-0"), "3.4.24");
}

}  // namespace
}  // namespace skidpad::cluster
