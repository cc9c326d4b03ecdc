/// @file relay.hpp
/// Carries one call to the API server and its answer back: whole, as a stream, or as a connection that has switched protocols.
/// Promise: bodies and credentials pass as they are. Where the server's connection fails, the caller's does: no answer is made up.
#pragma once

#include "harness/driver/proxy/api_route.hpp"
#include "harness/runtime/http/http_server.hpp"

namespace skidpad::driver::proxy {

/// Called as soon as the server has answered. The body is empty if it is a stream, or compressed.
using Answered = std::function<void(int status, std::string_view body)>;

/// The request's headers without the hop-by-hop ones. Writes do not ask for compression, so that the proxy can read their responses.
runtime::HttpHeaders headers_for_server(const runtime::HttpRequest& request);

/// Errors are those of ApiRoute.
Task<Result<void>> relay_whole(ApiRoute& route, const runtime::HttpRequest& request, runtime::HttpResponder& responder,
                               const Answered& answered);
Task<Result<void>> relay_stream(ApiRoute& route, const runtime::HttpRequest& request, runtime::HttpResponder& responder,
                                const Answered& answered);

}  // namespace skidpad::driver::proxy
