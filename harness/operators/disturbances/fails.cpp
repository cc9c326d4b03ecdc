#include "harness/operators/disturbances/disturber.hpp"

namespace skidpad::operators::disturbances {
namespace {

class Fails final : public Disturber {
 public:
  explicit Fails(const DisturberScene& scene) : Disturber(scene, calls::Effect::failing) {}

 private:
  /// Whether the controller's client library may hide the error. client-go and the bundled controllers' client return it to their caller at
  /// once.
  bool may_hide_error() const {
    return run_.plan.scenario.controllers.find_own(wanted_.process) != nullptr &&
           point_.user_agent.find(") kubernetes/") == std::string::npos;
  }

  /// Fails the library's retries too, or the controller's own code would never see the error. fabric8 retries a call ten times, with pauses
  /// of up to 3.2 s.
  Task<void> refuse_repeats() {
    constexpr int repeats_max = 10;
    constexpr Duration pause_max = std::chrono::milliseconds(4500);
    // A first retry that comes later than this is the controller's own, unless its library is known to retry.
    const Duration first_pause_max = point_.user_agent.starts_with("fabric8") ? pause_max : std::chrono::milliseconds(500);
    point_.rule->repeats_until = Instant::max();
    int refused = 0;
    const std::function<bool()> is_repeated = [this, &refused] { return point_.refusals > refused; };
    while (is_repeated() && point_.refusals <= repeats_max) {
      refused = point_.refusals;
      co_await wait_until(is_repeated, refused == 1 ? first_pause_max : pause_max);
    }
  }

  Task<Result<void>> disturb() override {
    record_spoiled("500");
    if (!wanted_.duration && may_hide_error()) co_await refuse_repeats();
    else co_await run_.runtime.sleep_for(duration_or(poll_interval));
    record_end();
    co_return runtime::success();
  }
};

constexpr Kind fails_kind{
    {.word = "fails",
     .about = "the write, get or list has no effect, and gets status 500; so do up to ten repeats by a client library such as fabric8",
     .in_production = "Any call can fail, such as while an API server, etcd or a webhook restarts.",
     .in_words = [](const scenario::Disturbance& it,
                    const std::string& point) { return it.process + " gets an error for " + point + it.lasting(); },
     .duration = Key::optional},
    make_disturber<Fails>};

}  // namespace

const scenario::DisturbanceKind fails{&fails_kind};

}  // namespace skidpad::operators::disturbances
