#include "controllers/version_operator/version.hpp"

#include <gtest/gtest.h>

namespace skidpad::controllers::version_operator {
namespace {

TEST(ReleaseVersion, IsReadAsReleasesAreNamed) {
  for (const char* good : {"v1.33.12", "v1.34.0", "v1.33.12-rc.1", "v1.33.12-never-ready"}) {
    ASSERT_TRUE(Version::parse(good)) << good;
    EXPECT_EQ(Version::parse(good)->text(), good);
  }
  EXPECT_EQ(Version::parse("v1.33.12+f3b2")->text(), "v1.33.12");
  for (const char* bad :
       {"", "v", "1.33.12", "v1.33", "v1.33.x", "v1.33.12-", "v1.33.12 ", "v1.033.1", "v1.-3.1", "latest", "v99999999999.1.1"}) {
    EXPECT_FALSE(Version::parse(bad)) << bad;
  }
}

TEST(ReleaseVersion, IsOrderedAsReleasesFollowEachOther) {
  const char* in_order[] = {"v1.32.9", "v1.32.13-rc.1", "v1.32.13-rc.2", "v1.32.13", "v1.33.0", "v2.0.0"};
  for (std::size_t i = 1; i < std::size(in_order); ++i) {
    EXPECT_LT(*Version::parse(in_order[i - 1]), *Version::parse(in_order[i])) << in_order[i];
  }
}

TEST(ReleaseImage, KeepsTheRepositoryThatAUserChose) {
  const char* before = "registry.k8s.io/kube-apiserver:v1.32.13";
  const char* next = "registry.k8s.io/kube-apiserver:v1.33.12";
  const struct {
    const char* now;
    const char* merged;
  } cases[] = {{"registry.k8s.io/kube-apiserver:v1.32.13", next},
               {"registry.k8s.io/kube-apiserver:v1.32.9", next},
               {"mirror:5000/kube-apiserver:v1.32.13", "mirror:5000/kube-apiserver:v1.33.12"},
               {"mirror:5000/k8s/apiserver:v1.32.13@sha256:ab", "mirror:5000/k8s/apiserver:v1.33.12"}};
  for (const auto& each : cases) EXPECT_EQ(merged_image(before, each.now, next), each.merged) << each.now;
  EXPECT_EQ(merged_image("", "mirror/kube-apiserver:v1.32.13", next), next) << "nothing is known of the release before";
}

TEST(ReleaseImage, TellsItsVersionByItsTag) {
  EXPECT_EQ(version_of_image("host:5000/kube-apiserver:v1.33.12")->text(), "v1.33.12");
  EXPECT_EQ(version_of_image("kube-apiserver:v1.33.12@sha256:ab")->text(), "v1.33.12");
  for (const char* none : {"host:5000/kube-apiserver", "kube-apiserver@sha256:ab", "kube-apiserver:latest", ""}) {
    EXPECT_FALSE(version_of_image(none)) << none;
  }
}

}  // namespace
}  // namespace skidpad::controllers::version_operator
