/// @file skip_time_fault.cpp
/// Lets hours or days pass in an idle cluster without simulating its heartbeats.
/// Promise: leaders stay leaders and nodes stay Ready; dates, lifetimes and long waits count the skipped time in full.
/// Not modelled: periodic work during the skipped time. It happens once after each leap.
#include "harness/fault/fault_type.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::fault {
namespace {

/// A kubelet may renew its certificate when only a tenth of its life is left.
constexpr int leaps_in_a_lifetime = 20;

class SkipTimeFault final : public LastingFault {
 public:
  explicit SkipTimeFault(const Order& order)
      : scene_(order.scene),
        length_(order.resolved(order.settings.span("by").value())),
        leap_max_(std::min(order.spec.certificate_lifetime, order.spec.authority_lifetime) / leaps_in_a_lifetime),
        routine_(std::max(order.spec.timers.node_monitor_grace_period, order.spec.timers.leader_lease_duration)) {}

  Task<Result<void>> inject() override {
    runtime::sim::World& world = *scene_.driver.simulated_world();
    const runtime::Instant end = world.now() + length_;
    ends_ = world.wall_now() + length_;
    const Duration catching_up = 2 * routine_;  // long waits that a leap has ended fire halfway through this time
    while (world.now() + catching_up < end) {
      world.skip(std::min(leap_max_, end - catching_up - world.now()), routine_);
      co_await world.sleep_for(catching_up);
    }
    co_await world.sleep_until(end);
    co_return runtime::success();
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation{.witness = "heartbeats", .independent = true};
    client::ListOptions of_nodes;
    of_nodes.namespace_name = "kube-node-lease";
    const auto heartbeats = co_await scene_.admin.list(client::types::leases, std::move(of_nodes));
    if (!heartbeats) {
      confirmation.evidence = heartbeats.error().message;
      co_return confirmation;
    }
    runtime::WallTime newest{};
    for (const auto& heartbeat : heartbeats.value().items) {
      newest = std::max(newest, client::time_at(*heartbeat, {"spec", "renewTime"}).value_or(newest));
    }
    confirmation.confirmed = newest >= ends_ - routine_;
    confirmation.evidence = "the newest is of " + runtime::format_rfc3339(newest);
    co_return confirmation;
  }

 private:
  Scene scene_;
  Duration length_, leap_max_;
  Duration routine_;  ///< the longest timeout for any heartbeat
  runtime::WallTime ends_;
};

std::optional<Objection> needs_all_nodes(const Circumstances& given) {
  if (given.target.choice == language::Target::Choice::all_nodes) return std::nullopt;
  return Objection{"target", "time passes everywhere; expected all_nodes"};
}

}  // namespace

namespace types {

FaultType skip_time() {
  return {.word = "skip_time",
          .about = "hours or days pass in an idle cluster, at next to no cost; only on `sim`",
          .details =
              "All clocks jump forward in steps of at most a twentieth of the certificate lifetime, and the cluster runs for two "
              "`node_monitor_grace_period` after each step. Events expire, long waits end, and periodic work runs once per step. Leaders "
              "keep their Leases, nodes stay Ready, and etcd keeps leases of up to a minute."
              " The fault must come first or have `when: recovered`, which also waits for idle controllers, and the next fault needs "
              "`when: recovered`. Skipped time does not count towards the recovery time, the deadline or the blast radius; the report "
              "draws it as one minute.",
          .witness = "the timestamps of node heartbeats",
          .keys = {Key{"by", Need::required, "how much time passes", language::SpanRule{}}},
          .needs = driver::Capability::skip_time,
          .effects = {history::Effect::time_skipped},
          .object = needs_all_nodes,
          .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<SkipTimeFault>(order); }};
}

}  // namespace types

}  // namespace skidpad::fault
