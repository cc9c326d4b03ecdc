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

/// As a server without that feature answers.
runtime::HttpResponse no_streaming_lists();

}  // namespace skidpad::driver::proxy
