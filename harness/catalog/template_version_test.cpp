#include "harness/catalog/template_version.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace skidpad::catalog {
namespace {

TEST(TemplateVersion, OrdersAsRancherDoes) {
  const std::vector<std::vector<std::string>> ascending{
      {"v1.2.4-rancher6", "v1.2.4-rancher6.1", "v1.2.4-rancher7", "v1.2.4-rancher7.3", "v1.2.4-rancher10.10", "v1.3.0-rancher3"},
      {"0.0.1-pre1-alpha2", "0.0.1-pre1-beta1", "0.0.1-pre1-beta2.2", "0.0.1-pre1-beta11", "0.0.1-pre1-rc1", "0.0.1-pre1-rc1-1",
       "0.0.1-pre1", "0.0.1"},
      {"v1.9.5-rancher1-1", "v1.9.5-rancher1-3", "v1.10.5-rancher1-4", "v1.10.5-rancher1-4-1", "v1.12.7-rancher1-1",
       "v1.12.7-rancher1-1-1"},
      {"v1.6.18", "v1.6.19-rc1", "v1.6.19"},
  };
  for (const std::vector<std::string>& versions : ascending) {
    for (std::size_t one = 0; one < versions.size(); ++one) {
      for (std::size_t other = 0; other < versions.size(); ++other) {
        EXPECT_EQ(is_newer(versions[one], versions[other]), one > other) << versions[one] << " " << versions[other];
      }
    }
  }
  EXPECT_FALSE(is_newer("1.0.0+build", "v1.0.0"));
}

TEST(TemplateVersion, LimitsIncludeThemselves) {
  EXPECT_TRUE(is_between("v1.6.3-rc1", "v1.6.3-rc1", "v1.6.5"));
  EXPECT_TRUE(is_between("v1.6.3-rc1", "v1.6.5", "v1.6.5"));
  EXPECT_FALSE(is_between("v1.6.3-rc1", "v1.6.6", "v1.6.5"));
  EXPECT_FALSE(is_between("v1.6.3", "v1.6.3-rc1", ""));
  EXPECT_TRUE(is_between("v9", "", "v9"));
}

TEST(TemplateVersion, RangesMeanWhatRancherMeans) {
  struct Case {
    const char *version, *range;
    bool is_within;
  };
  for (const Case& one : {
           Case{"v1.0.2", ">v1.0.1 <v1.0.3", true},
           Case{"1.0.4", "<1.0.1 || >1.0.3", true},
           Case{"1.0.2", "<1.0.1 || >1.0.3", false},
           Case{"v1.0.0-rancher2", ">1.0.0-rancher1 <1.0.0-rancher3", true},
           Case{"1.0.0", "1.0.0", true},
           Case{"1.0.1", "=1.0.0", false},
           Case{"1.0.1", "!=1.0.0", true},
           Case{"1.0.0", "!1.0.0", false},
           Case{"v1.0.0-pre2-rancher1", "<1.0.0", true},
           Case{"1.2.7", "1.2.x", true},
           Case{"1.3.0", "1.2.x", false},
           Case{"1.9.0", "1.x", true},
           Case{"2.0.0", "1.x", false},
           Case{"1.3.0", ">1.2.x", true},
           Case{"1.2.9", ">1.2.x", false},
           Case{"1.2.9", "<=1.2.x", true},
           Case{"1.2.0", "<1.2.x", false},
           Case{"0.3.0", "v0.2.0 || >v0.2.0", true},
           Case{"1.0.0", ">= 0.9.0", true},
       }) {
    const auto result = is_within(one.version, one.range);
    ASSERT_TRUE(result) << one.range << ": " << result.error().message;
    EXPECT_EQ(result.value(), one.is_within) << one.version << " in " << one.range;
  }
  EXPECT_FALSE(is_within("0.5-rancher1", "0.5-rancher1"));
  for (const char* range : {"", "||", "1.0.0 ||", "~1.0.0", ">", "latest", "1.2", "><1.0.0"}) {
    EXPECT_NE(trouble_with_range(range), "") << range;
  }
}

}  // namespace
}  // namespace skidpad::catalog
