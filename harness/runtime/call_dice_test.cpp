#include "harness/runtime/call_dice.hpp"

#include <gtest/gtest.h>

#include <algorithm>

namespace skidpad::runtime {
namespace {

std::vector<bool> hits_of_deletions(std::uint32_t seed, int lists_between) {
  CallDice dice(seed);
  std::vector<bool> hits;
  for (int call = 0; call < 400; ++call) {
    for (int list = 0; list < lists_between; ++list) dice.hits("list nodes", 0.25);
    hits.push_back(dice.hits("delete nodes", 0.25));
  }
  return hits;
}

TEST(CallDice, HitTheSameCallsWhateverComesBetween) {
  const std::vector<bool> hits = hits_of_deletions(1, 0);
  EXPECT_EQ(hits, hits_of_deletions(1, 3));
  EXPECT_NE(hits, hits_of_deletions(2, 0));
  EXPECT_NEAR(static_cast<double>(std::count(hits.begin(), hits.end(), true)), 100, 30);
}

TEST(CallDice, HitEachDifferentCallOnceAndLetItsRepetitionThrough) {
  CallDice dice;
  EXPECT_TRUE(dice.hits_once("patch worker-1", "cordon"));
  EXPECT_TRUE(dice.hits_once("patch worker-2", "cordon"));
  EXPECT_FALSE(dice.hits_once("patch worker-1", "cordon"));
  EXPECT_FALSE(dice.hits_once("patch worker-1", "cordon"));
  EXPECT_TRUE(dice.hits_once("patch worker-1", "label at 10:00"));
  EXPECT_FALSE(dice.hits_once("patch worker-1", "label on Monday"));
  EXPECT_FALSE(dice.hits_once("patch worker-1", "label at 10:01"));
  for (const char* step : {"begun", "created", "fenced"}) EXPECT_TRUE(dice.hits_once("update state", step, true));
}

TEST(CallDice, TakesCallsThatDifferInAChecksumForTheSame) {
  CallDice dice;
  EXPECT_TRUE(dice.hits_once("update status", "restore 9f86d081884c7d65", true));
  EXPECT_FALSE(dice.hits_once("update status", "restore 60303ae22b998861", true));
  EXPECT_TRUE(dice.hits_once("update status", "restore added", true));
  EXPECT_TRUE(dice.hits_once("update status", "restore faded", true));
}

}  // namespace
}  // namespace skidpad::runtime
