#include "harness/runtime/version.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/effective_version.hpp"

namespace skidpad::runtime {
namespace {

TEST(Version, IsOrderedByItsNumbersAndNotByItsText) {
  const auto order_of = [](const char* one, const char* other) {
    return compare(parse_version(one).value(), parse_version(other).value());
  };
  EXPECT_EQ(order_of("v1.9.0", "v1.10.0"), std::strong_ordering::less);
  EXPECT_EQ(order_of("v1.33.2", "v1.33.12"), std::strong_ordering::less);
  EXPECT_EQ(order_of("v2.0.0", "v1.33.12"), std::strong_ordering::greater);
  EXPECT_EQ(order_of("1.33.12", "v1.33.12+k3s1"), std::strong_ordering::equal);
}

TEST(EffectiveVersion, IsWhatRealComponentsTakeAndRefuse) {
  const struct {
    const char* release;
    std::vector<std::string> flag;
    const char* outcome;  ///< emulated and oldest compatible version, or the refusal
  } cases[] = {
      {"v1.33.12", {}, "1.33 1.32"},
      {"v1.33.12", {"1.32"}, "1.32 1.31"},
      {"v1.34.9", {"kube=1.31"}, "1.31 1.31"},
      {"v1.34.9", {"1.30"}, "emulation version 1.30 is not between [1.31, 1.34]"},
      {"v1.33.12", {"1.34"}, "emulation version 1.34 is not between [1.31, 1.33]"},
      {"v1.33.12", {"1.32.4"}, "patch version not allowed, got: kube=1.32.4"},
      {"v1.33.12", {"wardle=1.2"}, "component not registered: wardle"},
      {"v1.33.12", {"1.32", "kube=1.33"}, "duplicate version flag, kube=1.32 and kube=1.33"},
      {"v1.33.12", {"new"}, "could not parse \"new\" as version"},
  };
  for (const auto& each : cases) {
    const auto effective = effective_version(each.release, each.flag);
    EXPECT_EQ(effective ? effective.value().emulation.text() + " " + effective.value().compatibility_min.text() : effective.error().message,
              each.outcome);
  }
}

}  // namespace
}  // namespace skidpad::runtime
