/// @file following_runtime.hpp
/// The harness's runtime. It redirects connections from a machine's planned address to its current one, so code that watches a cluster need
/// not know that machines have moved. The cluster itself gets no such help.
/// Limit: connections only. Certificates are verified against the planned address.
#pragma once

#include <map>
#include <set>

#include "harness/runtime/runtime.hpp"

namespace skidpad::driver {

class FollowingRuntime final : public runtime::Runtime {
 public:
  explicit FollowingRuntime(runtime::Runtime& real) : real_(real), network_(real) {}
  /// From now on, connections to `planned` go to `now`.
  void follow(const std::string& planned, const std::string& now) { network_.moved[planned] = now; }
  /// Like follow(), for a replacement machine, whose certificates name only its own address.
  void follow_replacement(const std::string& planned, const std::string& now) {
    follow(planned, now);
    network_.replaced.insert(planned);
  }

  runtime::Instant now() const override { return real_.now(); }
  runtime::TimerQueue& timers() override { return real_.timers(); }
  runtime::WallTime wall_now() const override { return real_.wall_now(); }
  runtime::Random& random() override { return real_.random(); }
  runtime::Network& network() override { return network_; }
  runtime::Disk& disk() override { return real_.disk(); }
  runtime::Processes& processes() override { return real_.processes(); }
  runtime::Pki& pki() override { return real_.pki(); }
  runtime::Log& log() override { return real_.log(); }
  runtime::StopState& stop() override { return real_.stop(); }
  std::string host_name() const override { return real_.host_name(); }
  std::string environment(const std::string& name) const override { return real_.environment(name); }

 private:
  class FollowingNetwork final : public runtime::Network {
   public:
    explicit FollowingNetwork(runtime::Runtime& real) : real_(real) {}
    runtime::Task<runtime::Result<std::unique_ptr<runtime::Connection>>> connect(runtime::ConnectOptions options) override;
    runtime::Result<std::unique_ptr<runtime::Listener>> listen(runtime::ListenOptions options) override {
      return real_.network().listen(std::move(options));
    }
    runtime::Result<std::unique_ptr<runtime::DatagramSocket>> open_datagram(runtime::Endpoint at) override {
      return real_.network().open_datagram(std::move(at));
    }
    runtime::Task<runtime::Result<std::vector<std::string>>> resolve(std::string host) override {
      return real_.network().resolve(std::move(host));
    }
    bool has_http2() const override { return real_.network().has_http2(); }
    std::string own_address() const override { return real_.network().own_address(); }
    runtime::Result<void> add_local_address(const std::string& address) override { return real_.network().add_local_address(address); }
    runtime::Result<void> remove_local_address(const std::string& address) override {
      return real_.network().remove_local_address(address);
    }

    std::map<std::string, std::string> moved;  ///< by planned address
    std::set<std::string> replaced;  ///< the planned addresses whose machine was replaced

   private:
    runtime::Runtime& real_;
  };

  runtime::Runtime& real_;
  FollowingNetwork network_;
};

}  // namespace skidpad::driver
