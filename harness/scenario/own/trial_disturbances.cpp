#include "harness/scenario/own/trial_disturbances.hpp"

#include "harness/scenario/own/disturber.hpp"
#include "harness/scenario/own/own_controllers.hpp"

namespace skidpad::scenario {
namespace {

class AllDisturbers final : public TrialDisturbances {
 public:
  explicit AllDisturbers(RunContext& run) : run_(run) {
    for (const Disturbance& wanted : run.plan.scenario.trial.value().disturb) {
      const std::string id = "disturbance-" + std::to_string(disturbers_.size() + 1);
      tasks_.spawn(id, disturbers_.emplace_back(run, calls_of(wanted.process), in_force_, wanted, id).run());
    }
  }

  driver::proxy::Interceptor interceptor_of(const std::string& controller) override { return std::bind_front(&TrialCalls::serve, &calls_of(controller)); }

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

  RunContext& run_;
  fault::InForce in_force_;
  std::map<std::string, TrialCalls> calls_;
  std::list<Disturber> disturbers_;
  runtime::StopState unstoppable_;
  runtime::TaskGroup tasks_{unstoppable_};
};

}  // namespace

std::unique_ptr<TrialDisturbances> TrialDisturbances::make(RunContext& run) { return run.plan.scenario.trial ? std::make_unique<AllDisturbers>(run) : nullptr; }

TrialDisturbances* TrialDisturbances::of(const RunContext& run) { return run.own == nullptr ? nullptr : run.own->disturbances(); }

}  // namespace skidpad::scenario
