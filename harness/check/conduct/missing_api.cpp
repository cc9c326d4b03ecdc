#include "harness/check/conduct/missing_api.hpp"

namespace skidpad::check {
namespace {

/// The group of a discovery call for one version, or the resource of a list or watch; otherwise "".
std::string api_asked_by(const ControllerCall& call) {
  constexpr std::string_view prefix = "/apis/";
  if (!call.resource.empty()) return call.verb == "list" || call.verb == "watch" ? call.resource : "";
  const std::size_t end = call.name.find('/', prefix.size());
  return call.name.starts_with(prefix) && end != std::string::npos ? call.name.substr(prefix.size(), end - prefix.size()) : "";
}

/// Whether one pod asks three times, with pauses in between. controller-runtime asks every 10 s.
bool is_api_polled(const std::vector<const ControllerCall*>& calls) {
  std::map<std::string, std::vector<Duration>> rounds;
  for (const ControllerCall* const call : calls) {
    std::vector<Duration>& times = rounds[call->pod];
    if (times.empty() || call->time - times.back() >= std::chrono::seconds(5)) times.push_back(call->time);
    if (times.size() == 3) return true;
  }
  return false;
}

}  // namespace

std::string awaited_api(const CallRecord& controller) {
  std::map<std::string, std::vector<const ControllerCall*>> asked;
  for (const ControllerCall* const call : controller.calls) {
    if (call->injected.empty() && (call->succeeded() || call->status == 404)) asked[api_asked_by(*call)].push_back(call);
  }
  asked.erase("");
  for (const std::string& tried : controller.asked.may_be_forbidden) asked.erase(tried);
  const bool is_idle = std::ranges::none_of(controller.calls, &ControllerCall::is_change);
  for (const auto& [api, calls] : asked) {
    const bool is_missing = calls.back()->status == 404, is_polled = is_api_polled(calls);
    const bool lacks_a_kind = calls.back()->resource.empty() && is_idle && is_polled;  // its group has other kinds
    if (lacks_a_kind || (is_missing && (is_idle || is_polled))) return api;
  }
  return "";
}

}  // namespace skidpad::check
