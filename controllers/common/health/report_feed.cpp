#include "controllers/common/health/report_feed.hpp"

#include <algorithm>

#include "harness/runtime/printable.hpp"

namespace skidpad::controllers::health {
namespace {

runtime::Error refused_report(const std::string& host, const char* reason, const std::string& why) {
  return runtime::Error(runtime::ErrorCode::invalid, "the report of " + host + " " + why, 0, reason);
}

runtime::HttpClientOptions options_for_agent(runtime::Endpoint agent) {
  runtime::HttpClientOptions options;
  options.servers = {std::move(agent)};
  return options;
}

bool is_same_recreation(const Recreation& one, const Recreation& other) {
  return one.instance == other.instance && one.error == other.error;
}

}  // namespace

runtime::Result<void> accept_report(AgentReport& last, AgentReport report, const std::string& nonce) {
  if (report.host != last.host) {
    return refused_report(last.host, wrong_agent, "speaks for the host \"" + runtime::printable(report.host.substr(0, 253)) + "\"");
  }
  if (report.sequence < 1 || report.epoch.empty()) return refused_report(last.host, missing_sequence, "has no sequence number");
  const bool is_newer = report.epoch == last.epoch ? report.sequence > last.sequence : report.nonce == nonce;
  if (!is_newer) return refused_report(last.host, stale_report, "repeats an earlier one");
  for (auto& [target, finding] : report.findings) {
    if (finding.status != ProbeStatus::init) continue;
    const auto known = last.findings.find(target);
    if (known == last.findings.end() || known->second.instance != finding.instance || known->second.settings != finding.settings) continue;
    finding.status = known->second.status;
    finding.reason = known->second.reason;
  }
  last = std::move(report);
  return runtime::success();
}

ReportFeed::ReportFeed(runtime::Runtime& runtime, std::string host, runtime::Endpoint agent)
    : runtime_(runtime), http_(runtime, options_for_agent(std::move(agent))) {
  last_.host = std::move(host);
}

runtime::Task<runtime::Result<bool>> ReportFeed::pull(runtime::Duration wait, runtime::Duration timeout) {
  const std::string nonce = runtime_.random().name_suffix(16);
  runtime::HttpRequest request;
  request.target = "/report?nonce=" + nonce + "&epoch=" + runtime::percent_encode(last_.epoch) +
                   "&after=" + std::to_string(last_.sequence) + "&wait=" + runtime::percent_encode(runtime::format_go_duration(wait));
  CO_TRY(const runtime::HttpResponse response, co_await http_.request(std::move(request), timeout));
  if (response.status != 200) {
    co_return runtime::Error(runtime::ErrorCode::unavailable, "the agent of " + last_.host + " answers " + std::to_string(response.status));
  }
  auto report = read_report(response.body);
  if (!report) co_return refused_report(last_.host, malformed_report, "cannot be read: " + report.error().message);
  const bool is_same =
      report.value().findings == last_.findings && std::ranges::equal(report.value().recreations, last_.recreations, is_same_recreation);
  CO_TRY(accept_report(last_, std::move(report.value()), nonce));
  co_return !is_same;
}

ProbeFinding ReportFeed::finding(const TargetKey& target, const std::string& instance) const {
  const auto found = last_.findings.find(target);
  return found != last_.findings.end() && found->second.instance == instance ? found->second
                                                                             : ProbeFinding{instance, ProbeStatus::init, ""};
}

}  // namespace skidpad::controllers::health
