#include "harness/fault/clock_fault.hpp"

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {
namespace {

using namespace std::chrono_literals;

constexpr char heartbeats[] = "kube-node-lease";
/// A heartbeat comes every 10 s with the timers of stock Kubernetes.
constexpr Duration heartbeat_time_max = 40s;
constexpr Duration clock_look_interval = 250ms;

class ClockFault final : public Fault {
 public:
  ClockFault(Scene scene, Duration offset, std::vector<TargetMachine> targets) : scene_(scene), offset_(offset), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override { co_return co_await set(offset_); }
  bool can_heal() const override { return true; }
  /// Tokens that an API server issued meanwhile are not valid before their time has come. Those of a young cluster are not due for renewal yet.
  Duration lingers(std::optional<Duration> cluster_age) const override {
    constexpr Duration token_renewed_after = std::chrono::minutes(47);  // four fifths of an hour, less a jitter
    return cluster_age && *cluster_age + offset_ < token_renewed_after ? Duration::zero() : std::max(offset_, Duration::zero());
  }
  Task<Result<void>> heal() override { co_return co_await set(Duration::zero()); }

  Task<Sighting> witness() override {
    Sighting sighting;
    sighting.witness = "heartbeats";
    sighting.independent = true;  // written by the machine's kubelet, read from the API
    const runtime::Instant due = scene_.driver.runtime().now() + heartbeat_time_max;
    while (!sighting.confirmed && scene_.driver.runtime().now() < due) {
      co_await scene_.driver.runtime().sleep_for(clock_look_interval);
      sighting.evidence.clear();
      sighting.confirmed = true;
      for (const TargetMachine& target : targets_) {
        auto lease = co_await scene_.admin.get(client::types::leases, heartbeats, target.name);
        runtime::WallTime renewed{};
        const bool known = lease && runtime::parse_rfc3339(runtime::text_at(lease.value(), {"spec", "renewTime"}), renewed);
        const Duration off = known ? renewed - scene_.driver.runtime().wall_now() : Duration::zero();
        // The heartbeat is some seconds old when it is read.
        sighting.confirmed = sighting.confirmed && known && std::chrono::abs(off - offset_) <= std::chrono::abs(offset_) / 2;
        sighting.evidence += (sighting.evidence.empty() ? "" : "; ") + target.name + (known ? "'s last heartbeat is of " + runtime::format_rfc3339(renewed) : " has no heartbeat");
      }
    }
    co_return sighting;
  }

 private:
  Task<Result<void>> set(Duration offset) {
    Result<void> done = runtime::success();
    for (const TargetMachine& target : targets_) {
      auto changed = co_await scene_.driver.machines().set_clock(target.name, offset);
      const bool gone = !changed && changed.error().code == runtime::ErrorCode::not_found;  // replaced meanwhile
      if (!changed && !gone && done) done = changed.error();
    }
    co_return done;
  }

  Scene scene_;
  Duration offset_;
  std::vector<TargetMachine> targets_;
};

}  // namespace

std::unique_ptr<Fault> make_clock_fault(Scene scene, Duration offset, std::vector<TargetMachine> targets) {
  return std::make_unique<ClockFault>(scene, offset, std::move(targets));
}

namespace types {

FaultType clock_jump() {
  return {.word = "clock_jump",
          .about = "the node's wall clock is wrong, for all its programs",
          .lasts = Lasts::always_for_a_time,
          .keys = {Key{"offset", Need::required, "how far it is ahead of the true time", language::SpanRule{}},
                   Key{"behind", Need::optional, "true: it is behind by that much instead", language::FlagRule{}, false}},
          .needs = driver::Capability::set_clocks,
          .effects = {history::Effect::member_slowed},
          .make = [](Order order) {
            const int sign = order.settings.flag("behind") ? -1 : 1;
            return make_clock_fault(order.scene, order.resolved(*order.settings.span("offset")) * sign, std::move(order.targets));
          }};
}

}  // namespace types

}  // namespace skidpad::fault
