#include "controllers/bootstrapper/machine_upkeep.hpp"

#include <algorithm>

#include "harness/client/machines/machine_provider_client.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::controllers::bootstrapper {

using runtime::Endpoint;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::success;
using runtime::Task;
using namespace std::chrono_literals;

namespace {

constexpr std::uint16_t etcd_ports[] = {2379, 2380};
constexpr Duration boot_time = 2min;             ///< all machines of a cluster are back within this time after a power cut
constexpr Duration look_interval_booting = 2s;
constexpr Duration ask_interval_max = 1min;
constexpr Duration retry_interval = 5s;          ///< after a disk error; the machine may be unable to serve until the retry

class Upkeep {
 public:
  Upkeep(runtime::Runtime& runtime, MachineUpkeep options)
      : runtime_(runtime), options_(std::move(options)), etcd_knows_(options_.certificates.moved.empty()), bridging_(runtime.stop()) {}

  Task<Result<void>> once() {
    (void)co_await ask_who_moved();
    Result<void> done = renew();
    if (done && !options_.certificates.moved.empty()) done = co_await tell_etcd(runtime_, options_.directory);
    co_return done;
  }

  Task<void> keep() {
    const runtime::Instant booted = runtime_.now() + boot_time;
    runtime::Instant next_renewal = runtime_.now();
    std::string told;
    for (bool moved = false;;) {
      // Renew before asking the provider: the programs that start alongside this one read their certificates now.
      if (moved || runtime_.now() >= next_renewal) {
        const Result<void> done = renew();
        const std::string problem = done ? "" : done.error().message;
        if (!problem.empty() && problem != told) runtime_.log().warning("certificates_not_renewed", {{"error", problem}});
        told = problem;
        next_renewal = runtime_.now() + std::clamp<Duration>(options_.certificates.lifetime / 50, 30s, 1h);
        if (!done && done.error().code == ErrorCode::io) next_renewal = runtime_.now() + retry_interval;
      }
      moved = co_await ask_who_moved();
      if (moved) continue;
      if (!etcd_knows_) {
        auto known = co_await tell_etcd(runtime_, options_.directory);
        etcd_knows_ = known.has_value();
      }
      const bool unsettled = runtime_.now() < booted || !etcd_knows_;
      const runtime::Instant next_question = runtime_.now() + (unsettled ? look_interval_booting : ask_interval_max);
      co_await runtime_.sleep_until(options_.provider.empty() && etcd_knows_ ? next_renewal : std::min(next_renewal, next_question));
    }
  }

 private:
  /// Asks the provider for the changed addresses. Returns whether they differ from the known ones.
  Task<bool> ask_who_moved() {
    if (options_.provider.empty()) co_return false;
    auto server = client::machines::provider_options(runtime_, options_.provider, "");
    if (!server) co_return false;
    server.value().request_timeout = 2s;
    client::machines::MachineProviderClient provider(runtime_, server.value());
    auto moved = co_await provider.moved();
    if (!moved || moved.value() == options_.certificates.moved) co_return false;
    options_.certificates.moved = std::move(moved.value());
    etcd_knows_ = false;
    co_return true;
  }

  Result<void> renew() {
    const MovedAddresses& moved = options_.certificates.moved;
    TRY(const CertificateLook look, renew_node_certificates(runtime_.disk(), runtime_.pki(), runtime_.wall_now(), options_.certificates));
    for (const std::string& path : look.renewed) runtime_.log().info("certificate_renewed", {{"file", path}});
    if (!moved.empty()) {
      if (options_.for_ever) {
        TRY(build_bridges(moved));
      }
      const auto changed = serve_at(runtime_.disk(), options_.directory, runtime_.network().own_address(), moved);
      if (!changed || !changed.value().empty()) etcd_knows_ = false;  // some manifests may have changed despite an error
      if (!changed) return changed.error();
      for (const std::string& path : changed.value()) runtime_.log().info("address_changed", {{"file", path}});
    }
    if (look.unread) return *look.unread;
    if (look.lost.empty()) return success();
    return Error(ErrorCode::not_found, runtime::joined(look.lost, ", ") + ": run out, and the key of the authority is not below " +
                                           runtime::joined(options_.certificates.directories, ", "));
  }

  Result<void> build_bridges(const MovedAddresses& moved) {
    TRY(const std::set<std::string> wanted, addresses_to_bridge(runtime_.disk(), options_.directory, moved));
    for (const auto& [before, now] : moved) {
      if (!bridges_.contains(Endpoint{before, etcd_ports[0]}) && !wanted.contains(before)) continue;
      for (const std::uint16_t port : etcd_ports) {
        std::unique_ptr<Bridge>& bridge = bridges_[Endpoint{before, port}];
        if (bridge) {
          bridge->lead_to(now);
          continue;
        }
        bridge = std::make_unique<Bridge>(runtime_, Endpoint{before, port}, now);
        bridging_.spawn("bridge", bridge->run());
      }
    }
    return success();
  }

  runtime::Runtime& runtime_;
  MachineUpkeep options_;
  bool etcd_knows_;  ///< whether etcd knows the address in this machine's etcd manifest
  std::map<Endpoint, std::unique_ptr<Bridge>> bridges_;
  runtime::TaskGroup bridging_;  ///< declared last, so that it is destroyed before what it uses
};

}  // namespace

Task<Result<void>> keep_machine(runtime::Runtime& runtime, MachineUpkeep options) {
  const bool for_ever = options.for_ever;
  Upkeep upkeep(runtime, std::move(options));
  if (!for_ever) co_return co_await upkeep.once();
  co_await upkeep.keep();
  co_return success();
}

}  // namespace skidpad::controllers::bootstrapper
