#include "harness/check/describe.hpp"
#include "harness/driver/shows_load.hpp"
#include "harness/operators/disturbances/view_disturber.hpp"
#include "harness/operators/running/idle_clock.hpp"

namespace skidpad::operators::disturbances {
namespace {

class OldView final : public ViewDisturber {
 public:
  explicit OldView(const DisturberScene& scene) : ViewDisturber(scene) { point_.looks_back = true; }

 private:
  Task<Result<void>> disturb() override {
    if (lag_.revision.empty()) co_return not_disturbed("the API server did not tell its revision");
    co_await rested_.wait();
    if (controller().pods().empty()) co_return not_disturbed(wanted_.process + " has no pod to restart");
    CO_TRY(co_await stop("kill_process", controller().pods()));
    lag_.is_on = true;
    CO_TRY(co_await await_comeback());
    co_await let_controller_act();
    record_end();
    if (!lag_.failure.empty()) co_return not_disturbed(lag_.failure);
    if (lag_.reads == 0) {
      co_return not_disturbed(wanted_.process + " did not list or watch " + wanted_.resource.value_or("anything") + " after its restart");
    }
    const std::string behind = " showed revision " + lag_.revision + ", " + check::counted(lag_.events, "event") + " behind";
    record_by_proxy(lag_.old_lists == 0 ? wanted_.process + " asked only for current lists"
                                        : check::counted(lag_.old_lists, "list") + behind);
    co_return runtime::success();
  }

  /// Waits until the controller has made no new call for a while; twice as long if it has not written yet. Time in which a process
  /// computes, or waits for a core, does not count.
  Task<void> let_controller_act() const {
    constexpr Duration tick = std::chrono::milliseconds(250), quiet_needed = std::chrono::seconds(2),
                       old_view_max = std::chrono::seconds(30);
    auto* const load = dynamic_cast<driver::ShowsLoad*>(&run_.driver);
    const TrialCalls::Activity& last = calls_.activity;
    IdleClock quiet, waited;
    while (quiet.idle() < (last.write > last.watch ? 1 : 2) * quiet_needed && waited.idle() < old_view_max) {
      const Instant before = run_.runtime.now();
      co_await run_.runtime.sleep_for(tick);
      const std::vector<std::int64_t> busy = load != nullptr ? load->busy_processes() : std::vector<std::int64_t>();
      for (IdleClock* const clock : {&quiet, &waited}) clock->pass(tick, busy);
      if (lag_.reads == 0 || last.new_work >= before) quiet = {};
    }
  }
};

constexpr Kind old_view_kind{
    {.word = "old_view",
     .about = "when step `until` is at rest, the controller restarts, and its caches show the cluster as it was just before the call, as "
              "behind a lagging API server. They catch up when it has acted. Reads without a resource version stay current",
     .in_production = "A restarted controller may fill its caches from an API server that lags behind the others, and see a state again "
                      "that it has already handled. A UID precondition keeps a delete from hitting a newer object. A client that prefers "
                      "streaming lists is exposed to this only where the server lacks them.",
     .cause = "old_view",
     .in_words =
         [](const scenario::Disturbance& it, const std::string& point) {
  return it.process + " restarts after step " + std::to_string(it.last_step()) + " with a view" +
         (it.resource ? " of " + *it.resource : "") + " from before " + point;
},
     .call = Key::optional,
     .resource = Key::optional,
     .until = Key::optional,
     .signals_processes = true},
    make_disturber<OldView>};

}  // namespace

const scenario::DisturbanceKind old_view{&old_view_kind};

}  // namespace skidpad::operators::disturbances
