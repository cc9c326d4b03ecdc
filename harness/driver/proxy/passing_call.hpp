/// @file passing_call.hpp
/// A call of a pod, as it is handed to whoever stands in the proxy's way to the API server.
#pragma once

#include "harness/driver/proxy/relay.hpp"
#include "harness/history/controller_calls.hpp"

namespace skidpad::driver::proxy {

struct PassingCall {
  const runtime::HttpRequest& request;
  runtime::HttpResponder& responder;
  history::ControllerCall& call;  ///< as it will be reported
  bool is_stream = false;
  /// Sends any request on the caller's route. If that breaks, so does the caller's connection.
  std::function<Task<void>(const runtime::HttpRequest&, runtime::HttpResponder&, const Answered&)> relay;
  /// Only the first report counts.
  Answered report;

  Task<void> pass_on() const { return relay(request, responder, report); }
  /// Keeps the answer from the caller. None if the route broke. Not for streams.
  Task<std::optional<runtime::HttpResponse>> ask(const runtime::HttpRequest& question, Answered answered = nullptr) const;
  /// Reports it, and sends it.
  Task<void> answer(runtime::HttpResponse response) const;
  /// Of the query; "" if it is not there.
  std::string parameter(std::string_view name) const;
  /// The request with other parameters; "" removes one.
  runtime::HttpRequest with_parameters(const std::map<std::string, std::string>& changes) const;
};

/// A Status, which clients read as JSON whatever they asked for.
runtime::HttpResponse api_failure(int code, std::string reason, std::string message);
/// As a server without that feature answers.
runtime::HttpResponse no_streaming_lists();

/// Passes everything on; for overriding a part.
class ForwardingResponder : public runtime::HttpResponder {
 public:
  explicit ForwardingResponder(runtime::HttpResponder& caller) : caller_(caller) {}
  Task<Result<void>> send(runtime::HttpResponse response) override { return caller_.send(std::move(response)); }
  Task<Result<void>> start_stream(int status, runtime::HttpHeaders headers) override { return caller_.start_stream(status, std::move(headers)); }
  Task<Result<void>> write_chunk(std::string bytes) override { return caller_.write_chunk(std::move(bytes)); }
  Task<Result<void>> end_stream() override { return caller_.end_stream(); }
  runtime::Event& disconnected() override { return caller_.disconnected(); }
  std::unique_ptr<runtime::Connection> take_connection(std::string& already_read) override { return caller_.take_connection(already_read); }

 protected:
  runtime::HttpResponder& caller_;
};

}  // namespace skidpad::driver::proxy
