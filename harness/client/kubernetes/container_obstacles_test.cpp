#include "harness/client/kubernetes/container_obstacles.hpp"

#include <gtest/gtest.h>

namespace skidpad::client::container_obstacles_test {
namespace {

std::string reason_for(const Json& container) { return obstacle_to(Json::object(), container).value_or(ContainerObstacle{}).reason; }

TEST(ContainerObstacles, IncludeAnInvalidImageName) {
  const std::string digest = "@sha256:" + std::string(64, 'a');
  for (const std::string& image : std::vector<std::string>{"db", "a/b__c/d-e.f:V1_2-rc.3", "localhost:5000/db", "Example.com/db:1",
                                                           "[::1]:5000/db", "db" + digest, "example.com/db:1" + digest}) {
    EXPECT_EQ(reason_for({{"image", image}}), "") << image;
  }
  for (const char* image : {"example.com/db:", ":1", "/db:1", "example.com//db", "example.com/DB", "db:1.2+build", "db:%!s(float64=1)",
                            "db:<nil>", "https://example.com/db", "db:1:2", "db@", "db:sha256:abc", "db 1"}) {
    EXPECT_EQ(reason_for({{"image", image}}), "InvalidImageName") << image;
  }
}

TEST(ContainerObstacles, IncludeAMemoryLimitInTheWrongUnit) {
  const auto with = [](const Json& limit) { return reason_for({{"resources", {{"limits", {{"memory", limit}}}}}}); };
  for (const Json& limit : {Json("128m"), Json("512"), Json(512), Json("255Ki")}) EXPECT_EQ(with(limit), "CreateContainerError") << limit;
  for (const Json& limit : {Json("256Ki"), Json("128M"), Json("0"), Json(1 << 27), Json("1Ei")}) EXPECT_EQ(with(limit), "") << limit;
}

TEST(NonRootPolicy, IsBrokenByUserZeroOfThePodOrTheContainer) {
  const Json pod = Json::parse(R"({"securityContext": {"runAsNonRoot": true, "runAsUser": 0}})");
  EXPECT_TRUE(breaks_non_root_policy(pod, Json::object()));
  EXPECT_FALSE(breaks_non_root_policy(pod, {{"securityContext", {{"runAsUser", 1}}}}));
  EXPECT_FALSE(breaks_non_root_policy(pod, {{"securityContext", {{"runAsNonRoot", false}}}}));
  EXPECT_FALSE(breaks_non_root_policy(Json::object(), {{"securityContext", {{"runAsNonRoot", true}}}}));
}

}  // namespace
}  // namespace skidpad::client::container_obstacles_test
