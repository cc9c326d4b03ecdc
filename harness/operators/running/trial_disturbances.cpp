#include "harness/operators/running/trial_disturbances.hpp"

#include "harness/operators/running/disturber.hpp"
#include "harness/scenario/own/own_controllers.hpp"

namespace skidpad::operators {
namespace {

class AllDisturbers final : public TrialDisturbances {
 public:
  explicit AllDisturbers(scenario::RunContext& run) : run_(run) {
    for (const scenario::Disturbance& wanted : run.plan.scenario.trial.value().disturb) {
      const std::string id = "disturbance-" + std::to_string(disturbers_.size() + 1);
      tasks_.spawn(id, disturbers_.emplace_back(run, calls_of(wanted.process), in_force_, wanted, id).run());
    }
    run.own->intercept_with([this](const std::string& controller) { return std::bind_front(&TrialCalls::serve, &calls_of(controller)); });
  }

  Task<void> begin_step(std::uint32_t step) override {
    for (Disturber& each : disturbers_) co_await each.begin_step(step);
  }
  bool is_under_way() const override { return std::ranges::any_of(disturbers_, &Disturber::is_under_way); }
  bool go_on_at_rest() override { return std::ranges::any_of(disturbers_, &Disturber::go_on_at_rest); }  // one at a time
  bool hides_step() const override { return std::ranges::any_of(disturbers_, &Disturber::hides_step); }

  Task<void> end() override {
    tasks_.kill();
    for (Disturber& each : disturbers_) co_await each.take_back();
  }

 private:
  TrialCalls& calls_of(const std::string& controller) { return calls_.try_emplace(controller, run_.runtime, run_.admin).first->second; }

  scenario::RunContext& run_;
  fault::InForce in_force_;
  std::map<std::string, TrialCalls> calls_;
  std::list<Disturber> disturbers_;
  runtime::StopState unstoppable_;
  runtime::TaskGroup tasks_{unstoppable_};
};

}  // namespace

std::unique_ptr<TrialDisturbances> TrialDisturbances::make(scenario::RunContext& run) { return run.plan.scenario.trial && run.own != nullptr ? std::make_unique<AllDisturbers>(run) : nullptr; }

}  // namespace skidpad::operators
