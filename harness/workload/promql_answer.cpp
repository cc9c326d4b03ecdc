#include "harness/workload/promql_answer.hpp"

#include <re2/re2.h>

#include <charconv>
#include <cmath>

#include "harness/runtime/http/http.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::workload {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;

namespace {

/// @param sample  [time, "value"]
Result<void> check_promql_sample(const Json& sample, bool zero_fails, const Json& labels) {
  const std::string text = sample.is_array() && sample.size() == 2 && sample[1].is_string() ? sample[1].get<std::string>() : "no number";
  double value = std::nan("");
  std::from_chars(text.data() + (text.starts_with('+') ? 1 : 0), text.data() + text.size(), value);
  if (!std::isnan(value) && !(zero_fails && value == 0)) return runtime::success();
  return Error(ErrorCode::unavailable, "the query returned " + text +
                                           (labels.empty() ? "" : " for " + labels.dump(-1, ' ', false, Json::error_handler_t::replace)));
}

}  // namespace

bool is_promql_filter(std::string_view query) {
  static const RE2 next(R"((?s)(?:\s|#[^\n]*)*("(?:[^"\\]|\\.?)*"?|'(?:[^'\\]|\\.?)*'?|`[^`]*`?|[\w:]+|[<>=!]=|.|$))");
  static const RE2 comparison("[<>]=?|[=!]="), callee(R"([\w:]+|\))"), set_operator("(?i)and|or|unless");
  re2::StringPiece rest(query.data(), query.size());
  std::size_t depth = 0;  // in a function's arguments or in a label selector
  bool compares = false, is_after_absent = false;
  for (std::string token, last; RE2::Consume(&rest, next, &token) && !token.empty(); last = token) {
    // With `or`, a query is no filter: `up == 1 or vector(0)` says no with a 0. The exception is absent(), which never returns 0 unless
    // something is calculated from it.
    if (depth == 0 && runtime::equal_ignoring_case(last, "or")) {
      is_after_absent = token == "absent" || token == "absent_over_time";
      compares = compares && is_after_absent;
    } else if (depth == 0 && is_after_absent && token != "(" && token != ")" && !runtime::equal_ignoring_case(token, "or")) {
      compares = is_after_absent = false;
    }
    const bool opens_call = token == "(" && (depth > 0 || (RE2::FullMatch(last, callee) && !RE2::FullMatch(last, set_operator)));
    if (opens_call || token == "{") ++depth;
    if (depth > 0 && (token == ")" || token == "}")) --depth;
    if (depth > 0) continue;
    if (runtime::equal_ignoring_case(token, "bool")) return false;
    compares = compares || RE2::FullMatch(token, comparison);
  }
  return compares;
}

Result<void> check_promql_answer(std::string_view query, int status, std::string_view body) {
  constexpr std::size_t depth_max = 32;
  auto parsed = runtime::parse_json(body, depth_max);
  const Json answer = parsed ? std::move(parsed.value()) : Json();
  const std::string error = runtime::text_at(answer, {"error"}), type = runtime::text_at(answer, {"data", "resultType"});
  if (runtime::text_at(answer, {"errorType"}) == "bad_data") return Error(ErrorCode::invalid, "Prometheus refuses the query: " + error);
  if (status != 200 || !error.empty()) {
    return Error(ErrorCode::unavailable, "Prometheus answered " + std::to_string(status) + (error.empty() ? "" : ": " + error));
  }
  if (runtime::text_at(answer, {"status"}) != "success" || type.empty()) {
    return Error(ErrorCode::corrupt, "the answer is not that of Prometheus");
  }
  const Json& result = runtime::list_at(answer, {"data", "result"});
  if (type == "scalar") return check_promql_sample(result, true, Json());
  if (type != "vector") return Error(ErrorCode::invalid, "the query returns a " + type + "; expected an instant vector or a scalar");
  const bool is_filter = is_promql_filter(query);
  if (result.empty()) {
    return Error(ErrorCode::unavailable, is_filter ? "the query returned nothing: the comparison is false, or the series is missing"
                                                   : "the query returned nothing");
  }
  for (const Json& series : result) {
    TRY(check_promql_sample(runtime::find(series, {"value"}), !is_filter, runtime::find(series, {"metric"})));
  }
  return runtime::success();
}

}  // namespace skidpad::workload
