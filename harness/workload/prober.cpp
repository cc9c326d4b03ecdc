#include "harness/workload/prober.hpp"

#include <algorithm>

namespace skidpad::workload {

using runtime::Error;
using runtime::ErrorCode;

void ProbeTally::add(Duration returned, bool answered) { probes_.push_back(Probe{returned, answered}); }

ProbeTally::Count ProbeTally::since(Duration time) const {
  while (!probes_.empty() && probes_.front().returned < time) probes_.pop_front();
  Count count;
  count.sent = probes_.size();
  for (const Probe& probe : probes_) count.answered += probe.answered ? 1 : 0;
  return count;
}

void record_probe(history::Recorder& recorder, ProbeTally& tally, const ProbeSchedule& schedule, Duration called, Duration returned, const Result<void>& answer) {
  history::Operation operation;
  operation.client = "probe-" + schedule.name + (schedule.client == 0 ? "" : "." + std::to_string(schedule.client));
  operation.workload = schedule.name;
  operation.operation = "probe";
  operation.target = schedule.target;
  operation.call = called;
  operation.returned = returned;
  operation.outcome = answer ? history::Outcome::ok : history::Outcome::failed;
  if (!answer) operation.error = answer.error().message;
  recorder.operation(operation);
  tally.add(*operation.returned, answer.has_value());
}

Task<void> probe(Runtime& runtime, history::Recorder& recorder, Instant start, ProbeSchedule schedule, ProbeTally& tally, Question question) {
  for (;;) {
    const Instant begun = runtime.now();
    auto asking = question();
    auto answer = co_await runtime::with_timeout<void>(runtime, schedule.timeout, std::move(asking), "probe " + schedule.name);
    record_probe(recorder, tally, schedule, begun - start, runtime.now() - start, answer);
    co_await runtime.sleep_until(std::max(begun + schedule.interval, runtime.now()));
  }
}

namespace {

constexpr std::uint16_t proxy_health_port = 10256;

Task<Result<void>> get_once(Runtime& runtime, runtime::Endpoint server, std::string path, Duration timeout) {
  runtime::HttpClientOptions options;
  options.servers = {std::move(server)};
  options.connect_timeout = options.request_timeout = timeout;
  runtime::HttpClient client(runtime, std::move(options));
  runtime::HttpRequest request;
  request.target = std::move(path);
  auto response = co_await client.request(std::move(request));
  if (!response) co_return response.error();
  const int status = response.value().status;
  if (status < 200 || status > 299) co_return Error(ErrorCode::unavailable, "answered " + std::to_string(status));
  co_return runtime::success();
}

}  // namespace

Task<bool> is_kube_proxy_healthy(Runtime& runtime, std::string node_address, Duration timeout) {
  const runtime::Endpoint proxy{std::move(node_address), proxy_health_port};
  const auto answer = co_await get_once(runtime, proxy, "/healthz", timeout);
  co_return answer.has_value();
}

HttpQuestion::HttpQuestion(Runtime& runtime, std::vector<runtime::Endpoint> entries, std::string path, Duration timeout)
    : runtime_(runtime), entries_(std::move(entries)), path_(std::move(path)), timeout_(timeout) {
  ASSERT(!entries_.empty());
}

Task<Result<void>> HttpQuestion::ask() {
  if (!std::exchange(answered_, false) && entries_.size() > 1) {
    const bool healthy = co_await is_kube_proxy_healthy(runtime_, entries_.front().address, timeout_ / 3);
    if (!healthy) std::rotate(entries_.begin(), entries_.begin() + 1, entries_.end());
  }
  auto answer = co_await get_once(runtime_, entries_.front(), path_, timeout_);
  answered_ = answer.has_value();
  co_return answer;
}

}  // namespace skidpad::workload
