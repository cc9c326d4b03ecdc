#include "fakes/kube_apiserver/server/web_socket_watch.hpp"

#include "fakes/kube_apiserver/server/request_info.hpp"
#include "harness/calls/watch_frames.hpp"
#include "harness/runtime/http/upgrade.hpp"
#include "harness/runtime/http/web_socket.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace web_socket_watch {
namespace {

using runtime::Result;
using runtime::Task;

/// Turns the chunks of a watch into messages.
class MessageSender final : public runtime::HttpResponder {
 public:
  MessageSender(runtime::HttpResponder& caller, std::string key, runtime::StopState& stop)
      : caller_(caller), key_(std::move(key)), tasks_(stop) {
    tasks_.spawn("await caller", await_disconnection());
  }

  Task<Result<void>> send(runtime::HttpResponse response) override { return caller_.send(std::move(response)); }

  Task<Result<void>> start_stream(int status, runtime::HttpHeaders headers) override {
    if (status != 200) co_return co_await caller_.start_stream(status, std::move(headers));
    is_binary_ = headers.get("Content-Type").starts_with("application/vnd.kubernetes.protobuf");
    runtime::HttpHeaders agreed{
        {"Upgrade", "websocket"}, {"Connection", "Upgrade"}, {"Sec-WebSocket-Accept", runtime::web_socket_accept(key_)}};
    std::string early;
    CO_TRY(auto connection, co_await runtime::switch_protocols(caller_, std::move(agreed), early));
    socket_ = std::make_unique<runtime::WebSocket>(std::move(connection), std::move(early), runtime::WebSocketRole::server, masks_);
    tasks_.spawn("answer pings", read_until_closed(*socket_));
    co_return runtime::success();
  }

  Task<Result<void>> write_chunk(std::string bytes) override {
    if (!socket_) co_return co_await caller_.write_chunk(std::move(bytes));
    unsent_ += bytes;
    const auto opcode = is_binary_ ? runtime::WebSocketOpcode::binary : runtime::WebSocketOpcode::text;
    for (std::string& event : take_events()) CO_TRY(co_await socket_->send(opcode, std::move(event)));
    co_return runtime::success();
  }

  Task<Result<void>> end_stream() override {
    constexpr std::uint16_t normal_closure = 1000;
    if (!socket_) co_return co_await caller_.end_stream();
    co_await socket_->close(normal_closure, "");
    co_return runtime::success();
  }

  runtime::Event& disconnected() override { return gone_; }
  std::unique_ptr<runtime::Connection> take_connection(std::string& already_read) override { return caller_.take_connection(already_read); }

 private:
  /// Takes the events that are complete.
  std::vector<std::string> take_events() {
    const std::size_t head = is_binary_ ? calls::frame_length_bytes : 0;
    std::vector<std::string> events;
    std::string_view rest = unsent_;
    while (const std::size_t size = calls::frame_size(is_binary_ ? calls::WatchFormat::protobuf : calls::WatchFormat::json, rest)) {
      events.emplace_back(rest.substr(head, size - head));
      rest.remove_prefix(size);
    }
    unsent_.erase(0, unsent_.size() - rest.size());
    return events;
  }

  Task<void> await_disconnection() {
    co_await caller_.disconnected().wait();
    gone_.set();
  }

  Task<void> read_until_closed(runtime::WebSocket& socket) {
    for (bool is_open = true; is_open;) {
      const auto message = co_await socket.read();
      is_open = message.has_value();
    }
    gone_.set();
  }

  runtime::HttpResponder& caller_;
  std::string key_, unsent_;
  bool is_binary_ = false;
  runtime::Random masks_{0};  ///< unused: a server does not mask its frames
  std::unique_ptr<runtime::WebSocket> socket_;
  runtime::Event gone_;
  runtime::TaskGroup tasks_;
};

}  // namespace
}  // namespace web_socket_watch

bool is_web_socket_watch(const runtime::HttpRequest& request) {
  if (!request.headers.has("Sec-WebSocket-Key") || request.headers.has("Sec-WebSocket-Protocol") ||
      !runtime::is_web_socket_request(request)) {
    return false;
  }
  return parse_request_info(request.method, std::string(request.path()), runtime::parse_query(request.query())).verb == "watch";
}

runtime::Task<void> serve_web_socket_watch(const runtime::HttpRequest& request, runtime::HttpResponder& responder,
                                           runtime::HttpHandler serve) {
  runtime::HttpRequest plain = request;
  plain.headers = {};
  for (const auto& [name, value] : request.headers.fields()) {
    const auto is = [&field = name](std::string_view other) { return runtime::equal_ignoring_case(field.substr(0, other.size()), other); };
    if (!is("Connection") && !is("Upgrade") && !is("Sec-WebSocket-") && !is("Accept-Encoding")) plain.headers.add(name, value);
  }
  runtime::StopState& stop = co_await runtime::CurrentStop();
  web_socket_watch::MessageSender sender(responder, std::string(request.headers.get("Sec-WebSocket-Key")), stop);
  co_await serve(plain, sender);
}

}  // namespace skidpad::fakes::kube_apiserver
