#include "fakes/kube_apiserver/server/yaml_text.hpp"

#include <gtest/gtest.h>

namespace skidpad::fakes::kube_apiserver {
namespace {

// What sigs.k8s.io/yaml 1.4.0 makes of {"k": text}.
struct WrittenText {
  const char* text;
  const char* yaml;
};

const WrittenText written_texts[] = {
    {"a", "k: a\n"},
    {"", "k: \"\"\n"},
    {"true", "k: \"true\"\n"},
    {"1.5", "k: \"1.5\"\n"},
    {"1.2.3", "k: 1.2.3\n"},
    {"0x1F", "k: \"0x1F\"\n"},
    {"- a", "k: '- a'\n"},
    {"a: b", "k: 'a: b'\n"},
    {"a:b", "k: a:b\n"},
    {"a #b", "k: 'a #b'\n"},
    {"it's", "k: it's\n"},
    {"2026-01-02", "k: \"2026-01-02\"\n"},
    {"1:30", "k: \"1:30\"\n"},
    {"10.0.0.1:80", "k: 10.0.0.1:80\n"},
    {"12345678-1234", "k: 12345678-1234\n"},
    {"a\tb", "k: \"a\\tb\"\n"},
    {"a\nb", "k: |-\n  a\n  b\n"},
    {"a\nb\n", "k: |\n  a\n  b\n"},
    {"a\n\n", "k: |+\n  a\n\n"},
    {" a\nb", "k: |2-\n   a\n  b\n"},
    {"a \nb", "k: \"a \\nb\"\n"},
    {"😀", "k: \"\\U0001F600\"\n"},
    {"word word word word word word word word word word word word word word word word word word end",
     "k: word word word word word word word word word word word word word word word word\n  word word end\n"},
    {"a: word word word word word word word word word word word word word word word word word word end",
     "k: 'a: word word word word word word word word word word word word word word word\n  word word word end'\n"},
    {"\001yyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyy  z",
     "k: \"\\x01yyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyy\n  \\ z\"\n"},
};

TEST(YamlText, PicksTheStyleThatTheRealServersLibraryPicks) {
  for (const WrittenText& each : written_texts) EXPECT_EQ(to_yaml({{"k", each.text}}), each.yaml);
}

TEST(YamlText, PutsTheFirstEntryOfAListsItemBehindItsDash) {
  EXPECT_EQ(to_yaml(Json::parse(R"({"a":[{"b":1,"c":[]},["d",["e"]],{}]})")), "a:\n- b: 1\n  c: []\n- - d\n  - - e\n- {}\n");
  EXPECT_EQ(to_yaml(Json::parse(R"({"a\nb":null})")), "\"a\\nb\": null\n");
}

}  // namespace
}  // namespace skidpad::fakes::kube_apiserver
