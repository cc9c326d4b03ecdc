/// @file responders.hpp
/// Responders that sit between a server's response and its caller.
#pragma once

#include "harness/runtime/http/http_server.hpp"

namespace skidpad::calls {

/// Forwards everything. Subclasses override parts of it.
class ForwardingResponder : public runtime::HttpResponder {
 public:
  using Sent = runtime::Task<runtime::Result<void>>;

  explicit ForwardingResponder(runtime::HttpResponder& caller) : caller_(caller) {}
  Sent send(runtime::HttpResponse response) override { return caller_.send(std::move(response)); }
  Sent start_stream(int status, runtime::HttpHeaders headers) override { return caller_.start_stream(status, std::move(headers)); }
  Sent write_chunk(std::string bytes) override { return caller_.write_chunk(std::move(bytes)); }
  Sent end_stream() override { return caller_.end_stream(); }
  runtime::Event& disconnected() override { return caller_.disconnected(); }
  std::unique_ptr<runtime::Connection> take_connection(std::string& already_read) override { return caller_.take_connection(already_read); }

 protected:
  runtime::HttpResponder& caller_;
};

/// Captures a complete response instead of sending it to the caller.
struct KeepingResponder final : ForwardingResponder {
  using ForwardingResponder::ForwardingResponder;
  Sent send(runtime::HttpResponse response) override {
    kept = std::move(response);
    co_return runtime::success();
  }
  std::optional<runtime::HttpResponse> kept;
};

}  // namespace skidpad::calls
