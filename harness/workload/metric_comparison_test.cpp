#include "harness/workload/metric_comparison.hpp"

#include <gtest/gtest.h>

#include <random>

namespace skidpad::workload::metric_comparison_test {

std::string outcome_of(const std::string& query, const std::string& one, const std::string& other) {
  const auto checked =
      MetricComparison::parse(query).value().check({{"p", parse_metrics(one, "p").value()}, {"q", parse_metrics(other, "q").value()}});
  return checked ? "" : checked.error().message;
}

TEST(MetricComparison, NeverHoldsForLackOfEvidence) {
  const std::pair<const char*, const char*> cases[] = {
      {"e < 4", ""},
      {"e < 3", "e{code=\"500\"} of pod p is 3, not < 3"},
      {"e{code!~'5.*'} <= 2", ""},
      {"e{code=\"500\"} < 9", "pod q has no series e with these labels"},
      {"sum(e{code=~\"5..\",}) == 3", ""},
      {"sum(e{code=~\"5\"}) < 9", "no pod has a series e with these labels"},
      {"count(gone) == 0", "no pod has a series gone"},
      {"avg(e) != 2", "avg(e) is 2, not != 2"},
      {"count(e) == 3", ""},
      {"odd != 0", "odd of pod q is nan, not != 0"},
      {"max(odd) < 9", "max(odd) is nan, not < 9"},
  };
  for (const auto& [query, outcome] : cases) {
    EXPECT_EQ(outcome_of(query, "e{code=\"200\"} 1\ne{code=\"500\"} 3\nodd 1\n", "e 2\nodd NaN\n"), outcome) << query;
  }
}

TEST(MetricComparison, RefusesWhatItWouldMisread) {
  for (const char* text : {"", "e", "e = 1", "e < f", "e < 1 or f > 2", "rate(e[1m]) < 1", "sum(e < 1", "e{a=b} < 1", "e{a=~\"(\"} < 1",
                           "e{a=~\"\\d\"} < 1", "e < 1e999", "e < bool 1"}) {
    EXPECT_FALSE(MetricComparison::parse(text)) << text;
  }
}

TEST(MetricComparison, AgreesWithArithmetic) {
  std::mt19937 random(1);
  const auto draw = [&random] { return static_cast<int>(random() % 7) - 3; };
  for (int round = 0; round < 50; ++round) {
    const int one = draw(), other = draw(), limit = draw();
    for (const auto& [function, value] :
         std::map<std::string, int>{{"sum", one + other}, {"min", std::min(one, other)}, {"max", std::max(one, other)}}) {
      for (const auto& [relation, holds] : std::map<std::string, bool>{{"<", value < limit},
                                                                       {"<=", value <= limit},
                                                                       {">", value > limit},
                                                                       {">=", value >= limit},
                                                                       {"==", value == limit},
                                                                       {"!=", value != limit}}) {
        const std::string query = function + "(e)" + relation + std::to_string(limit);
        EXPECT_EQ(outcome_of(query, "e " + std::to_string(one) + "\n", "e " + std::to_string(other) + "\n").empty(), holds)
            << query << " of " << one << " and " << other;
      }
    }
  }
}

}  // namespace skidpad::workload::metric_comparison_test
