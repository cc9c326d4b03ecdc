#include "harness/operators/disturbances/trial_disturbances.hpp"

#include "harness/scenario/own/own_controllers.hpp"

namespace skidpad::operators {

TrialDisturbances::TrialDisturbances(scenario::RunContext& run) : run_(run) {
  if (!run.plan.scenario.trial || run.own == nullptr) return;
  for (const scenario::Disturbance& wanted : run.plan.scenario.trial->disturb) {
    const std::string id = "disturbance-" + std::to_string(disturbers_.size() + 1);
    disturbers_.push_back(disturbances::kind_of(wanted.how).make({run, calls_of(wanted.process), in_force_, wanted, id}));
    tasks_.spawn(id, disturbers_.back()->run());
  }
  run.own->intercept_with([this](const std::string& controller) { return std::bind_front(&TrialCalls::serve, &calls_of(controller)); });
}

Task<void> TrialDisturbances::begin_step(std::uint32_t step) {
  for (const auto& each : disturbers_) co_await each->begin_step(step);
}

bool TrialDisturbances::is_under_way() const { return std::ranges::any_of(disturbers_, &Disturber::is_under_way); }
bool TrialDisturbances::go_on_at_rest() { return std::ranges::any_of(disturbers_, &Disturber::go_on_at_rest); }  // one at a time
bool TrialDisturbances::hides_step() const { return std::ranges::any_of(disturbers_, &Disturber::hides_step); }

Task<void> TrialDisturbances::end() {
  tasks_.kill();
  for (const auto& each : disturbers_) co_await each->take_back();
}

}  // namespace skidpad::operators
