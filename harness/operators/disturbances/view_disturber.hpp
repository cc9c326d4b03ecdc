/// @file view_disturber.hpp
/// Base class for the disturbances of lists and watches, which last until a step is at rest.
#pragma once

#include "harness/operators/disturbances/disturber.hpp"

namespace skidpad::operators {

class ViewDisturber : public Disturber {
 public:
  explicit ViewDisturber(const DisturberScene& scene);

  Task<void> begin_step(std::uint32_t step) override;
  bool is_under_way() const override { return is_begun() && rested_.is_set(); }
  bool go_on_at_rest() override;

 protected:
  using Withheld = driver::proxy::LaggingView::Withheld;
  /// Stalled watches resume if a step has had no event for stall_quiet_max, or has not ended after stalled_step_max, because the step may
  /// be waiting for the controller.
  static constexpr Duration stall_quiet_max = std::chrono::seconds(15), stalled_step_max = std::chrono::minutes(1);

  /// Waits for the first event that the stalled watches withhold, and records the disturbance.
  Task<Result<void>> begin_stall();
  /// Waits until the step is at rest, or one of the limits above is reached.
  Task<void> await_rest_while_stalled();
  /// Ends the stall, and waits until the controller watches again.
  Task<Result<void>> end_stall(Withheld events);

  driver::proxy::Lag& lag_;
  runtime::Event rested_;

 private:
  Instant step_began_{};
};

}  // namespace skidpad::operators
