#include "harness/night/run_result.hpp"

#include "harness/runtime/usage_error.hpp"

namespace skidpad::night {
namespace {

constexpr std::size_t reason_length_max = 2000;

template <class T>
Json or_null(const std::optional<T>& value) {
  return value ? Json(*value) : Json();
}
Json or_null(const std::string& text) { return text.empty() ? Json() : Json(text); }

}  // namespace

std::string to_line(const RunResult& result) {
  Json line = to_json(result.cell);
  line["attempt"] = result.attempt;
  line["verdict"] = std::string(check::name(result.verdict));
  line["recovery_seconds"] = or_null(result.recovery_seconds);
  line["recovery_limit_seconds"] = or_null(result.recovery_limit_seconds);
  line["run_seconds"] = or_null(result.run_seconds);
  line["wall_seconds"] = or_null(result.wall_seconds);
  line["started_at"] = or_null(result.started_at);
  line["failed"] = result.failed;
  line["reason"] = or_null(result.reason);
  line["directory"] = or_null(result.directory);
  line["repeat_command"] = or_null(result.repeat_command);
  return line.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
}

RunResult run_result_of(const history::NightResult& recorded) {
  if (recorded.driver.empty()) throw UsageError("driver: is missing; expected a driver");
  RunResult result;
  result.cell = {recorded.scenario, recorded.driver, recorded.release, recorded.topology, recorded.profile, recorded.seed};
  result.attempt = static_cast<unsigned>(recorded.attempt);
  check::parse_verdict(recorded.verdict, result.verdict);
  result.recovery_seconds = recorded.recovery_seconds;
  result.recovery_limit_seconds = recorded.recovery_limit_seconds;
  result.run_seconds = recorded.run_seconds;
  result.wall_seconds = recorded.wall_seconds;
  result.started_at = recorded.started_at;
  result.failed = recorded.failed;
  result.reason = recorded.reason;
  result.directory = recorded.directory;
  result.repeat_command = recorded.repeat_command;
  return result;
}

std::optional<JudgedRun> read_judged_run(std::string_view result_json) {
  const auto parsed = runtime::parse_json(result_json);
  if (!parsed || !parsed.value().is_object()) return std::nullopt;
  const Json& object = parsed.value();
  JudgedRun run;
  try {
    run.result = run_result_of(history::night_result_of_run(object));
  } catch (const UsageError&) {
    return std::nullopt;
  }
  run.result.reason.clear();
  const std::string verdict(check::name(run.result.verdict));
  for (const Json& guarantee : runtime::list_at(object, {"guarantees"})) {
    const std::string name = runtime::text_at(guarantee, {"name"}), said = runtime::text_at(guarantee, {"verdict"}),
                      reason = runtime::text_at(guarantee, {"reason"});
    if (name == "record_complete") run.is_whole = said == "pass";
    const bool decides = said == verdict && verdict != "pass" && verdict != "not_applicable";
    if (decides && run.result.reason.empty()) run.result.reason = said == "fail" ? reason : name + ": " + reason;
  }
  if (run.result.verdict == check::Verdict::not_applicable) {
    constexpr std::string_view opening = "Not applicable: ";
    const std::string summary = runtime::text_at(object, {"summary"});
    run.result.reason = summary.starts_with(opening) ? summary.substr(opening.size()) : summary;
    run.is_whole = true;  // there was nothing to record
  }
  run.result.reason.resize(std::min(run.result.reason.size(), reason_length_max));
  return run;
}

}  // namespace skidpad::night
