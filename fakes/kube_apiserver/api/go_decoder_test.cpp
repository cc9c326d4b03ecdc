#include "fakes/kube_apiserver/api/go_decoder.hpp"

#include <gtest/gtest.h>

namespace skidpad::fakes::kube_apiserver {
namespace {

TEST(JsonSyntaxProblem, NamesTheFirstByteThatDoesNotFit) {
  const std::pair<const char*, const char*> cases[] = {
      {R"({"a":[1,2.5e+3,"x\u00e4",true,null,{}],"b":-0})", ""},
      {"", "unexpected end of JSON input"},
      {R"({"a":"b")", "unexpected end of JSON input"},
      {R"({"a":})", "invalid character '}' looking for beginning of value"},
      {R"({"a"})", "invalid character '}' after object key"},
      {R"({"a":1,})", "invalid character '}' looking for beginning of object key string"},
      {R"({'a':1})", R"(invalid character '\'' looking for beginning of object key string)"},
      {R"({"a":1 "b":2})", "invalid character '\"' after object key:value pair"},
      {"[1 2]", "invalid character '2' after array element"},
      {"{} x", "invalid character 'x' after top-level value"},
      {R"({"a":01})", "invalid character '1' after object key:value pair"},
      {R"({"a":1.})", "invalid character '}' after decimal point in numeric literal"},
      {R"({"a":tru})", "invalid character '}' in literal true (expecting 'e')"},
      {"\"\n\"", R"(invalid character '\n' in string literal)"},
      {R"("\x")", "invalid character 'x' in string escape code"},
      {"\xef\xbb\xbf{}", "invalid character '\xc3\xaf' looking for beginning of value"},
  };
  for (const auto& [text, expected] : cases) EXPECT_EQ(json_syntax_problem(text), expected) << text;
}

TEST(JsonTypeProblem, NamesTheStructTheFieldAndItsType) {
  const std::pair<const char*, const char*> cases[] = {
      {R"({"metadata":{"name":"a"},"spec":{"replicas":3}})", ""},
      {R"({"spec":{"replicas":"3"}})", "json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32"},
      {R"({"spec":{"replicas":1.5}})", "json: cannot unmarshal number 1.5 into Go struct field DeploymentSpec.spec.replicas of type int32"},
      {R"({"metadata":{"labels":{"a":1}}})",
       "json: cannot unmarshal number into Go struct field ObjectMeta.metadata.labels of type string"},
      {R"({"spec":{"template":{"spec":{"containers":{}}}}})",
       "json: cannot unmarshal object into Go struct field PodSpec.spec.template.spec.containers of type []v1.Container"},
      {R"({"spec":{"template":{"spec":{"containers":["x"]}}}})",
       "json: cannot unmarshal string into Go struct field PodSpec.spec.template.spec.containers of type v1.Container"},
      {R"({"spec":{"template":{"spec":{"restartPolicy":1}}}})",
       "json: cannot unmarshal number into Go struct field PodSpec.spec.template.spec.restartPolicy of type v1.RestartPolicy"},
      {R"({"spec":{"paused":"no","replicas":"3"}})",
       "json: cannot unmarshal string into Go struct field DeploymentSpec.spec.paused of type bool"},
      {R"({"spec":{"paused":"no"},"metadata":{"creationTimestamp":"x"}})",
       R"(parsing time "x" as "2006-01-02T15:04:05Z07:00": cannot parse "x" as "2006")"},
  };
  for (const auto& [text, expected] : cases) {
    EXPECT_EQ(json_type_problem(text, *Schema::instance().find("apps.v1.Deployment")), expected) << text;
  }
}

TEST(TimeProblem, NamesThePartOrTheRange) {
  const std::pair<const char*, const char*> cases[] = {
      {"2026-02-28T23:59:59+01:00", ""},
      {"2026-02-28T23:59:59.25Z", ""},
      {"2026-01-01", R"(parsing time "2026-01-01" as "2006-01-02T15:04:05Z07:00": cannot parse "" as "T")"},
      {"2026-13-01T00:00:00Z", R"(parsing time "2026-13-01T00:00:00Z": month out of range)"},
      {"2026-02-29T00:00:00Z", R"(parsing time "2026-02-29T00:00:00Z": day out of range)"},
  };
  for (const auto& [text, expected] : cases) EXPECT_EQ(time_problem(text, 0), expected) << text;
  EXPECT_EQ(time_problem("2026-01-01T00:00:00Z", 6),
            R"(parsing time "2026-01-01T00:00:00Z" as "2006-01-02T15:04:05.000000Z07:00": cannot parse "Z" as ".000000")");
}

}  // namespace
}  // namespace skidpad::fakes::kube_apiserver
