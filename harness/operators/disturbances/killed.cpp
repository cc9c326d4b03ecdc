#include "harness/operators/disturbances/disturber.hpp"

namespace skidpad::operators::disturbances {
namespace {

class Killed final : public Disturber {
 public:
  explicit Killed(const DisturberScene& scene) : Disturber(scene, calls::Effect::hold_after) {}

 private:
  Task<Result<void>> disturb() override {
    CO_TRY(auto pods, co_await caller());
    CO_TRY(co_await stop("kill_process", std::move(pods)));
    co_return co_await await_comeback();
  }
};

constexpr Kind killed_kind{
    {.word = "killed",
     .about = "the write takes effect, and the controller is killed before it gets the response. Its Lease is released, so that the trial "
              "need not wait for it to expire",
     .in_production = "A controller can stop between any two writes: in a rollout, by an eviction, out of memory, or with its node.",
     .in_words = [](const scenario::Disturbance& it, const std::string& point) { return it.process + " is killed after " + point; },
     .signals_processes = true},
    make_disturber<Killed>};

}  // namespace

const scenario::DisturbanceKind killed{&killed_kind};

}  // namespace skidpad::operators::disturbances
