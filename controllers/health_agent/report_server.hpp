/// @file report_server.hpp
/// Serves GET /report?nonce=&epoch=&after=&wait=, /readyz and /metrics.
/// Promise: no request changes what the agent checks or recreates, and every report has a higher number than the one before.
#pragma once

#include "controllers/health_agent/settings.hpp"
#include "harness/client/metrics.hpp"
#include "harness/runtime/http/http_server.hpp"

namespace skidpad::controllers::health_agent {

class ReportServer {
 public:
  ReportServer(Runtime& runtime, client::Metrics& metrics, std::function<AgentReport()> report);
  Task<void> serve(std::unique_ptr<runtime::Listener> listener);
  /// Wakes the requests that are waiting for a change.
  void note_change();

 private:
  Task<void> answer(const runtime::HttpRequest& request, runtime::HttpResponder& responder);
  Task<std::string> next_report(std::string query);

  Runtime& runtime_;
  client::Metrics& metrics_;
  std::function<AgentReport()> report_;
  std::string epoch_;
  std::int64_t sequence_ = 0;
  std::int64_t outdated_ = 0;  ///< reports up to this number lack the latest change
  std::int64_t finding_count_ = 0;
  runtime::Event changed_;
};

}  // namespace skidpad::controllers::health_agent
