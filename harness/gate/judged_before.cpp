#include "harness/gate/judged_before.hpp"

#include <filesystem>

#include "harness/gate/evidence.hpp"
#include "harness/gate/files.hpp"
#include "harness/history/sink.hpp"
#include "harness/runtime/json_text.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::gate {
namespace {

constexpr std::size_t code_digits = 64, digest_digits = 64;
constexpr std::uintmax_t cache_bytes_max = 64u << 20;

Json to_json(const RunVerdict& verdict) {
  Json broken = Json::array();
  for (const RunVerdict::Broken& one : verdict.broken) broken.push_back({one.guarantee, check::name(one.verdict), one.reason});
  Json json{{"verdict", check::name(verdict.verdict)},
            {"summary", verdict.summary},
            {"broken", std::move(broken)},
            {"held", verdict.held},
            {"faults", verdict.faults}};
  json["untested"] = verdict.untested;
  json["causes"] = verdict.causes;
  json["workloads"] = Json::array();
  for (const RunVerdict::Workload& one : verdict.workloads) {
    json["workloads"].push_back({one.id, one.has_failed, one.was_disturbed, one.is_stand_in, one.replicas, one.down.count()});
  }
  if (verdict.recovery_time) json["recovery"] = verdict.recovery_time->count();
  return json;
}

/// Only for a line that this program wrote itself.
RunVerdict verdict_from(const Json& json) {
  RunVerdict verdict;
  check::parse_verdict(json["verdict"].get<std::string>(), verdict.verdict);
  verdict.summary = json["summary"].get<std::string>();
  for (const Json& one : json["broken"]) {
    RunVerdict::Broken& broken = verdict.broken.emplace_back(RunVerdict::Broken{one[0].get<std::string>(), {}, one[2].get<std::string>()});
    check::parse_verdict(one[1].get<std::string>(), broken.verdict);
  }
  for (const Json& name : json["held"]) verdict.held.insert(name.get<std::string>());
  for (const Json& kind : json["faults"]) verdict.faults.insert(kind.get<std::string>());
  verdict.untested = json["untested"].get<std::vector<std::string>>();
  verdict.causes = json["causes"].get<std::vector<std::string>>();
  for (const Json& one : json["workloads"]) {
    verdict.workloads.push_back({one[0], one[1], one[2], one[3], one[4], runtime::Duration(one[5].get<std::int64_t>())});
  }
  if (const auto recovery = json.find("recovery"); recovery != json.end()) {
    verdict.recovery_time = runtime::Duration(recovery->get<std::int64_t>());
  }
  return verdict;
}

}  // namespace

JudgedBefore::JudgedBefore(std::string file, std::string secret, std::string program)
    : file_(std::move(file)), secret_(std::move(secret)), program_(std::move(program)) {
  std::error_code error;
  if (file_.empty() || !std::filesystem::is_regular_file(file_, error)) return;
  if (std::filesystem::file_size(file_, error) > cache_bytes_max) {
    std::filesystem::remove(file_, error);
    return;
  }
  const std::string text = read_bytes(file_);
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find('\n', at), text.size());
    const std::string_view line = std::string_view(text).substr(at, end - at);
    at = end + 1;
    if (line.size() <= code_digits + digest_digits || code_of(line.substr(code_digits)) != line.substr(0, code_digits)) continue;
    known_.insert_or_assign(std::string(line.substr(code_digits, digest_digits)), std::string(line.substr(code_digits + digest_digits)));
  }
}

std::string JudgedBefore::code_of(std::string_view line) const {
  return runtime::to_hex(runtime::hmac_sha256(secret_, program_ + "\n" + std::string(line)));
}

std::optional<RunVerdict> JudgedBefore::find(const std::string& digest) const {
  const auto found = known_.find(digest);
  if (found == known_.end()) return std::nullopt;
  return verdict_from(runtime::parse_json(found->second).value());
}

void JudgedBefore::remember(const std::string& digest, const RunVerdict& verdict) {
  ASSERT(digest.size() == digest_digits);
  const std::string line = digest + to_json(verdict).dump(-1, ' ', false, Json::error_handler_t::replace);
  added_ += code_of(line) + line + "\n";
}

void JudgedBefore::save() {
  if (file_.empty() || added_.empty()) return;
  try {
    std::filesystem::create_directories(std::filesystem::path(file_).parent_path());
    (void)history::FileSink(file_).append(added_);
  } catch (const std::exception&) {
    // The runs will be judged again next time.
  }
  added_.clear();
}

}  // namespace skidpad::gate
