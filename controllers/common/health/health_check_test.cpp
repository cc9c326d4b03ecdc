#include "controllers/common/health/health_check.hpp"

#include <gtest/gtest.h>

#include <random>

namespace skidpad::controllers::health::health_check_test {
namespace {

runtime::Result<Spec> spec_with(const Json& fields) {
  Json json = {{"selector", Json::object()}, {"port", 80}};
  json.update(fields);
  return spec_from_json(json);
}

TEST(HealthCheckSpec, IsRefusedByTheNameOfItsField) {
  const std::pair<const char*, const char*> cases[] = {
      {R"({"port": 0})", "port:"},
      {R"({"port": 65616})", "port:"},
      {R"({"port": null})", "port:"},
      {R"({"requestLine": "GET / HTTP/1.0\r\nHost: a"})", "requestLine:"},
      {R"({"requestLine": "GET / HTTP/1.0\n"})", "requestLine:"},
      {R"({"interval": 2})", "interval:"},
      {R"({"responseTimeout": "soon"})", "responseTimeout:"},
      {R"({"strategy": "Recreate"})", "strategy:"},
      {R"({"strategy": "recreateOnQuorum", "quorum": 0})", "quorum:"},
      {R"({"strategy": "recreateOnQuorum", "quorum": 4, "scale": 3})", "quorum:"},
      {R"({"quorum": 2})", "quorum:"},
      {R"({"selector": {"app": "web"}})", "selector:"},
      {R"({"selector": null})", "selector:"},
  };
  for (const auto& [fields, name] : cases) {
    const auto spec = spec_with(Json::parse(fields));
    ASSERT_FALSE(spec) << fields;
    EXPECT_TRUE(spec.error().message.starts_with(name)) << spec.error().message;
  }
}

TEST(HealthCheckSpec, TakesRanchersFormsOfARequestLine) {
  for (const char* line : {"GET /a HTTP/1.0", R"(GET "/a"  "HTTP/1.0")", "GET /a"}) {
    EXPECT_EQ(spec_with({{"requestLine", line}}).value().request_line, "GET /a HTTP/1.0");
  }
  EXPECT_EQ(spec_with({{"requestLine", nullptr}}).value().request_line, "");
}

TEST(HealthCheckSpec, ComesFromAnnotations) {
  Json annotations = {{recovering_until_annotation, "2030-01-01T00:00:00Z"}};
  EXPECT_FALSE(asks_for_check(annotations));
  annotations.update(
      {{"health.skidpad.dev/port", "81"}, {"health.skidpad.dev/interval", "1.5s"}, {"health.skidpad.dev/retain-ip", "true"}});
  EXPECT_EQ(spec_from_annotations(annotations, "Pod/a").value(),
            spec_from_json({{"workload", "Pod/a"}, {"port", 81}, {"interval", 1500}, {"retainIP", true}}).value());
  annotations["health.skidpad.dev/stratgy"] = "none";
  EXPECT_TRUE(spec_from_annotations(annotations, "Pod/a").error().message.starts_with("health.skidpad.dev/stratgy:"));
}

TEST(HealthCheckSpec, ThatIsAcceptedIsPrintableAndReadsBack) {
  std::mt19937 random(1);
  int accepted = 0;
  for (int round = 0; round < 300; ++round) {
    std::string line = "GET /healthz?verbose HTTP/1.0";
    line[random() % line.size()] = static_cast<char>(random() % 128);
    const auto spec = spec_with({{"requestLine", line}, {"interval", random() % 2000}});
    if (!spec) continue;
    ++accepted;
    EXPECT_TRUE(std::ranges::all_of(spec.value().request_line, [](char letter) { return letter >= ' ' && letter <= '~'; }));
    EXPECT_EQ(spec_from_json(to_json(spec.value())).value(), spec.value());
  }
  EXPECT_GT(accepted, 30);
}

}  // namespace
}  // namespace skidpad::controllers::health::health_check_test
