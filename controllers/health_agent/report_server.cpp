#include "controllers/health_agent/report_server.hpp"

#include <charconv>

namespace skidpad::controllers::health_agent {
namespace {

constexpr Duration report_wait_max = std::chrono::minutes(1);
/// A report's cost is proportional to its findings. Collecting changes for a proportional time limits the share of time spent on reports.
constexpr Duration gathering_per_finding = std::chrono::microseconds(200);

}  // namespace

ReportServer::ReportServer(Runtime& runtime, client::Metrics& metrics, std::function<AgentReport()> report)
    : runtime_(runtime), metrics_(metrics), report_(std::move(report)), epoch_(runtime.random().uuid()) {}

Task<void> ReportServer::serve(std::unique_ptr<runtime::Listener> listener) {
  const runtime::HttpServerLimits limits{.head_bytes_max = 8192, .body_bytes_max = 1024, .connections_max = 256};
  runtime::HttpServer server(runtime_, std::bind_front(&ReportServer::answer, this), limits);
  co_await server.serve(std::move(listener));
}

void ReportServer::note_change() {
  outdated_ = sequence_;
  changed_.notify_all();
}

Task<void> ReportServer::answer(const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
  runtime::HttpResponse response;
  response.headers.set("Content-Type", request.path() == "/report" ? "application/json" : "text/plain; version=0.0.4");
  if (request.method != "GET") response.status = 405;
  else if (request.path() == "/report") response.body = co_await next_report(std::string(request.query()));
  else if (request.path() == "/metrics") response.body = metrics_.text();
  else if (request.path() == "/readyz") response.body = "ok";
  else response.status = 404;
  (void)co_await responder.send(std::move(response));
}

Task<std::string> ReportServer::next_report(std::string query) {
  const auto pairs = runtime::parse_query(query);
  std::map<std::string, std::string> asked(pairs.begin(), pairs.end());
  const std::string& after_text = asked["after"];
  std::int64_t after = 0;
  std::from_chars(after_text.data(), after_text.data() + after_text.size(), after);
  Duration wait{};
  if (asked["epoch"] == epoch_ && runtime::parse_go_duration(asked["wait"], wait)) {
    const Instant due = runtime_.now() + std::clamp(wait, Duration{}, report_wait_max);
    if (after > outdated_) co_await changed_.wait_until(runtime_, due);
    co_await runtime_.sleep_until(std::min(due, runtime_.now() + finding_count_ * gathering_per_finding));
  }
  AgentReport report = report_();
  report.epoch = epoch_;
  report.sequence = ++sequence_;
  report.nonce = asked["nonce"];
  finding_count_ = std::ssize(report.findings);
  co_return health::write_report(report);
}

}  // namespace skidpad::controllers::health_agent
