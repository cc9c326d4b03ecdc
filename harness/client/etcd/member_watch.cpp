#include "harness/client/etcd/member_watch.hpp"

namespace skidpad::client {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::Task;

namespace {

runtime::ConnectOptions grpc_options_of(const EtcdClientOptions& options) {
  runtime::ConnectOptions connect;
  connect.to = options.endpoints.front();
  connect.tls = options.tls;
  connect.timeout = options.connect_timeout;
  return connect;
}

runtime::HttpClientOptions http_options_of(const EtcdClientOptions& options) {
  runtime::HttpClientOptions http;
  http.servers = {options.endpoints.front()};
  http.tls = options.tls;
  http.connect_timeout = options.connect_timeout;
  http.request_timeout = options.watch_probe_timeout;
  return http;
}

/// The error with which this line ends the watch; none if the watch continues.
std::optional<Error> end_of(const WatchLine& line) {
  if (line.error) return line.error;
  if (!line.canceled) return std::nullopt;
  if (line.compact_revision > 0) return Error(ErrorCode::gone, "watch: compacted up to " + std::to_string(line.compact_revision));
  return Error(ErrorCode::unavailable, "watch cancelled by etcd: " + line.cancel_reason);
}

}  // namespace

MemberWatch::MemberWatch(runtime::Runtime& runtime, EtcdClientOptions options)
    : runtime_(runtime),
      options_(std::move(options)),
      grpc_(runtime, grpc_options_of(options_)),
      http_(runtime, http_options_of(options_)) {}

Task<Result<void>> MemberWatch::open(WatchRequest request) {
  lines_.reset();
  auto opened = co_await WatchLines::open(grpc_, http_, request, request.start_revision, LeaderNeed::none);
  if (!opened) co_return std::move(opened.error());
  lines_.emplace(std::move(opened.value()));
  Result<WatchLine> first = co_await read(options_.request_timeout);
  if (!first) co_return std::move(first.error());
  if (auto end = end_of(first.value())) co_return *std::move(end);
  if (!first.value().created) co_return Error(ErrorCode::corrupt, "watch: the first line is not its creation");
  co_return runtime::success();
}

Task<Result<WatchLine>> MemberWatch::read(runtime::Duration time_max) {
  co_return co_await runtime::with_timeout(runtime_, time_max, lines_->next(), "the next event of a watch");
}

Task<bool> MemberWatch::answers() {
  runtime::HttpRequest request;
  request.method = "GET";
  request.target = "/version";
  auto answer = co_await http_.request(std::move(request));
  co_return answer.has_value();
}

Task<Result<WatchBatch>> MemberWatch::next() {
  for (;;) {
    if (!lines_) co_return Error(ErrorCode::connection_lost, "watch: it is not open");
    Result<WatchLine> line = co_await read(options_.watch_probe_interval);
    if (!line && line.error().code == ErrorCode::timeout) {
      const bool alive = co_await answers();
      if (alive) continue;
    }
    std::optional<Error> end = line ? end_of(line.value()) : std::optional<Error>(line.error());
    if (end) {
      lines_.reset();
      co_return *std::move(end);
    }
    if (line.value().events.empty()) continue;
    WatchBatch batch;
    batch.events = std::move(line.value().events);
    batch.revision = line.value().header.revision;
    co_return batch;
  }
}

}  // namespace skidpad::client
