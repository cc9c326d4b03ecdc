#include "harness/operators/disturbances/disturber.hpp"

namespace skidpad::operators::disturbances {
namespace {

class EtcdRestarts final : public Disturber {
 public:
  explicit EtcdRestarts(const DisturberScene& scene) : Disturber(scene, calls::Effect::hold_after) {}

 private:
  Task<Result<void>> disturb() override {
    CO_TRY(co_await strike("kill_process", Pods()));
    point_.rule->held.clear();
    const Instant due = run_.runtime.now() + comeback_max;
    for (std::string revision; revision.empty() && run_.runtime.now() < due;) {
      co_await run_.runtime.sleep_for(std::chrono::milliseconds(500));
      revision = co_await calls_.revision();
    }
    const std::function<bool()> is_sound = [this] { return run_.view->is_api_sound() && !run_.view->is_controller_restarting(); };
    co_await wait_until(is_sound, comeback_max);
    co_return runtime::success();
  }
};

constexpr Kind etcd_restarts_kind{
    {.word = "etcd_restarts",
     .about = "the write takes effect, and all etcd members are killed before the controller gets the response",
     .in_production = "Any call can fail, such as while an API server, etcd or a webhook restarts.",
     .in_words = [](const scenario::Disturbance& it,
                    const std::string& point) { return "etcd restarts after " + it.process + " calls " + point; },
     .signals_processes = true,
     .needs_own_cluster = true},
    make_disturber<EtcdRestarts>};

}  // namespace

const scenario::DisturbanceKind etcd_restarts{&etcd_restarts_kind};

}  // namespace skidpad::operators::disturbances
