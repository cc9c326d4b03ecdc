#include "harness/operators/disturbances/disturber.hpp"

namespace skidpad::operators::disturbances {
namespace {

class NodeRestarts final : public Disturber {
 public:
  explicit NodeRestarts(const DisturberScene& scene) : Disturber(scene, calls::Effect::hold_after) {}

 private:
  Task<Result<void>> disturb() override {
    CO_TRY(auto pods, co_await caller());
    CO_TRY(co_await stop("power_off", std::move(pods)));
    co_await run_.runtime.sleep_for(duration_or(usual_duration));
    co_return co_await await_comeback();
  }
};

constexpr Kind node_restarts_kind{
    {.word = "node_restarts",
     .about = "the write takes effect, and the controller's node loses power for `duration`",
     .in_production = "A controller can stop between any two writes: in a rollout, by an eviction, out of memory, or with its node.",
     .in_words = [](const scenario::Disturbance& it,
                    const std::string& point) { return "the node of " + it.process + " restarts after " + point; },
     .duration = Key::optional,
     .cuts_power = true,
     .needs_own_cluster = true},
    make_disturber<NodeRestarts>};

}  // namespace

const scenario::DisturbanceKind node_restarts{&node_restarts_kind};

}  // namespace skidpad::operators::disturbances
