#include "harness/driver/process/host_gateway.hpp"

#include <signal.h>

#include "harness/client/tunnel.hpp"

namespace skidpad::driver::process {
namespace {

runtime::Endpoint gateway_endpoint() { return {"127.0.0.1", 7071}; }

}  // namespace

std::string HostGateway::url() { return "http://" + to_text(gateway_endpoint()); }

HostGateway::HostGateway() {
  std::promise<void> started;
  const std::future<void> start = started.get_future();
  thread_ = std::thread(&HostGateway::serve, this, std::move(started), opened_.get_future());
  start.wait();
}

HostGateway::~HostGateway() {
  if (is_open_) runtime_->loop().post_from_any_thread([this] { runtime_->stop().request_stop(); });
  else opened_.set_value();
  released_.set_value();
  thread_.join();
}

runtime::Result<void> HostGateway::open() {
  runtime::ListenOptions options;
  options.at = gateway_endpoint();
  TRY(listener_, runtime_->network().listen(std::move(options)));
  is_open_ = true;
  opened_.set_value();
  return runtime::success();
}

void HostGateway::serve(std::promise<void> started, std::future<void> opened) {
  sigset_t all;
  ::sigfillset(&all);
  ::pthread_sigmask(SIG_BLOCK, &all, nullptr);
  runtime::RealRuntime runtime;
  runtime_ = &runtime;
  const std::future<void> released = released_.get_future();
  started.set_value();
  opened.wait();
  if (!listener_) return;
  const auto any_host = [](const std::string&) { return true; };
  runtime::HttpServer server(runtime, std::bind_front(client::serve_tunnel, std::ref(runtime), any_host));
  try {
    runtime.run_until_complete(server.serve(std::move(listener_)));
  } catch (const runtime::Cancelled&) {
    // The supervisor ends.
  }
  released.wait();
}

}  // namespace skidpad::driver::process
