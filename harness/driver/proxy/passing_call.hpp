/// @file passing_call.hpp
/// A pod's API call, as the proxy hands it to an interceptor.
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
  /// Returns the response instead of sending it to the caller. None if the route broke. Not for streams.
  Task<std::optional<runtime::HttpResponse>> ask(const runtime::HttpRequest& question, Answered answered = nullptr) const;
  /// Reports the response, and sends it to the caller.
  Task<void> answer(runtime::HttpResponse response) const;
  /// The value of a query parameter; "" if it is absent.
  std::string parameter(std::string_view name) const;
  /// The request with other parameters; "" removes one.
  runtime::HttpRequest with_parameters(const std::map<std::string, std::string>& changes) const;
};

/// The response of a server that does not support streaming lists.
runtime::HttpResponse no_streaming_lists();

}  // namespace skidpad::driver::proxy
