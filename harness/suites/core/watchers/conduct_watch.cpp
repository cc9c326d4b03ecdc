#include "harness/suites/core/watchers/conduct_watch.hpp"

#include "harness/check/conduct/election.hpp"
#include "harness/cluster/own_controller.hpp"
#include "harness/scenario/own/call_reader.hpp"
#include "harness/scenario/own/planned_conduct.hpp"
#include "harness/suites/core/watchers/machine_requests_look.hpp"

namespace skidpad::scenario {

ConductWatch::ConductWatch(RunContext& run) : run_(run), recorder_(run.recorder), log_(run.runtime, run.recorder, run.start) {
  for (const auto& [name, conduct] : conducts_of(run.plan.scenario)) {
    controllers_[name].asked = as_recorded(conduct, run.plan.scenario.topology, run.plan.timer_value);
    recorder_.event(run.now(), name, controllers_[name].asked);
  }
  const auto tell = [this](const client::ObjectPointer& node) {
    history::NodeMarks seen{.marks = marks_of_node(*node)};
    if (!seen.marks.empty() || log_.has_told<history::NodeMarks>(client::name_of(*node))) {
      log_.tell(client::name_of(*node), std::move(seen));
    }
  };
  client::InformerHandler handler;
  handler.added = tell;
  handler.updated = [tell](const client::ObjectPointer&, const client::ObjectPointer& node) { tell(node); };
  run.view->node_informer().add_handler(std::move(handler));
  recorder_.add_listener(*this);
}

void ConductWatch::recorded(const history::Event& event) {
  if (event.kind == history::CallsBegan::kind) controllers_[event.subject].began = history::typed<history::CallsBegan>(event);
  if (event.kind == history::ControllerCall::kind) {
    controllers_[event.subject].calls.push_back(&calls_.emplace_back(history::typed<history::ControllerCall>(event)));
  }
}

Duration ConductWatch::leaders_in_doubt_until() {
  Duration until{};
  for (auto& [name, controller] : controllers_) {
    std::ranges::stable_sort(controller.calls, {}, &history::ControllerCall::sent);
    for (const check::WritesWithoutLease& row : check::election_of(controller).unleased) until = std::max(until, row.in_doubt_until());
  }
  return until;
}

Task<void> ConductWatch::await_rest() {
  using namespace std::chrono_literals;
  const Duration recovered = run_.now();
  Duration due = recovered;
  for (const auto& [name, controller] : controllers_) {
    due = std::max<Duration>(due, recovered + controller.asked.rests_within() + controller.asked.rests_for() + 5min);
  }
  const auto is_undecided = [this, recovered](const auto& entry) {
    return !run_.plan.scenario.trial && !entry.second.calls.empty() &&
           check::rest_of(entry.second, {recovered, run_.now()}) == check::Rest::undecided;
  };
  while (run_.now() < due && (std::ranges::any_of(controllers_, is_undecided) || leaders_in_doubt_until() > run_.now())) {
    co_await run_.runtime.sleep_for(500ms);
  }
  const Duration now = run_.now();
  recorder_.event(now, "run", history::ControllersIdle{.watched = std::chrono::ceil<std::chrono::milliseconds>(now - recovered)});
}

Task<void> ConductWatch::look_at_machine_actions() {
  history::MachineActions seen;
  const Controllers& controllers = run_.plan.scenario.controllers;
  seen.shared = std::ranges::any_of(controllers.settings, [&controllers](const auto& entry) {
    return entry.first != cluster::own_controller_word && controllers.runs(entry.first);
  });
  if (run_.provider.server.port != 0) {
    const Json told = co_await ask_provider_for_requests(run_.runtime, run_.provider, "?actions");
    if (!told.is_array()) co_return;
    const std::int64_t now_ms = run_.now() / std::chrono::milliseconds(1);
    for (const Json& action : told) {
      seen.actions.push_back(
          {runtime::text_at(action, {"machine"}), runtime::text_at(action, {"what"}), now_ms - runtime::integer_at(action, {"ago_ms"})});
    }
  }
  recorder_.event(run_.now(), "run", std::move(seen));
}

}  // namespace skidpad::scenario
