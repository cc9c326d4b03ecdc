#include "harness/operators/disturbances/view_disturber.hpp"

#include "harness/check/describe.hpp"

namespace skidpad::operators {

ViewDisturber::ViewDisturber(const DisturberScene& scene)
    : Disturber(scene, calls::Effect::none), lag_(calls_.view().add(wanted_.resource.value_or(""))) {
  point_.lag = &lag_;
}

Task<void> ViewDisturber::begin_step(std::uint32_t step) {
  step_began_ = run_.runtime.now();
  co_await Disturber::begin_step(step);
  if (step <= wanted_.last_step() || point_.looks_back) co_return;
  rested_.set();
  if (lag_.events == 0) let_go();
}

bool ViewDisturber::go_on_at_rest() {
  if (!is_begun()) return false;
  const bool holds_up_deletion = hides_step() && !lag_.terminating.empty();
  if (step_ < wanted_.last_step() && !holds_up_deletion) return false;
  rested_.set();
  return true;
}

Task<Result<void>> ViewDisturber::begin_stall() {
  while (lag_.events == 0 && !rested_.is_set()) co_await run_.runtime.sleep_for(poll_interval);
  if (lag_.events == 0) co_return not_disturbed("no watch of " + wanted_.process + " had an event of " + lag_.resource + " to withhold");
  record_begin_on_all_pods({history::Effect::calls_failing});
  co_return runtime::success();
}

Task<void> ViewDisturber::await_rest_while_stalled() {
  const Instant first_event = lag_.last_event;
  const auto given_up = [&] {
    return std::min(std::max(lag_.last_event, step_began_) + stall_quiet_max, std::max(first_event, step_began_) + stalled_step_max);
  };
  while (!rested_.is_set() && run_.runtime.now() < given_up()) co_await run_.runtime.sleep_for(poll_interval);
  rested_.set();
}

Task<Result<void>> ViewDisturber::end_stall(Withheld events) {
  constexpr Duration relist_max = std::chrono::seconds(30);  // the longest backoff of client-go's informers
  calls_.view().end(lag_, events);
  record_by_proxy((events == Withheld::lost ? "dropped " : "delayed ") + check::counted(lag_.events, "event") + " of " + lag_.resource +
                  ", until step " + std::to_string(step_));
  const std::function<bool()> watches_again = [this] { return lag_.expired == 0; };
  co_await wait_until(watches_again, relist_max);
  record_end();
  co_return runtime::success();
}

}  // namespace skidpad::operators
