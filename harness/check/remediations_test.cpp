#include "harness/check/remediations.hpp"

#include <gtest/gtest.h>

namespace skidpad::check {
namespace {

TEST(Remediations, KnowAReplacementOnlyByItsSuffix) {
  for (const std::string name : {"worker-1", "skidpad-run-7-worker2", "my-rack", "a-r", "7"}) {
    EXPECT_EQ(place_of(name), name);
    EXPECT_EQ(place_of(name + "-r12"), name);
  }
}

}  // namespace
}  // namespace skidpad::check
