#include <gmock/gmock.h>

#include "harness/runtime/base64.hpp"
#include "harness/runtime/http/http.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/probes/secrets.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::scenario::probe_checks_test {

using ::testing::HasSubstr;
using ::testing::Not;

Scenario with_probe(const std::string& keys) {
  return parse_scenario("faults: [{kind: power_off, target: one_worker}]\nprobes: [{name: p, kind: " + keys + "}]\n", "s.yaml");
}

TEST(ProbeChecks, EveryKindIsReadAsItIsWritten) {
  for (const char* keys :
       {"http, service: web",
        "http, service: db, namespace: shop, port: 443, tls: {}, status: 401, headers: {X-Version: 2}, token: {env: T}",
        R"(http, url: "https://a/b?c=d", method: POST, body: " x\n", status: [200, 201], matches: '^\d+$')",
        "tcp, service: web, port: http", "dns, host: kubernetes.default", "command, command: ./log-in.sh",
        "command, command: [sleep, 1], secret_env: {A: {file: a}}", "promql, query: 'e < 1', prometheus: 'http://127.0.0.1:9090'",
        "metrics, selector: app=web, query: 'e{a=\"b\"} < 1'"}) {
    const Scenario scenario = with_probe(keys);
    EXPECT_TRUE(parse_scenario(write_scenario(scenario), "s.yaml") == scenario) << keys;
  }
}

TEST(ProbeChecks, BadInputNamesItsKeyAndNeverTheSecret) {
  const std::pair<const char*, const char*> cases[] = {
      {"http", "service"},
      {"http, service: web, url: 'http://a'", "service"},
      {"http, service: web, headers: {authorization: Basic hunter2}", "headers.authorization"},
      {"http, service: web, headers: {Cookie: a=hunter2}", "headers.Cookie"},
      {R"(http, service: web, headers: {A: "b\r\nC: d"})", "headers.A"},
      {"http, service: web, token: hunter2", "token"},
      {"http, service: web, token: {env: hunter2!}", "token.env"},
      {"http, service: web, token: {}", "token"},
      {"http, url: 'https://me:hunter2@a/'", "url"},
      {"http, url: 'https://a/?token=hunter2'", "url"},
      {"http, url: 'http://a/b c'", "url"},
      {"http, url: 'http://db.shop.svc'", "url"},
      {"http, service: web, matches: '('", "matches"},
      {"http, service: web, contains: ok, timeout: 10h", "timeout"},
      {"promql, query: up, prometheus: 'me:hunter2@a'", "prometheus"},
      {"tcp, service: web, port: 65536", "port"},
      {"command, command: [curl, -H, 'Authorization: Bearer hunter2']", "command"},
      {"command, command: a, env: {PGPASSWORD: hunter2}", "env.PGPASSWORD"},
      {"command, command: a, timeout: 6m", "timeout"},
      {"metrics, selector: app=web, query: up", "query"},
      {"metrics, selector: 'a in', query: up > 0", "selector"},
  };
  for (const auto& [keys, key] : cases) {
    try {
      with_probe(keys);
      ADD_FAILURE() << "accepted: " << keys;
    } catch (const ScenarioError& error) {
      EXPECT_THAT(error.what(),
                  ::testing::AllOf(HasSubstr("s.yaml:2:"), HasSubstr(std::string("probes[0].") + key + ": "), Not(HasSubstr("hunter2"))));
    }
  }
}

TEST(Redactor, HidesEchoesHoweverTheyAreEncodedOrCut) {
  const std::string secret = "c0rrect/h\"orse+battery";
  Redactor secrets;
  secrets.add(secret);
  secrets.add("1234");
  for (const std::string& echo :
       {secret, secret.substr(3, 9), runtime::percent_encode(secret), runtime::base64_encode(secret), std::string("1234")}) {
    EXPECT_EQ(secrets.redact("got " + echo + "\x1b."), "got [secret] .");
  }
  for (const char* user : {"a:", "ab:", "abc:"}) {
    EXPECT_THAT(secrets.redact(runtime::base64_encode(user + secret)), ::testing::MatchesRegex(".{1,8}\\[secret\\].{0,4}"));
  }
  for (std::size_t before = 390; before < 410; ++before) {
    EXPECT_THAT(secrets.redact(std::string(before, '.') + secret), Not(HasSubstr(".c")));
  }
}

}  // namespace skidpad::scenario::probe_checks_test
