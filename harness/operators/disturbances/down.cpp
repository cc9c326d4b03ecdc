#include "harness/check/describe.hpp"
#include "harness/operators/disturbances/view_disturber.hpp"
#include "harness/operators/trials/call_points.hpp"

namespace skidpad::operators::disturbances {
namespace {

class Down final : public ViewDisturber {
 public:
  using ViewDisturber::ViewDisturber;
  bool hides_step() const override { return lag_.is_on; }

 private:
  /// The controller is killed only after the step: a process that restarts without an API would crash, and its webhooks would refuse the
  /// step.
  Task<Result<void>> disturb() override {
    point_.holds_writes = true;
    record_begin_on_all_pods({history::Effect::process_ended});
    co_await await_rest_while_stalled();
    if (controller().pods().empty()) co_return not_disturbed(wanted_.process + " has no pod to stop");
    if (!lag_.is_on) co_return not_disturbed("the next step began before " + wanted_.process + " had missed anything");
    Pods alive = co_await pods_with_a_process();
    if (!alive.empty()) {
      CO_TRY(co_await stop("kill_process", std::move(alive)));
    }
    record_by_proxy(wanted_.process + " made no write in step " + std::to_string(wanted_.step) + ", and missed " +
                    check::counted(lag_.events, "event"));
    let_go();
    co_return co_await await_comeback();
  }

  /// The step may have removed a pod's machine, and the replacement pod may not have started yet.
  Task<Pods> pods_with_a_process() const {
    // On an existing cluster, a node that the provider does not know may still be running.
    if (run_.driver.existing() != nullptr) co_return controller().pods();
    Pods alive;
    for (const client::ObjectPointer& pod : controller().pods()) {
      if (runtime::text_at(*pod, {"status", "phase"}) != "Running") continue;
      const std::string node = runtime::text_at(*pod, {"spec", "nodeName"});
      const auto machine = co_await run_.driver.machines().get(node);
      const bool is_lost = machine ? machine.value().state != client::machines::MachineState::running
                                   : machine.error().code == runtime::ErrorCode::not_found;
      if (!is_lost) alive.push_back(pod);
    }
    co_return alive;
  }
};

/// One trial for each step that makes a controller write. The controller is most likely to miss objects that are deleted while it is down.
void plan_down(const CallPoints& points, const AddTrial& add) {
  std::set<std::pair<std::string, std::uint32_t>> active;
  for (const CallPoint& point : points.changes) {
    if (point.at.step == 0 || !point.is_reliable || !active.emplace(point.at.process, point.at.step).second) continue;
    const auto removes_input = [&points](const auto& change) { return change.second.removes && points.inputs.contains(change.first); };
    const bool deletes = points.changed.contains(point.at.step) && std::ranges::any_of(points.changed.at(point.at.step), removes_input);
    add(deletes ? TrialRank::first : TrialRank::last, {.how = down, .process = point.at.process, .step = point.at.step});
  }
}

constexpr Kind down_kind{
    {.word = "down",
     .about = "the controller gets no event and makes no write during the step, and is killed when the step is quiet. After its restart it "
              "sees only the result",
     .in_production = "A controller is down during every rollout and restart. It gets no event for what was deleted meanwhile, so only a "
                      "finalizer or an owner reference can clean up.",
     .cause = "unseen",
     .in_words = [](const scenario::Disturbance& it, const std::string& point) { return it.process + " is down during " + point; },
     .call = Key::refused,
     .signals_processes = true},
    make_disturber<Down>,
    plan_down};

}  // namespace

const scenario::DisturbanceKind down{&down_kind};

}  // namespace skidpad::operators::disturbances
