#include "harness/operators/disturbances/disturber.hpp"

namespace skidpad::operators::disturbances {
namespace {

class Frozen final : public Disturber {
 public:
  explicit Frozen(const DisturberScene& scene) : Disturber(scene, calls::Effect::hold_after) {}

 private:
  Task<Result<void>> disturb() override {
    CO_TRY(auto pods, co_await caller());
    const Duration lease = controller().lease_duration();
    CO_TRY(co_await strike("stop_process", std::move(pods)));
    point_.rule->held.clear();
    co_await run_.runtime.sleep_for(duration_or(lease + usual_duration));
    const std::function<bool()> is_replaced = [this] {
      return !controller().lacks_leader() && client::name_of(*controller().pods().front()) != point_.call.pod;
    };
    if (!wanted_.duration && controller().pods().size() > 1) co_await wait_until(is_replaced, lease);
    CO_TRY(co_await heal());
    // The old leader gets one Lease duration to notice that it was replaced. After that, a faulty one needs time to make a write.
    if (is_replaced()) co_await run_.runtime.sleep_for(lease + usual_duration);
    co_return runtime::success();
  }
};

constexpr Kind frozen_kind{
    {.word = "frozen",
     .about = "the write takes effect, and the controller is frozen until its Lease has expired",
     .in_production = "A leader can stall for longer than its Lease, such as under CPU throttling or while its virtual machine migrates.",
     .cause = "frozen",
     .in_words = [](const scenario::Disturbance& it,
                    const std::string& point) { return it.process + " is frozen after " + point + it.lasting(); },
     .duration = Key::optional,
     .signals_processes = true},
    make_disturber<Frozen>};

}  // namespace

const scenario::DisturbanceKind frozen{&frozen_kind};

}  // namespace skidpad::operators::disturbances
