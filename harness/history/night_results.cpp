#include "harness/history/night_results.hpp"

#include <algorithm>
#include <cmath>
#include <filesystem>

#include "harness/history/run_directory.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::history {
namespace {

constexpr char format[] = "skidpad-night";
constexpr std::int64_t night_version = 1;
constexpr std::int64_t attempts_max = 1'000'000;

[[noreturn]] void refuse(std::string_view field, std::string_view what) { throw UsageError(std::string(field) + ": " + std::string(what)); }

const Json& member(const Json& object, const char* name) { return runtime::find(object, {name}); }

std::string text_in(const Json& object, const char* name) {
  const Json& value = member(object, name);
  if (value.is_null()) return "";
  if (!value.is_string()) refuse(name, "is no text; expected text or null");
  return value.get<std::string>();
}

std::optional<double> seconds_in(const Json& object, const char* name) {
  const Json& value = member(object, name);
  if (value.is_null()) return std::nullopt;
  if (!value.is_number() || !std::isfinite(value.get<double>()) || value.get<double>() < 0) {
    refuse(name, "is not a time; expected seconds or null");
  }
  return value.get<double>();
}

std::vector<std::string> names_in(const Json& object, const char* name) {
  const Json& list = member(object, name);
  std::vector<std::string> names;
  if (list.is_null()) return names;
  const bool is_good = list.is_array() && std::all_of(list.begin(), list.end(), [](const Json& one) { return one.is_string(); });
  if (!is_good) refuse(name, "is not a list of texts; expected names of guarantees");
  for (const Json& one : list) names.push_back(one.get<std::string>());
  return names;
}

/// Refuses a path that leads out of the night's folder: pages would show, and a merge would copy, files that are not part of the night.
std::string directory_in(const Json& object, const char* name) {
  std::string directory = text_in(object, name);
  bool leads_out = directory.starts_with('/') || directory.find('\0') != std::string::npos;
  for (std::size_t at = 0; at <= directory.size();) {
    const std::size_t end = std::min(directory.find('/', at), directory.size());
    leads_out = leads_out || directory.substr(at, end - at) == "..";
    at = end + 1;
  }
  if (leads_out) refuse(name, "leads out of the night's folder; expected a path below it");
  return directory;
}

}  // namespace

NightResult night_result_of(const Json& object) {
  if (!object.is_object()) refuse("line", "is not a JSON object; expected the result of a run");
  NightResult result;
  result.scenario = text_in(object, "scenario");
  if (result.scenario.empty()) refuse("scenario", "is missing; expected a name");
  result.driver = text_in(object, "driver");
  result.release = text_in(object, "release");
  result.topology = text_in(object, "topology");
  result.profile = text_in(object, "profile");
  if (const Json& seed = member(object, "seed"); !seed.is_null()) {
    if (!seed.is_number_unsigned()) refuse("seed", "is not a whole number; expected one from 0 on");
    result.seed = seed.get<std::uint64_t>();
  }
  if (const Json& attempt = member(object, "attempt"); !attempt.is_null()) {
    if (!attempt.is_number_unsigned() || attempt.get<std::uint64_t>() < 1 || attempt.get<std::uint64_t>() > attempts_max) {
      refuse("attempt", "is not a whole number; expected one from 1 on");
    }
    result.attempt = attempt.get<std::int64_t>();
  }
  result.verdict = text_in(object, "verdict");
  constexpr std::string_view verdicts[] = {"pass", "fail", "unknown", "not_applicable"};
  if (std::find(std::begin(verdicts), std::end(verdicts), result.verdict) == std::end(verdicts)) {
    refuse("verdict", "is missing or unknown; expected pass, fail, unknown or not_applicable");
  }
  result.recovery_seconds = seconds_in(object, "recovery_seconds");
  result.recovery_limit_seconds = seconds_in(object, "recovery_limit_seconds");
  result.run_seconds = seconds_in(object, "run_seconds");
  result.wall_seconds = seconds_in(object, "wall_seconds");
  result.started_at = text_in(object, "started_at");
  result.failed = names_in(object, "failed");
  result.reason = text_in(object, "reason");
  result.directory = directory_in(object, "directory");
  result.repeat_command = text_in(object, "repeat_command");
  return result;
}

NightResult night_result_of_run(const Json& result_json) {
  Json line = Json::object();
  for (const char* same : {"scenario", "driver", "seed", "verdict", "recovery_seconds", "recovery_limit_seconds", "run_seconds",
                           "wall_seconds", "repeat_command"}) {
    line[same] = member(result_json, same);
  }
  line["release"] = runtime::text_at(result_json, {"versions", "kubernetes"});
  line["topology"] = runtime::text_at(result_json, {"topology", "type"});
  line["profile"] = runtime::text_at(result_json, {"timers", "profile"});
  line["reason"] = runtime::text_at(result_json, {"summary"});
  line["failed"] = Json::array();
  for (const Json& guarantee : runtime::list_at(result_json, {"guarantees"})) {
    if (runtime::text_at(guarantee, {"verdict"}) == "fail") line["failed"].push_back(runtime::text_at(guarantee, {"name"}));
  }
  return night_result_of(line);
}

std::vector<NightResult> decode_night_results(std::string_view text, const std::string& file) {
  constexpr std::size_t depth_max = 100;
  std::vector<NightResult> results;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    const std::string_view line = text.substr(0, end);
    const bool has_end = end < text.size();
    text.remove_prefix(std::min(end + 1, text.size()));
    if (line.find_first_not_of(" \t") == std::string_view::npos) continue;
    const auto json = runtime::parse_json(line, depth_max);
    if (!json && !has_end) break;  // cut off by a kill
    const std::string place = file + ":" + std::to_string(number) + ": ";
    if (!json) throw UsageError(place + "line: is no JSON; expected the result of a run (" + json.error().message + ")");
    try {
      results.push_back(night_result_of(json.value()));
      results.back().line = number;
    } catch (const UsageError& wrong) {
      throw UsageError(place + wrong.what());
    }
  }
  return results;
}

bool holds_night(const std::string& directory) {
  std::error_code error;
  return std::filesystem::is_regular_file(std::filesystem::path(directory) / night_file::header, error);
}

Json read_night_header(const std::string& directory) {
  if (!holds_night(directory)) {
    throw UsageError(directory + ": holds no " + night_file::header + "; expected the folder of a night, as `skidpad matrix` makes it");
  }
  const std::string file = directory + "/" + night_file::header;
  auto json = runtime::parse_json(read_file(file));
  const auto refuse_field = [&file](const std::string& field, const std::string& what) {
    throw UsageError(file + ":1: " + field + ": " + what);
  };
  if (!json) refuse_field("document", json.error().message + "; expected the header of a night");
  if (runtime::text_at(json.value(), {"format"}) != format) {
    refuse_field("format", std::string("is not \"") + format + "\"; expected the folder of a night");
  }
  const std::int64_t version = runtime::integer_at(json.value(), {"format_version"});
  if (version != night_version) {
    refuse_field("format_version",
                 "is " + std::to_string(version) + "; expected " + std::to_string(night_version) + ", which this release reads");
  }
  return std::move(json.value());
}

std::vector<NightResult> read_night_results(const std::string& directory) {
  const std::string file = directory + "/" + night_file::results;
  std::error_code error;
  if (!std::filesystem::is_regular_file(file, error)) return {};
  return decode_night_results(read_file(file), file);
}

}  // namespace skidpad::history
