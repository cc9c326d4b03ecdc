#include "harness/runtime/yaml.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/random.hpp"

namespace skidpad::runtime {
namespace {

TEST(Yaml, ReadsAsKubernetesDoes) {
  const struct {
    const char* yaml;
    const char* json;
  } cases[] = {
      {"a: 1\nb: [x, 'y', \"3\"]\n", R"({"a":1,"b":["x","y","3"]})"},
      {"a: yes\nb: off\nc: ~\nd: n\n", R"({"a":true,"b":false,"c":null,"d":false})"},
      {"a: -5\nb: 1.5\nc: 0x10\nd: 010\ne: 1.2.3\nf: 100m\n", R"({"a":-5,"b":1.5,"c":16,"d":8,"e":"1.2.3","f":"100m"})"},
      {"80: web\n", R"({"80":"web"})"},
      {"a: &x {b: 1}\nc: *x\n", R"({"a":{"b":1},"c":{"b":1}})"},
      {"{\"a\": \"yes\"}", R"({"a":"yes"})"},
      {"# nothing\n", "null"},
      {"a: !!str 5\n", R"({"a":"5"})"},
  };
  for (const auto& one : cases) {
    auto parsed = parse_yaml(one.yaml);
    ASSERT_TRUE(parsed.has_value()) << one.yaml << parsed.error().message;
    EXPECT_EQ(parsed.value(), Json::parse(one.json)) << one.yaml;
  }
}

TEST(Yaml, ReadsAlikeHoweverItWasSaved) {
  using namespace std::string_literals;
  const std::string ways[] = {
      "a: 1\nb: ü\n", "\xEF\xBB\xBF" "a: 1\nb: ü\n", "a: 1\r\nb: ü\r\n", "a: 1\rb: ü\r", "\xFF\xFE" "a\0:\0 \0" "1\0\n\0b\0:\0 \0\xFC\0\n\0"s,
      "\xEF\xBB\xBF{\"a\": 1, \"b\": \"ü\"}", "{\0\"\0a\0\"\0:\0" "1\0,\0\"\0b\0\"\0:\0\"\0\xFC\0\"\0}\0"s,
  };
  for (const std::string& text : ways) {
    const auto parsed = parse_yaml(text);
    ASSERT_TRUE(parsed.has_value()) << text << parsed.error().message;
    EXPECT_EQ(parsed.value(), Json::parse(R"({"a":1,"b":"ü"})")) << text;
  }
  EXPECT_EQ(parse_yaml("a: 1\nb: \xFC\n").error().message, "yaml: line 2, column 4: has the byte 0xfc, which is not UTF-8 here; expected a file saved as UTF-8");
  EXPECT_EQ(parse_yaml("a: 1\nb: x\0Ny\n"s).error().message, "yaml: line 2, column 5: has a zero byte, as a file does that was not written to its end; expected text");
}

TEST(Yaml, EndsAtAQuestionMarkThatBelongsToNothing) { EXPECT_FALSE(parse_yaml("\"a\"b\n?\n").has_value()); }

TEST(Yaml, MakesCharactersOfAllEscapes) {
  EXPECT_EQ(parse_yaml(R"("k\_": "ü\N\xe9")").value(), Json::parse(R"({"k\u00a0":"ü\u0085é"})"));
}

TEST(Yaml, NamesWhatNobodySees) {
  EXPECT_EQ(parse_yaml("a:\n\tb: 1\n").error().message, "yaml: line 2, column 1: is indented with a tab; expected spaces");
  EXPECT_EQ(parse_yaml("a: 1\nb:\xC2\xA0" "2\nc: 3\n").error().message, "yaml: line 2, column 3: has a no-break space; expected an ordinary one");
}

TEST(Yaml, RefusesWhatCannotBeMeant) {
  std::string deep(5000, '[');
  std::string bomb = "a: &a [x,x,x,x,x,x,x,x,x,x]\n";
  for (char c = 'b'; c < 'k'; ++c) {
    bomb += std::string(1, c) + ": &" + c + " [";
    for (int i = 0; i < 10; ++i) bomb += std::string("*") + static_cast<char>(c - 1) + ",";
    bomb += "]\n";
  }
  for (const std::string& bad : {std::string("a: 1\na: 2\n"), std::string("a: [1\n"), std::string("? [a]\n: b\n"), deep, bomb, std::string("a: 1\n---\nb: 2\n")}) {
    auto parsed = parse_yaml(bad);
    ASSERT_FALSE(parsed.has_value()) << bad.substr(0, 80);
    EXPECT_EQ(parsed.error().code, ErrorCode::invalid);
  }
  EXPECT_NE(parse_yaml("a: 1\na: 2\n").error().message.find("line 2, column 1"), std::string::npos);
}

TEST(Yaml, ReportsAnUnclosedBracketAsSuch) { EXPECT_EQ(parse_yaml("a: [x, {k: v\n").error().message, "yaml: line 2, column 1: end of map flow not found"); }

TEST(Yaml, BoundsWhatAliasesRepeat) {
  EXPECT_EQ(parse_yaml("a: &a [*a]\n").error().message, "yaml: line 1, column 8: an alias refers to a value that contains it");
  const std::string open(150, '['), close(150, ']');
  EXPECT_EQ(parse_yaml("a: &a " + open + close + "\nb: " + open + "*a" + close).error().message, "yaml: line 2, column 154: nested deeper than 200 levels");
  std::string wide = "- &a " + std::string(1 << 16, 'x') + "\n";
  for (int i = 0; i < 2000; ++i) wide += "- *a\n";
  EXPECT_EQ(parse_yaml(wide).error().message, "yaml: line 1026, column 3: aliases repeat more than 64 MiB of text");
}

TEST(Yaml, KeepsTextsAndPositionsInATree) {
  const YamlValue tree = parse_yaml_as_written("ü: &v [1.10, 'off']\nempty:\n\nü: *v\n").value();
  ASSERT_EQ(tree.entries.size(), 3u);
  EXPECT_EQ(tree.find_value("empty")->position, (YamlPosition{2, 1}));
  const auto& copy = tree.entries[2].value.entries;
  EXPECT_EQ(copy.at(0).value.text, "1.10");
  EXPECT_EQ(copy.at(0).value.position, (YamlPosition{1, 8}));
  EXPECT_TRUE(copy.at(1).value.is_quoted);
}

// Goal: a damaged manifest gives a document or one error that says where, and nothing else.
TEST(Yaml, AnyBytesGiveADocumentOrOneError) {
  const std::string manifest = "apiVersion: v1\nkind: Pod\nmetadata: {name: a, labels: {\"x\": 'y'}}\nspec:\n  containers:\n  - name: b\n    args: [--a=1, \"b\"]\n    env: &e\n    - {name: A, value: \"1\"}\n"
                               "  - name: c\n    env: *e\n    command:\n    - sh\n    - |\n      run\n      it\n";
  constexpr std::string_view pieces[] = {"\t", "\r", "- ", ": ", "[", "}", "\"", "&e ", "*e", "!!int ", "\xFF", "\n---\n", "<<: ", "| ", "? ", "#", std::string_view("\0", 1)};
  Random random(20'261'224);
  int read = 0;
  for (int round = 0; round < 2'000; ++round) {
    std::string text = manifest;
    for (std::uint64_t edits = 1 + random.below(3); edits > 0; --edits) {
      const std::size_t at = random.below(text.size());
      if (random.below(2) == 0) text.erase(at, random.below(8));
      else text.insert(at, pieces[random.below(std::size(pieces))]);
    }
    const auto parsed = parse_yaml(text);
    read += parsed ? 1 : 0;
    if (!parsed) EXPECT_TRUE(parsed.error().message.starts_with("yaml: ")) << parsed.error().message << "\n" << text;
  }
  EXPECT_GT(read, 200);
  EXPECT_LT(read, 1'900);
}

TEST(Yaml, DoubledKeysMayBeToldInsteadOfRefused) {
  std::vector<std::string> doubled;
  const auto parsed = parse_yaml("a: 1\nb: {c: 1, c: 2}\na: 3\n", doubled);
  ASSERT_TRUE(parsed.has_value());
  EXPECT_EQ(parsed.value(), Json::parse(R"({"a":3,"b":{"c":2}})"));
  EXPECT_EQ(doubled, (std::vector<std::string>{"line 2: key \"c\" already set in map", "line 3: key \"a\" already set in map"}));
}

// yaml-cpp itself would read these for ever.
TEST(Yaml, EndsAtAStrayComma) {
  for (const char* text : {", b\n", "a: 1\n---\n, b\n", ","}) {
    const auto read = parse_yaml_documents(text);
    ASSERT_FALSE(read) << text;
    EXPECT_NE(read.error().message.find("unexpected sign"), std::string::npos) << read.error().message;
  }
}

}  // namespace
}  // namespace skidpad::runtime
