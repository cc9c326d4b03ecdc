#include "harness/driver/following_runtime.hpp"

namespace skidpad::driver {

runtime::Task<runtime::Result<std::unique_ptr<runtime::Connection>>> FollowingRuntime::FollowingNetwork::connect(
    runtime::ConnectOptions options) {
  if (const auto found = moved.find(options.to.address); found != moved.end()) {
    if (options.tls && options.tls->server_name.empty() && !replaced.contains(found->first)) options.tls->server_name = found->first;
    options.to.address = found->second;
  }
  return real_.network().connect(std::move(options));
}

}  // namespace skidpad::driver
