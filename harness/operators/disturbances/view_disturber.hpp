/// @file view_disturber.hpp
/// What the disturbances of lists and watches share: they last until a step is at rest.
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
  /// Stalled watches go on if a step has no event for so long, or no end, because it may wait for the controller.
  static constexpr Duration stall_quiet_max = std::chrono::seconds(15), stalled_step_max = std::chrono::minutes(1);

  /// Waits for the first event that the stalled watches withhold, and records the disturbance.
  Task<Result<void>> begin_stall();
  /// Or until a limit above.
  Task<void> await_rest_while_stalled();
  /// Until the controller watches again.
  Task<Result<void>> end_stall(Withheld events);

  driver::proxy::Lag& lag_;
  runtime::Event rested_;

 private:
  Instant step_began_{};
};

}  // namespace skidpad::operators
