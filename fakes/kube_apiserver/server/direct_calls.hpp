/// @file direct_calls.hpp
/// Which pods have called with their own token, and not through skidpad's proxy. The real server has no such path.
/// An administrator asks with GET /debug/direct-calls: {"NAMESPACE/POD": {"call": "GET /api/v1/pods", "at": TIME}}, for the last such call
/// of each pod.
#pragma once

#include "fakes/kube_apiserver/api/strategy.hpp"
#include "harness/runtime/http/http_server.hpp"

namespace skidpad::fakes::kube_apiserver {

class DirectCalls {
 public:
  static constexpr char path[] = "/debug/direct-calls", proxy_mark[] = "1.1 skidpad";

  void note(const User& user, const runtime::HttpRequest& request, runtime::WallTime now);
  runtime::Task<void> tell(runtime::HttpResponder& responder) const;

 private:
  struct Last {
    std::string call;
    runtime::WallTime at;
  };
  std::map<std::string, Last> last_;
};

}  // namespace skidpad::fakes::kube_apiserver
