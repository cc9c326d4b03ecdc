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
  ClockFault(Scene scene, Duration offset, std::vector<TargetMachine> targets, std::string program) : scene_(scene), offset_(offset), targets_(std::move(targets)), program_(std::move(program)) {}

  Task<Result<void>> inject() override { return set(offset_); }
  bool can_heal() const override { return true; }
  /// Tokens that an API server issued meanwhile are not valid before their time has come. Those of a young cluster are not due for renewal yet.
  Duration lingers(std::optional<Duration> cluster_age) const override {
    if (!program_.empty()) return Duration::zero();
    constexpr Duration token_renewed_after = std::chrono::minutes(47);  // four fifths of an hour, less a jitter
    Duration ahead = offset_;
    for (const TargetMachine& target : targets_) ahead = std::max(ahead, offset_ + offsets().sum(clock_of(target)));
    return cluster_age && *cluster_age + ahead < token_renewed_after ? Duration::zero() : std::max(ahead, Duration::zero());
  }
  Task<Result<void>> heal() override { return set(Duration::zero()); }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = program_.empty() ? "heartbeats" : "its Lease";
    confirmation.independent = true;  // written by whoever has that clock, read from the API
    const runtime::Instant due = scene_.driver.runtime().now() + heartbeat_time_max;
    while (!confirmation.confirmed && scene_.driver.runtime().now() < due) {
      co_await scene_.driver.runtime().sleep_for(clock_look_interval);
      confirmation.evidence.clear();
      confirmation.confirmed = true;
      if (program_.empty()) {
        for (const TargetMachine& target : targets_) co_await read_time(heartbeats, target.name, is_off_by(target), confirmation);
      } else {
        co_await read_time("kube-system", program_, is_off_by(targets_.front()), confirmation);
      }
    }
    co_return confirmation;
  }

 private:
  Overlaps<Duration>& offsets() const { return scene_.in_force.clock_offsets; }
  std::string clock_of(const TargetMachine& target) const { return program_.empty() ? target.name : target.name + "/" + program_; }
  /// By all faults; a program's clock goes by its machine's.
  Duration is_off_by(const TargetMachine& target) const { return offsets().sum(target.name) + (program_.empty() ? Duration::zero() : offsets().sum(clock_of(target))); }

  Task<void> read_time(const char* namespace_name, std::string holder, Duration expected, Confirmation& confirmation) {
    auto lease = co_await scene_.admin.get(client::types::leases, namespace_name, holder);
    runtime::WallTime renewed{};
    const bool known = lease && runtime::parse_rfc3339(runtime::text_at(lease.value(), {"spec", "renewTime"}), renewed);
    const Duration off = known ? renewed - scene_.driver.runtime().wall_now() : Duration::zero();
    // The heartbeat is some seconds old when it is read.
    confirmation.confirmed = confirmation.confirmed && known && std::chrono::abs(off - expected) <= std::chrono::abs(offset_) / 2;
    confirmation.evidence += (confirmation.evidence.empty() ? "" : "; ") + holder + (known ? "'s last heartbeat is of " + runtime::format_rfc3339(renewed) : " has no heartbeat");
  }

  Task<Result<void>> set(Duration offset) {
    Result<void> done = runtime::success();
    for (const TargetMachine& target : targets_) {
      const std::string clock = clock_of(target);
      const runtime::Mutex::Held held = co_await offsets().lock(clock);
      offsets().put(clock, scene_.fault_id, offset);
      auto changed = co_await scene_.driver.machines().set_clock(target.name, offsets().sum(clock), program_);
      const bool gone = !changed && changed.error().code == runtime::ErrorCode::not_found;  // replaced meanwhile
      if (!changed && !gone && done) done = changed.error();
    }
    co_return done;
  }

  Scene scene_;
  Duration offset_;
  std::vector<TargetMachine> targets_;
  std::string program_;
};

std::vector<Key> keys_of_a_jump() {
  return {Key{"offset", Need::required, "how far it is ahead of the true time", language::SpanRule{}},
          Key{"behind", Need::optional, "true: it is behind by that much instead", language::FlagRule{}, false}};
}

std::unique_ptr<Fault> make_jump(Order order) {
  const int sign = order.settings.flag("behind") ? -1 : 1;
  return make_clock_fault(order.scene, order.resolved(*order.settings.span("offset")) * sign, std::move(order.targets), std::move(order.program));
}

std::optional<Objection> needs_a_leader(const Circumstances& given) {
  if (given.process == "kube_scheduler" || given.process == "kube_controller_manager" || given.controllers.contains(given.process)) return std::nullopt;
  return Objection{"process", std::string(given.process) + " has no Lease that would show its time; expected a controller, kube_controller_manager or kube_scheduler"};
}

}  // namespace

std::unique_ptr<Fault> make_clock_fault(Scene scene, Duration offset, std::vector<TargetMachine> targets, std::string program) {
  return std::make_unique<ClockFault>(scene, offset, std::move(targets), std::move(program));
}

namespace types {

FaultType clock_jump() {
  return {.word = "clock_jump",
          .about = "the node's wall clock is wrong, for all its programs",
          .details = "Overlapping offsets add up.",
          .witness = "the timestamps of node heartbeats",
          .during_creation = true,
          .lasts = Lasts::always_for_a_time,
          .keys = keys_of_a_jump(),
          .needs = driver::Capability::set_clocks,
          .effects = {history::Effect::member_slowed, history::Effect::clock_wrong},
          .make = make_jump};
}

FaultType process_clock_jump() {
  return {.word = "process_clock_jump",
          .about = "the wall clock is wrong for one controller, the scheduler or the controller-manager alone; the target has to include its leader; only on `sim`",
          .details = "Overlapping offsets add up.",
          .witness = "the timestamp in the process's Lease",
          .takes_process = true,
          .lasts = Lasts::always_for_a_time,
          .keys = keys_of_a_jump(),
          .needs = driver::Capability::set_clocks_of_programs,
          .effects = {history::Effect::clock_wrong},
          .object = needs_a_leader,
          .make = make_jump};
}

}  // namespace types

}  // namespace skidpad::fault
