#include "harness/client/cel/text_patterns.hpp"

#include <gtest/gtest.h>

namespace skidpad::client::cel {
namespace {

TEST(TextPatterns, HaveTheSyntaxOfGo) {
  for (const char* pattern : {"(?i)GRÜN", R"(\p{L}{4})", R"(\Agr.n\z)", "(?P<start>gr).*", "(?<start>gr).*"}) {
    EXPECT_TRUE(is_full_match("grün", pattern)) << pattern;
  }
  EXPECT_FALSE(is_full_match("grün", "gr"));
  EXPECT_FALSE(has_match(std::string(100'000, 'a'), "(a*)*b"));
}

TEST(TextPatterns, FindMatchesAsGoDoes) {
  using Matches = std::vector<std::string>;
  EXPECT_EQ(all_matches("baaüa", "a*", -1), (Matches{"", "aa", "a"}));
  EXPECT_EQ(all_matches("ü", "", -1), (Matches{"", ""}));
  EXPECT_EQ(all_matches("aaa", "^a", -1), Matches{"a"});
  EXPECT_EQ(all_matches("1 22 3", R"(\d+)", 2), (Matches{"1", "22"}));
  EXPECT_EQ(all_matches("1", "1", 0), Matches{});
  EXPECT_EQ(first_match("ab" + std::string(2000, ' '), "a|ab"), "a");
}

TEST(TextPatterns, AreRefusedWithTheErrorsOfGo) {
  EXPECT_EQ(pattern_problem("a[b"), "error parsing regexp: missing closing ]: `[b`");
  EXPECT_EQ(pattern_problem("*a"), "error parsing regexp: missing argument to repetition operator: `*`");
  EXPECT_EQ(pattern_problem("(?!a)"), "error parsing regexp: invalid or unsupported Perl syntax: `(?!`");
  EXPECT_THROW(has_match("aa", R"((a)\1)"), PatternError);
}

}  // namespace
}  // namespace skidpad::client::cel
