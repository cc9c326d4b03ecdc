#include "controllers/health_agent/probe.hpp"

#include <algorithm>

namespace skidpad::controllers::health_agent {
namespace {

constexpr std::size_t status_bytes = std::string_view("HTTP/1.1 200 ").size();

/// Go's TLS servers answer plain HTTP with 400. Others send an alert, or close.
bool may_want_tls(const Error& error) {
  return error.http_status == 400 || error.code == ErrorCode::corrupt || error.code == ErrorCode::connection_lost;
}

}  // namespace

std::optional<int> status_of_answer(std::string_view answer) {
  if (answer.size() < status_bytes || !answer.starts_with("HTTP/1.") || answer[8] != ' ' || answer.find_first_of(" \r\n", 9) != 12) {
    return std::nullopt;
  }
  const std::string digits(answer.substr(9, 3));
  if (!std::ranges::all_of(digits, [](char digit) { return digit >= '0' && digit <= '9'; })) return std::nullopt;
  return std::stoi(digits);
}

Probe::Probe(Runtime& runtime, std::string address, bool is_in_host_network)
    : runtime_(runtime), address_(std::move(address)), is_in_host_network_(is_in_host_network) {}

Task<Result<void>> Probe::check(health::ProbeSettings settings) {
  if (!runtime::is_ipv4(address_)) co_return Error(ErrorCode::invalid, "it has no IPv4 address");
  co_return co_await runtime::with_timeout(runtime_, settings.response_timeout, check_any_address(settings), "waiting for an answer");
}

Task<Result<void>> Probe::check_any_address(const health::ProbeSettings& settings) {
  std::string first = address_, second = "127.0.0.1";
  // Nodes with loopback addresses share one machine, and 127.0.0.1 belongs to none of them.
  const bool has_second = is_in_host_network_ && !address_.starts_with("127.");
  if (has_second && settings.loopback) std::swap(first, second);
  const auto checked = co_await check_any_scheme(settings, first);
  if (checked || !has_second || checked.error().code != ErrorCode::refused) co_return checked;
  co_return co_await check_any_scheme(settings, second);
}

Task<Result<void>> Probe::check_any_scheme(const health::ProbeSettings& settings, std::string address) {
  const bool tls = settings.tls || speaks_tls_.value_or(false);
  const auto asked = co_await ask(settings, address, tls);
  if (asked || tls || speaks_tls_.has_value() || !may_want_tls(asked.error())) co_return asked;
  const auto asked_again = co_await ask(settings, address, true);
  co_return asked_again || asked_again.error().http_status != 0 ? asked_again : asked;
}

Task<Result<void>> Probe::ask(const health::ProbeSettings& settings, std::string address, bool tls) {
  runtime::ConnectOptions options;
  options.to = {std::move(address), settings.port};
  options.timeout = settings.response_timeout;
  if (tls) options.tls.emplace().insecure = true;
  CO_TRY(const auto connection, co_await runtime_.network().connect(options));
  if (settings.request_line.empty()) co_return runtime::success();
  CO_TRY(co_await connection->write(settings.request_line + "\r\nHost: " + to_text(options.to) +
                                    "\r\nUser-Agent: skidpad-health-agent\r\nConnection: close\r\n\r\n"));
  std::string answer;
  while (answer.size() < status_bytes) {
    CO_TRY(const std::string more, co_await connection->read_some(4096));
    if (more.empty()) break;
    answer += more;
  }
  const std::optional<int> status = status_of_answer(answer);
  if (!status) co_return Error(ErrorCode::corrupt, answer.empty() ? "closed the connection without an answer" : "the answer is not HTTP");
  if (*status < 200 || *status >= 400) co_return Error(ErrorCode::unavailable, "status " + std::to_string(*status), *status, "");
  speaks_tls_ = tls;
  co_return runtime::success();
}

}  // namespace skidpad::controllers::health_agent
