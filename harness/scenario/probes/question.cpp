#include "harness/scenario/probes/question.hpp"

#include <re2/re2.h>

#include "harness/scenario/probes/probe_checks.hpp"

namespace skidpad::scenario::probes {

Error Setting::blame(ErrorCode code, const std::string& key, std::string what) const {
  return {code, std::move(what), 0, probe_key(index) + (key.empty() ? "" : "." + key)};
}

std::string blamed_field(const Error& error) { return error.http_status == 0 && error.reason.starts_with("probes[") ? error.reason : ""; }

Result<void> check_match(const Probe& probe, const std::string& what, std::string_view text) {
  if (probe.contains && text.find(*probe.contains) == std::string_view::npos) {
    return Error(ErrorCode::unavailable, what + " does not contain \"" + *probe.contains + "\"");
  }
  if (text.ends_with('\n')) text.remove_suffix(text.ends_with("\r\n") ? 2 : 1);
  if (probe.matches && !RE2::PartialMatch(re2::StringPiece(text.data(), text.size()), RE2(*probe.matches, RE2::Quiet))) {
    return Error(ErrorCode::unavailable, what + " does not match " + *probe.matches);
  }
  return runtime::success();
}

}  // namespace skidpad::scenario::probes
