#include "harness/suites/health_checks/watchers/bad_specs.hpp"

#include "harness/suites/health_checks/objects.hpp"

namespace skidpad::suites::health_checks {

runtime::Task<void> try_bad_specs(scenario::RunContext& run) {
  const Json sound = {
      {"selector", {{"matchLabels", {{"app", "skidpad-bad-spec"}}}}}, {"port", 8080}, {"strategy", "recreateOnQuorum"}, {"scale", 3}};
  const std::vector<std::pair<std::string, Json>> mistakes = {{"port", 0},
                                                              {"port", 65536},
                                                              {"quorum", 0},
                                                              {"quorum", 4},
                                                              {"unhealthyThreshold", 0},
                                                              {"strategy", "restart"},
                                                              {"requestLine", "GET / HTTP/1.0\r\nAccept: text/plain"},
                                                              {"requestLine", "GET /\x1b HTTP/1.0"}};
  const std::string path = health_check_type.path(run.plan.workload_namespace, "") + "?dryRun=All";
  for (const auto& [field, value] : mistakes) {
    Json check = {{"apiVersion", health_check_type.api_version()},
                  {"kind", health_check_type.kind},
                  {"metadata", {{"name", "skidpad-bad-spec"}}},
                  {"spec", sound}};
    check["spec"][field] = value;
    const auto answer = co_await run.admin->raw("POST", path, check.dump(), "application/json");
    BadSpecTried tried{.value = value.dump(), .outcome = "accepted"};
    if (!answer) {
      tried.outcome = answer.error().code == runtime::ErrorCode::invalid ? "refused" : "unknown", tried.message = answer.error().message;
    }
    run.recorder.event(run.now(), field, tried);
  }
}

}  // namespace skidpad::suites::health_checks
