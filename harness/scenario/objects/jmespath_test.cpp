#include "harness/scenario/objects/jmespath.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/random.hpp"

namespace skidpad::scenario::jmespath_test {

std::string value_of(const std::string& text) {
  static const Json object = Json::parse(
      R"({"n":3,"a.b":"x","list":[{"t":"A","v":[1,2]},{"t":"B","v":[3]},{"t":"C"}],"map":{"x":{"v":{"w":1}},"y":{"v":{"w":2}}}})");
  try {
    jmespath::Context context{{{"name", "B"}}, 1'000'000};
    return jmespath::compile(text, context.bindings)(object, context).dump();
  } catch (const jmespath::Error& error) {
    return std::string("error: ") + error.what();
  }
}

TEST(Jmespath, ComesToWhatTheSpecificationDefines) {
  const std::pair<const char*, const char*> rows[] = {
      {"map.x.v.w", "1"},
      {R"("a.b")", R"("x")"},
      {"none.deeper[0]", "null"},
      {"list[-1].t", R"("C")"},
      {"list[*].v", "[[1,2],[3]]"},
      {"list[].v[]", "[1,2,3]"},
      {"list[*].v[0]", "[1,3]"},
      {"list[*].v | [0]", "[1,2]"},
      {"list[::-2].t", R"(["C","A"])"},
      {"map.*.v.w", "[1,2]"},
      {"list[?t == $name].v[]", "[3]"},
      {"list[?!v].t", R"(["C"])"},
      {"list[0].{a: t, b: [t]}", R"({"a":"A","b":["A"]})"},
      {"n > `2` && n <= `3`", "true"},
      {"none > `0`", "null"},
      {"none || `0` || n", "0"},
      {"n + n * `2` == `9`", "true"},
      {"length(list[?t != 'A'])", "2"},
      {"max_by(list, &t).t", R"("C")"},
      {"join('-', keys(map))", R"("x-y")"},
      {"contains(list[].t, 'B') && regex_match('^x$', base64_decode('eA=='))", "true"},
      {"length(none)", "error: an argument of length() is missing or has the wrong type"},
      {"n > 2", "error: the number 2 needs backticks"},
      {"x_k8s_list(n)", "error: the function x_k8s_list() is not supported"},
      {"$values.x", "error: the binding $values is not defined"},
      {"list[?t", "error: `]` is missing at the end"},
  };
  for (const auto& [text, value] : rows) EXPECT_EQ(value_of(text), value) << text;
}

TEST(Jmespath, RefusesWhatIsTooDeepOrGrowsTooMuch) {
  EXPECT_EQ(value_of(std::string(100'000, '(')), "error: it has more than 300 terms");
  std::string doubling = "@";
  for (int i = 0; i < 50; ++i) doubling += "|[@,@]";
  EXPECT_EQ(value_of(doubling), "error: the expression costs too much");
}

TEST(Jmespath, ParenthesesAndAPipeChangeNoValue) {
  const std::vector<std::string> pieces{"list", "map", "n", ".v", ".*",  "[*]", "[]", "[0]", "[1:]",    "[?t]", "|",
                                        "||",   "==",  "!", "@",  "`1`", "'",   "[",  "]",   "length(", ")",    ","};
  runtime::Random random(71);
  int valid = 0;
  for (int round = 0; round < 3000; ++round) {
    std::string text;
    for (auto count = 1 + random.below(5); count > 0; --count) text += pieces[random.below(pieces.size())];
    const std::string value = value_of(text);
    if (value.starts_with("error")) continue;
    ++valid;
    EXPECT_EQ(value_of("@ | (" + text + ") | @"), value) << text;
  }
  EXPECT_GT(valid, 300);
}

}  // namespace skidpad::scenario::jmespath_test
