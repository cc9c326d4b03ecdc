/// @file spdy_upgrade.hpp
/// The request with which exec and port forwarding begin.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/runtime/http/spdy_session.hpp"

namespace skidpad::client {

/// The caller runs the session. @param doing  describes the operation in error messages
Task<Result<std::unique_ptr<runtime::SpdySession>>> upgrade_to_spdy(Runtime& runtime, Kubeconfig config, std::string path,
                                                                    std::string protocol, std::string doing);

}  // namespace skidpad::client
