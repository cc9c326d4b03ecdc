#include "harness/driver/proxy/routed_listener.hpp"

namespace skidpad::driver::proxy {
namespace {

class RoutedConnection final : public runtime::Connection {
 public:
  RoutedConnection(std::unique_ptr<Connection> inner, Upstream& upstream, Certificate certificate, Routes& routes)
      : inner_(std::move(inner)),
        remote_(inner_->remote()),
        route_(std::make_shared<ApiRoute>(upstream, *inner_, certificate)),
        routes_(routes) {
    routes_[remote_] = route_;
  }
  ~RoutedConnection() override {
    route_->forget_caller();
    if (const auto listed = routes_.find(remote_); listed != routes_.end() && listed->second == route_) routes_.erase(listed);
  }
  Task<Result<std::string>> read_some(std::size_t bytes_max) override { return inner_->read_some(bytes_max); }
  Task<Result<void>> write(std::string bytes) override { return inner_->write(std::move(bytes)); }
  void close() override { inner_->close(); }
  void shutdown_write() override { inner_->shutdown_write(); }
  const runtime::PeerIdentity& peer() const override { return inner_->peer(); }
  std::string protocol() const override { return inner_->protocol(); }
  runtime::Endpoint local() const override { return inner_->local(); }
  runtime::Endpoint remote() const override { return remote_; }

 private:
  std::unique_ptr<Connection> inner_;
  runtime::Endpoint remote_;
  std::shared_ptr<ApiRoute> route_;
  Routes& routes_;
};

class RoutedListener final : public runtime::Listener {
 public:
  RoutedListener(std::unique_ptr<Listener> inner, Upstream& upstream, Certificate certificate, Routes& routes)
      : inner_(std::move(inner)), upstream_(upstream), certificate_(certificate), routes_(routes) {}
  Task<Result<std::unique_ptr<runtime::Connection>>> accept() override {
    CO_TRY(auto accepted, co_await inner_->accept());
    co_return std::make_unique<RoutedConnection>(std::move(accepted), upstream_, certificate_, routes_);
  }
  runtime::Endpoint local() const override { return inner_->local(); }
  void close() override { inner_->close(); }
  void replace_tls(runtime::TlsServerOptions tls) override { inner_->replace_tls(std::move(tls)); }

 private:
  std::unique_ptr<Listener> inner_;
  Upstream& upstream_;
  Certificate certificate_;
  Routes& routes_;
};

}  // namespace

std::unique_ptr<runtime::Listener> with_routes(std::unique_ptr<runtime::Listener> listener, Upstream& upstream, Certificate certificate,
                                               Routes& routes) {
  return std::make_unique<RoutedListener>(std::move(listener), upstream, certificate, routes);
}

}  // namespace skidpad::driver::proxy
