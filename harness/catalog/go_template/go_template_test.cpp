#include "harness/catalog/go_template/go_template.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "harness/runtime/json.hpp"

namespace skidpad::catalog::go_template {
namespace {

Value data_of(const Json& values) {
  Map texts, stack, environment, data;
  texts.type = "map[string]string";
  for (const auto& [name, value] : values.items()) texts.entries[name] = Value(value.get<std::string>());
  stack.is_struct = environment.is_struct = true;
  stack.type = "template.StackInfo";
  stack.entries = {{"Name", "kubernetes"}, {"PreviousVersion", ""}, {"Version", "v1.2.3"}};
  environment.entries = {{"Name", "Default"}};
  data.entries = {{"Values", texts}, {"Stack", stack}, {"Release", stack}, {"Environment", environment}};
  return data;
}

/// Goal: templates mean here what they mean to Go. Method: its own results, recorded.
TEST(GoTemplate, WritesWhatGoWrites) {
  std::ifstream file(SKIDPAD_SOURCE_DIR "/harness/catalog/testdata/go-template.json");
  const Json recorded = Json::parse(file);
  ASSERT_GT(recorded.at("cases").size(), 100U);
  for (const Json& one : recorded.at("cases")) {
    const std::string text = one.at(0).get<std::string>();
    const auto written = render(text, data_of(recorded.at("values")));
    if (one.at(1).is_null()) {
      EXPECT_FALSE(written) << text << "\ngave " << written.value();
    } else {
      EXPECT_TRUE(written) << text << "\n" << (written ? "" : written.error().message);
      if (written) EXPECT_EQ(written.value(), one.at(1).get<std::string>()) << text;
    }
  }
}

TEST(GoTemplate, SaysWhatIsWrongAndWhere) {
  struct Case {
    const char *text, *message;
  };
  for (const Case& one : {
           Case{"a\n{{if true}}\nb", "line 2: has a {{if}} without its {{end}}"},
           Case{"a\n\n{{uper \"x\"}}", "line 3: calls uper, a function that there is not; is upper meant?"},
           Case{"{{now}}",
                "line 1: calls now, whose result changes from one call to the next; a template has to give the same for equal answers"},
           Case{"{{$x}}", "line 1: uses $x, which is not set"},
           Case{"x\n{{ .Values.A }", "line 2: has \"}\" inside of {{ }}, where nothing begins with it"},
       }) {
    const auto written = render(one.text, Value());
    ASSERT_FALSE(written) << one.text;
    EXPECT_EQ(written.error().message, one.message);
  }
}

TEST(GoTemplate, RefusesWhatWouldGrowWithoutEnd) {
  for (const char* text :
       {"{{$x := \"ab\"}}{{range until 90}}{{$x = print $x $x}}{{end}}", "{{$x := tuple 1}}{{range until 90}}{{$x = tuple $x $x}}{{end}}",
        "{{define \"a\"}}{{template \"a\"}}{{end}}{{template \"a\"}}", "{{range until 10000}}{{range until 10000}}{{end}}{{end}}",
        "{{until 1000000000}}", "{{repeat 1000000000 \"x\"}}", "{{$d := dict \"a\" 1}}{{set $d \"d\" $d}}"}) {
    EXPECT_FALSE(render(text, Value())) << text;
  }
  EXPECT_FALSE(render("{{" + std::string(100'000, '(') + "1" + std::string(100'000, ')') + "}}", Value()));
}

/// As the Go of Rancher's days, on which templates of its community rely.
TEST(GoTemplate, IgnoresWhatFollowsAParenthesis) { EXPECT_EQ(render("{{if (ne \"a\" \"b\") and .X}}yes{{end}}", Value()).value(), "yes"); }

}  // namespace
}  // namespace skidpad::catalog::go_template
