#include "harness/driver/proxy/relay.hpp"

#include "harness/runtime/http/upgrade.hpp"

namespace skidpad::driver::proxy {
namespace {

using runtime::HttpHeaders;
using runtime::HttpResponder;

constexpr std::size_t unsent_bytes_max = 4 << 20;

HttpHeaders end_to_end(const HttpHeaders& headers, std::string_view also_without = "") {
  const std::string_view dropped[] = {":status",        "Host", "Connection", "Keep-Alive", "Transfer-Encoding",
                                      "Content-Length", "TE",   "Expect",     also_without};
  HttpHeaders kept;
  for (const auto& field : headers.fields()) {
    if (std::ranges::none_of(dropped, [&](std::string_view name) { return runtime::equal_ignoring_case(name, field.first); })) {
      kept.add(field.first, field.second);
    }
  }
  return kept;
}

/// Reads ahead of what it writes, so that a delay holds up all events alike and does not add up from one to the next.
class StreamPump {
 public:
  StreamPump(ApiRoute& route, runtime::HttpStream& stream, HttpResponder& responder)
      : route_(route), stream_(stream), responder_(responder) {}

  Task<void> run() {
    runtime::TaskGroup tasks(co_await runtime::CurrentStop());
    tasks.spawn("read", read());
    tasks.spawn("await caller", await_caller_gone());
    runtime::Event& gone = responder_.disconnected();
    for (;;) {
      while (unsent_.empty() && !has_ended_ && !gone.is_set()) co_await changed_.wait();
      std::string bytes = std::exchange(unsent_, {});
      changed_.notify_all();
      const bool has_crossed = co_await route_.cross(Direction::to_caller, bytes.size(), gone);
      if (!has_crossed || gone.is_set()) co_return;
      if (bytes.empty()) break;
      const auto written = co_await responder_.write_chunk(std::move(bytes));
      if (!written) co_return;
    }
    if (is_broken_) route_.hang_up();
    else (void)co_await responder_.end_stream();
  }

 private:
  Task<void> read() {
    while (!has_ended_) {
      while (unsent_.size() > unsent_bytes_max) co_await changed_.wait();
      const auto bytes = co_await stream_.read_some();
      is_broken_ = !bytes;
      has_ended_ = is_broken_ || bytes.value().empty();
      if (bytes) unsent_ += bytes.value();
      changed_.notify_all();
    }
  }

  Task<void> await_caller_gone() {
    co_await responder_.disconnected().wait();
    changed_.notify_all();
  }

  ApiRoute& route_;
  runtime::HttpStream& stream_;
  HttpResponder& responder_;
  std::string unsent_;
  bool has_ended_ = false, is_broken_ = false;
  runtime::Event changed_;
};

Task<void> carry_one_way(ApiRoute& route, Direction direction, runtime::Connection& from, runtime::Connection& to, std::string bytes,
                         runtime::Event& caller_gone) {
  for (;;) {
    if (!bytes.empty()) {
      const bool has_crossed = co_await route.cross(direction, bytes.size(), caller_gone);
      if (!has_crossed) break;
      const auto written = co_await to.write(std::exchange(bytes, {}));
      if (!written) break;
    }
    auto more = co_await from.read_some();
    if (!more || more.value().empty()) break;
    bytes = std::move(more.value());
  }
  to.close();
}

Task<Result<void>> carry_upgraded(ApiRoute& route, runtime::HttpStream& stream, HttpResponder& responder) {
  std::string from_caller, from_server;
  const auto server = stream.take_connection(from_server);
  CO_TRY(const auto caller, co_await runtime::switch_protocols(responder, stream.headers(), from_caller));
  runtime::TaskGroup directions(co_await runtime::CurrentStop());
  directions.spawn("to server",
                   carry_one_way(route, Direction::to_server, *caller, *server, std::move(from_caller), responder.disconnected()));
  co_await carry_one_way(route, Direction::to_caller, *server, *caller, std::move(from_server), responder.disconnected());
  co_return runtime::success();
}

}  // namespace

HttpHeaders headers_for_server(const runtime::HttpRequest& request) {
  HttpHeaders headers = end_to_end(request.headers, request.method == "GET" ? "" : "Accept-Encoding");
  if (runtime::is_upgrade_request(request)) headers.add("Connection", "Upgrade");
  return headers;
}

Task<Result<void>> relay_whole(ApiRoute& route, const runtime::HttpRequest& request, HttpResponder& responder, const Answered& answered) {
  CO_TRY(runtime::HttpResponse response, co_await route.request(request, responder.disconnected()));
  answered(response.status, response.headers.has("Content-Encoding") ? std::string_view() : response.body);
  response.headers = end_to_end(response.headers);
  const bool has_crossed = co_await route.cross(Direction::to_caller, response.body.size(), responder.disconnected());
  if (has_crossed) (void)co_await responder.send(std::move(response));
  co_return runtime::success();
}

Task<Result<void>> relay_stream(ApiRoute& route, const runtime::HttpRequest& request, HttpResponder& responder, const Answered& answered) {
  CO_TRY(runtime::HttpStream stream, co_await route.open_stream(request, responder.disconnected()));
  runtime::HttpResponse head{.status = stream.status(), .headers = end_to_end(stream.headers())};
  while (head.status >= 400) {  // the body of an error response gives the reason
    CO_TRY(const std::string more, co_await stream.read_some());
    if (more.empty()) break;
    head.body += more;
  }
  answered(head.status, head.body);
  const bool has_crossed = co_await route.cross(Direction::to_caller, head.body.size(), responder.disconnected());
  if (!has_crossed) co_return runtime::success();
  if (head.status == 101) co_return co_await carry_upgraded(route, stream, responder);
  if (head.status >= 400) {
    (void)co_await responder.send(std::move(head));
    co_return runtime::success();
  }
  const auto started = co_await responder.start_stream(head.status, std::move(head.headers));
  StreamPump pump(route, stream, responder);
  if (started) co_await pump.run();
  co_return runtime::success();
}

}  // namespace skidpad::driver::proxy
