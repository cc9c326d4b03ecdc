// Which APIs are deprecated in which release.
#include "fakes/kube_apiserver/server/deprecated_apis.hpp"

#include <gtest/gtest.h>

namespace skidpad::fakes::kube_apiserver {
namespace {

TEST(DeprecatedApis, DependOnTheReleaseThatTheServerStandsFor) {
  const struct {
    const char* plural;
    const char* release;
    bool deprecated;
  } cases[] = {
      {"componentstatuses", "v1.18.0", false},
      {"componentstatuses", "v1.32.13", true},
      {"endpoints", "v1.32.13", false},
      {"endpoints", "v1.33.12", true},
      {"pods", "v1.34.9", false},
  };
  for (const auto& each : cases) {
    const Resource* resource = find_built_in("", "v1", each.plural);
    ASSERT_NE(resource, nullptr) << each.plural;
    EXPECT_EQ(deprecation_of(*resource, runtime::parse_version(each.release).value()).has_value(), each.deprecated)
        << each.plural << " in " << each.release;
  }
}

}  // namespace
}  // namespace skidpad::fakes::kube_apiserver
