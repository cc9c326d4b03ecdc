#include "harness/workload/data/store_protocol.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <charconv>

#include "harness/runtime/json.hpp"

namespace skidpad::workload {
namespace {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;

std::optional<std::int64_t> integer_in(std::string_view text) {
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  return error == std::errc() && end == text.data() + text.size() ? std::optional(value) : std::nullopt;
}

/// Many stores return a number as text.
std::optional<std::int64_t> integer_of(const Json& value) {
  if (value.is_string()) return integer_in(value.get_ref<const std::string&>());
  return value.is_number_integer() ? integer_in(value.dump()) : std::nullopt;
}

Error nonsense(std::string_view printed, const std::string& expected) {
  constexpr std::size_t quoted_max = 120;
  printed = printed.substr(0, printed.find_first_of("\r\n"));
  std::string quoted(printed.substr(0, quoted_max));
  boost::replace_all(quoted, std::string(1, '\0'), "\\0");  // a power cut can leave NUL bytes in a file
  return {ErrorCode::corrupt, "printed `" + quoted.substr(0, quoted_max) + "`; expected " + expected};
}

std::string_view word_of(StoreOperation operation) {
  switch (operation) {
    case StoreOperation::add: return "add";
    case StoreOperation::write: return "write";
    case StoreOperation::cas: return "cas";
    default: return "read";
  }
}

Result<StoreAnswer> result_in(const Json& json, std::string_view line, StoreOperation operation) {
  StoreAnswer answer;
  if (operation == StoreOperation::cas) {
    if (!runtime::find(json, {"applied"}).is_boolean()) return nonsense(line, "\"applied\": true or false");
    answer.applied = json["applied"].get<bool>();
  }
  if (operation == StoreOperation::read) {
    const auto value = integer_of(runtime::find(json, {"value"}));
    if (!json.contains("value") || (!value && !json["value"].is_null())) return nonsense(line, "\"value\": an integer or null");
    if (value) answer.values = {*value};
  }
  if (operation != StoreOperation::read_all) return answer;
  if (!runtime::find(json, {"values"}).is_array()) return nonsense(line, "\"values\": a list of integers");
  for (const Json& one : json["values"]) {
    const auto value = integer_of(one);
    if (!value) return nonsense(line, "only integers in \"values\"");
    answer.values.push_back(*value);
  }
  return answer;
}

}  // namespace

std::string fill_in(std::string_view command, const StoreRequest& request) {
  const std::pair<std::string_view, std::string> known[] = {
      {"{value}", std::to_string(request.value)}, {"{pod}", request.pod.name}, {"{ip}", request.pod.address}};
  std::string filled;
  while (!command.empty()) {
    const auto* const found = std::ranges::find_if(known, [command](const auto& one) { return command.starts_with(one.first); });
    const bool is_filled = found != std::end(known) && !filled.ends_with('$');
    filled += is_filled ? std::string_view(found->second) : command.substr(0, 1);
    command.remove_prefix(is_filled ? found->first.size() : 1);
  }
  return filled;
}

Result<std::vector<std::int64_t>> parse_printed_values(std::string_view output) {
  constexpr std::string_view between = " \t\r\n,[]{}\"'";
  std::vector<std::int64_t> values;
  for (std::size_t begin = 0, end = 0; (begin = output.find_first_not_of(between, end)) != std::string_view::npos;) {
    end = std::min(output.find_first_of(between, begin), output.size());
    const auto value = integer_in(output.substr(begin, end - begin));
    if (!value) return nonsense(output.substr(output.rfind('\n', begin) + 1), "only the values, such as one on each line");
    values.push_back(*value);
  }
  return values;
}

std::string request_line(const StoreRequest& request) {
  Json json{{"op", word_of(request.operation)}, {"pod", request.pod.name}, {"ip", request.pod.address}};
  if (!request.key.empty()) json["key"] = request.key;
  if (request.operation == StoreOperation::cas) json["from"] = request.from;
  if (json["op"] != "read") json["value"] = request.value;
  return json.dump();
}

Result<StoreAnswer> parse_answer_line(std::string_view line, StoreOperation operation) {
  const auto parsed = runtime::parse_json(line);
  if (!parsed || !runtime::find(parsed.value(), {"ok"}).is_boolean()) {
    return nonsense(line, "a JSON object on one line, with \"ok\": true or false");
  }
  const Json& json = parsed.value();
  if (json["ok"] == true) return result_in(json, line, operation);
  const ErrorCode code = runtime::bool_at(json, {"no_effect"}) ? ErrorCode::refused : ErrorCode::unavailable;
  return Error(code, runtime::text_at(json, {"error"}, "the program gave no reason"));
}

}  // namespace skidpad::workload
