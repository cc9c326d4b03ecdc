#include "harness/scenario/selectors/preflight.hpp"

#include "harness/cluster/installed_objects.hpp"
#include "harness/scenario/running/prepare_fault.hpp"
#include "harness/scenario/selectors/pod_scope.hpp"

namespace skidpad::scenario {
namespace {

Task<void> learn_own_namespaces(RunContext& run, Aimer& aimer) {
  if (run.driver.existing() == nullptr || run.installed.empty()) co_return;
  const auto all = co_await aimer.list(client::types::namespaces, std::set<std::string>(), "");
  if (!all) run.abort("listing the namespaces: " + all.error().message);
  for (const client::ObjectPointer& one : all.value()) {
    if (cluster::is_installed_by(*one, run.driver.existing()->run_namespace)) aimer.add_own_namespace(client::name_of(*one));
  }
}

Task<void> try_selectors(RunContext& run, Aimer& aimer, std::size_t index, const Situation& situation, fault::Scene scene) {
  const Fault& fault = run.plan.scenario.faults[index];
  const auto check = [&](const runtime::Result<Aim>& aim, const char* key) {
    if (!aim && aim.error().code == runtime::ErrorCode::invalid) {
      run.refuse("faults[" + std::to_string(index) + "]." + key, aim.error().message);
    }
  };
  runtime::Random random = run.random.split(name_for_draws(fault, fault.id(index)));
  const Aim nothing;
  runtime::Result<Aim> target = nothing;
  if (fault.target.choice == Target::Choice::selected) target = co_await aimer.aim(fault, situation, random);
  check(target, "target");
  if (fault.from && fault.from->choice == Target::Choice::selected) {
    check(co_await aimer.other_end(fault, nothing, situation, random), "from");
  }
  if (!fault.aims_at_pods() || !target || target.value().pods.empty()) co_return;
  const auto scoped = co_await scope_fault(run, aimer, index, scene, target.value(), nothing);
  if (scoped) co_return;
  check(scoped.error(), "target");
  if (scoped.error().code != runtime::ErrorCode::unsupported) co_return;
  throw RunAborted{"not_applicable", "fault " + std::string(fault.kind->word) + " cannot hit its pods on driver " + run.driver.name() +
                                         " here: " + scoped.error().message};
}

}  // namespace

bool may_appear_later(const Scenario& scenario, std::size_t index) {
  using enum history::Effect;
  const auto waits = [](const Fault& fault) { return fault.when && fault.when != recovered; };
  const auto adds_objects = [&waits](const Fault& fault) {
    return waits(fault) || fault.kind->is_step || fault.effects().has_any({workload_changed, worker_added, object_asked, etcd_changed});
  };
  return waits(scenario.faults[index]) || std::ranges::any_of(std::span(scenario.faults).first(index), adds_objects);
}

Task<void> check_before_faults(RunContext& run, ObjectAccess& access, Situation situation, fault::Scene scene) {
  co_await learn_own_namespaces(run, access.aimer);
  const Scenario& scenario = run.plan.scenario;
  bool follows_step = false;
  for (std::size_t index = 0; index < scenario.faults.size(); ++index) {
    const Fault& fault = scenario.faults[index];
    if (fault.awaited) {
      const auto followed = co_await access.awaited.follow(*fault.awaited);
      if (!followed && !follows_step && is_bad_kind(followed.error())) {
        run.refuse("faults[" + std::to_string(index) + "].when.kind", followed.error().message);
      }
    }
    if (fault.kind->is_step && !fault.is_helm_step()) {
      co_await access.steps.check(index, may_appear_later(scenario, index));
    } else if (!fault.kind->is_step && !fault.is_optional.value_or(false) && !may_appear_later(scenario, index)) {
      co_await try_selectors(run, access.aimer, index, situation, scene);
    }
    follows_step = follows_step || fault.kind->is_step;
  }
}

}  // namespace skidpad::scenario
