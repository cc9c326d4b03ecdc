// Goal: a change is called where there is one, on its night, and hardly ever where there is only noise. Method: seeded histories whose
// truth is known; rates over many of them, with bounds that a sound test passes almost surely and one without correction for its many looks
// does not.
#include <gtest/gtest.h>

#include <cmath>

#include "harness/runtime/random.hpp"
#include "harness/runtime/run_count_testing.hpp"
#include "harness/trend/change.hpp"

namespace skidpad::trend {
namespace {

double uniform(runtime::Random& random) { return (static_cast<double>(random.below(1ULL << 53)) + 0.5) / static_cast<double>(1ULL << 53); }
double normal(runtime::Random& random) { return std::sqrt(-2 * std::log(uniform(random))) * std::cos(2 * M_PI * uniform(random)); }

/// Recovery times as they come: of what shape, and how large an ordinary difference between two nights is.
struct Noise {
  const char* name;
  double (*draw)(runtime::Random&);
};
const Noise noises[] = {
    {"normal", [](runtime::Random& random) { return 20 + normal(random); }},
    {"long tail", [](runtime::Random& random) { return 20 + normal(random) / std::max(0.05, std::fabs(normal(random))); }},
    {"ties", [](runtime::Random& random) { return std::round(20 + 0.7 * normal(random)); }},
    {"constant with outliers", [](runtime::Random& random) { return random.below(10) == 0 ? 60.0 : 20.0; }},
    {"never below the floor", [](runtime::Random& random) { return 20 - std::log(uniform(random)); }},
};

std::vector<double> nights(const Noise& noise, std::size_t count, runtime::Random& random) {
  std::vector<double> values;
  for (std::size_t i = 0; i < count; ++i) values.push_back(noise.draw(random));
  return values;
}

/// So many calls in `series` come from a rate of 1 % or less, but for one case in a thousand.
int calls_max(int series) { return static_cast<int>(series * 0.01 + 3.1 * std::sqrt(series * 0.01)); }

TEST(ChangeInNoise, IsCalledInAtMostOneSeriesOfAHundred) {
  const int series = runtime::run_count(300, 5000);
  for (const Noise& noise : noises) {
    for (const std::size_t length : {5u, 12u, 30u, 80u}) {
      runtime::Random random(length);
      int calls = 0;
      for (int i = 0; i < series; ++i) calls += find_changes(nights(noise, length, random)).empty() ? 0 : 1;
      EXPECT_LE(calls, calls_max(series)) << noise.name << ", " << length << " nights";
    }
  }
}

TEST(ChangeInNoise, OfVerdictsIsCalledInAtMostOneSeriesOfAHundred) {
  const int series = runtime::run_count(300, 5000);
  for (const std::uint64_t failing_percent : {2u, 20u, 50u}) {
    for (const std::size_t length : {8u, 30u}) {
      runtime::Random random(length);
      int calls = 0;
      for (int i = 0; i < series; ++i) {
        std::vector<Share> shares(length);
        for (Share& share : shares) {
          share.of = static_cast<double>(1 + random.below(6));  // some nights have more runs than others
          for (int run = 0; run < share.of; ++run) share.count += random.below(100) < failing_percent ? 1 : 0;
        }
        calls += find_changes(shares).empty() ? 0 : 1;
      }
      EXPECT_LE(calls, calls_max(series)) << failing_percent << " % fail, " << length << " nights";
    }
  }
}

// The planted mistake: what a test that forgets how many nights it looked at would call. Shows that the bound above can fail.
TEST(ChangeInNoise, WouldBeCalledOftenWithoutCountingTheLooks) {
  const int series = 300;
  int calls = 0;
  runtime::Random random(1);
  for (int i = 0; i < series; ++i) {
    const std::vector<double> values = nights(noises[0], 30, random);
    bool called = false;
    for (std::size_t at = 3; at + 3 < values.size(); ++at) {
      double before = 0, after = 0;
      for (std::size_t j = 0; j < values.size(); ++j) (j < at ? before : after) += values[j];
      const double first = static_cast<double>(at), second = static_cast<double>(values.size() - at);
      called = called || std::fabs(before / first - after / second) / std::sqrt(1 / first + 1 / second) > 2.58;  // 1 % for one look
    }
    calls += called ? 1 : 0;
  }
  EXPECT_GT(calls, calls_max(series));
}

struct Known {
  const char* name;
  std::size_t length;
  std::size_t at;
  double size;  ///< in units of ordinary noise
  double found_min;  ///< share of histories in which it must be found
  double exact_min;  ///< on the very night
};

TEST(KnownChange, IsFoundOnItsNight) {
  constexpr Known cases[] = {{"in the middle", 30, 15, 3, 0.99, 0.75},
                             {"better", 30, 20, -3, 0.95, 0.75},
                             {"three nights ago", 30, 27, 6, 0.9, 0.85},
                             {"few nights", 14, 7, 5, 0.9, 0.85},
                             {"small, in a long series", 90, 45, 1.5, 0.95, 0.3}};
  const int series = runtime::run_count(100, 1000);
  for (const Known& known : cases) {
    runtime::Random random(7);
    int found = 0, exact = 0;
    for (int i = 0; i < series; ++i) {
      std::vector<double> values = nights(noises[0], known.length, random);
      for (std::size_t night = known.at; night < known.length; ++night) values[night] += known.size;
      const std::vector<Change> changes = find_changes(values);
      found += changes.empty() ? 0 : 1;
      exact += changes.size() == 1 && changes[0].at == known.at ? 1 : 0;
      if (changes.size() == 1 && changes[0].at == known.at) {
        EXPECT_NEAR(changes[0].after - changes[0].before, known.size, 2.5) << known.name;
      }
    }
    EXPECT_GE(found, known.found_min * series) << known.name;
    EXPECT_GE(exact, known.exact_min * series) << known.name;
  }
}

TEST(KnownChange, IsFoundBehindOutliers) {
  std::vector<double> values(40, 20.0);
  for (std::size_t i = 25; i < values.size(); ++i) values[i] = 22;
  for (const std::size_t i : {3u, 11u, 30u}) values[i] = 500;
  const std::vector<Change> changes = find_changes(values);
  ASSERT_EQ(changes.size(), 1u);
  EXPECT_EQ(changes[0].at, 25u);
  EXPECT_EQ(changes[0].before, 20);
  EXPECT_EQ(changes[0].after, 22);
}

TEST(KnownChange, ThatWasTakenBackIsFoundBothWays) {
  runtime::Random random(3);
  std::vector<double> values = nights(noises[0], 40, random);
  for (std::size_t i = 15; i < 23; ++i) values[i] += 6;
  const std::vector<Change> changes = find_changes(values);
  ASSERT_EQ(changes.size(), 2u);
  EXPECT_EQ(changes[0].at, 15u);
  EXPECT_EQ(changes[1].at, 23u);
  EXPECT_GT(changes[0].after, changes[0].before);
  EXPECT_LT(changes[1].after, changes[1].before);
}

TEST(KnownChange, OfVerdictsIsFoundWhateverTheNumberOfRuns) {
  std::vector<Share> shares;
  for (std::size_t i = 0; i < 20; ++i) shares.push_back({i < 16 ? 5.0 : 1.0, i % 3 == 0 ? 5.0 : 6.0});
  const std::vector<Change> changes = find_changes(shares);
  ASSERT_EQ(changes.size(), 1u);
  EXPECT_EQ(changes[0].at, 16u);
  EXPECT_GT(changes[0].before, 0.8);
  EXPECT_LT(changes[0].after, 0.2);
}

TEST(Changes, AreNoneInWhatCannotTell) {
  for (const std::size_t length : {0u, 1u, 3u, 50u}) EXPECT_TRUE(find_changes(std::vector<double>(length, 7.5)).empty()) << length;
  EXPECT_TRUE(find_changes(std::vector<double>{1, 2, 100, 200}).empty());
  std::vector<double> last_only(30, 5.0);
  last_only.back() = 50;
  EXPECT_TRUE(find_changes(last_only).empty()) << "one night is no trend";
}

}  // namespace
}  // namespace skidpad::trend
