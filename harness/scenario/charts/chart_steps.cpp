#include "harness/scenario/charts/chart_steps.hpp"

#include "harness/scenario/install/install_language.hpp"

namespace skidpad::fault::types {
namespace {

FaultType helm_step(std::string_view word, std::string_view about, std::string_view details) {
  const Key release{"release", Need::optional, "the `release` of an entry of `install`; required if several have a chart",
                    scenario::object_rules::name()};
  return {.word = word,
          .about = about,
          .details = details,
          .witness = "the Secrets in which Helm keeps the release",
          .is_step = true,
          .keys = {release},
          .needs = driver::Capability::own_programs};
}

FaultType with_background(FaultType type) {
  const std::string_view about =
      "true: the next fault begins as soon as Helm has caused a pod to be created or deleted. If Helm then fails, it is run once more";
  type.keys.push_back(Key{"background", Need::optional, about, language::FlagRule{}});
  return type;
}

}  // namespace

FaultType helm_upgrade() {
  return with_background(
      helm_step("helm_upgrade", "a step: `helm upgrade` of an installed chart",
                "Helm gets the values of the entry again. Afterwards the steady state requires the objects of the new version. "
                "Like any step, it excuses no outage."));
}

FaultType helm_rollback() {
  return with_background(helm_step("helm_rollback", "a step: `helm rollback` to the revision before the last upgrade or rollback", ""));
}

FaultType helm_test() { return helm_step("helm_test", "a step: `helm test`", "A test whose container is a stand-in succeeds at once."); }

FaultType helm_uninstall() {
  return helm_step("helm_uninstall", "a step: `helm uninstall`", "The release's objects leave the steady state.");
}

}  // namespace skidpad::fault::types

namespace skidpad::scenario {
namespace {

std::optional<Problem> find_problem_in_steps(const Scenario& scenario) {
  std::set<std::size_t> upgraded, uninstalled;
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    const Fault& step = scenario.faults[i];
    if (!step.is_helm_step()) continue;
    const std::string kind = step_field(i) + ".kind";
    const auto entry = entry_of_step(scenario, step);
    if (!entry) {
      return Problem{step_field(i) + ".release", "does not name one chart; expected the `release` of a `helm` entry of `install`"};
    }
    const HelmChart& chart = *scenario.install[*entry].helm;
    if (chart.is_remote()) return Problem{kind, "needs a chart on this machine; expected a path as `chart`, such as one from `helm pull`"};
    if (chart.is_rendered.value_or(false)) return Problem{kind, "needs a release; expected a chart without `render`"};
    if (uninstalled.contains(*entry)) return Problem{kind, "follows helm_uninstall; expected that to be the release's last step"};
    if (step.is(fault::types::helm_rollback) && !upgraded.contains(*entry)) {
      return Problem{kind, "has nothing to take back; expected a helm_upgrade before it"};
    }
    if (step.step.set && !step.step.set->text.starts_with('{')) {
      return Problem{step_field(i) + ".set", "is not a map; expected one such as {image.tag: v2}"};
    }
    if (step.is(fault::types::helm_upgrade)) upgraded.insert(*entry);
    if (step.is(fault::types::helm_uninstall)) uninstalled.insert(*entry);
  }
  return std::nullopt;
}

}  // namespace

std::string step_field(std::size_t index) { return "faults[" + std::to_string(index) + "]"; }

std::optional<std::size_t> entry_of_step(const Scenario& scenario, const Fault& step) {
  std::vector<std::size_t> fitting;
  for (std::size_t i = 0; i < scenario.install.size(); ++i) {
    const std::optional<HelmChart>& chart = scenario.install[i].helm;
    if (chart && (!step.settings.has("release") || chart->release == step.settings.text("release"))) fitting.push_back(i);
  }
  return fitting.size() == 1 ? std::optional(fitting.front()) : std::nullopt;
}

bool has_helm_steps(const Scenario& scenario, std::size_t entry) {
  return std::ranges::any_of(scenario.faults,
                             [&](const Fault& fault) { return fault.is_helm_step() && entry_of_step(scenario, fault) == entry; });
}

std::string why_chart_is_rendered(const Scenario& scenario, std::size_t entry) {
  const InstallEntry& it = scenario.install[entry];
  if (has_helm_steps(scenario, entry)) return "";
  if (it.helm->is_remote()) return "the chart is not on this machine";
  if (it.helm->is_rendered) return *it.helm->is_rendered ? "`render` is set" : "";
  if (scenario.trial || !scenario.controllers.own.empty()) return "the scenario tests your controller";
  return it.skip.empty() ? "" : "`skip` is set";
}

std::optional<Problem> find_chart_problem(const Scenario& scenario) {
  if (auto problem = find_problem_in_steps(scenario)) return problem;
  for (std::size_t i = 0; i < scenario.install.size(); ++i) {
    if (!scenario.install[i].helm || !scenario.install[i].helm->published) continue;
    const auto upgrades_it = [&](const Fault& fault) {
      return fault.is(fault::types::helm_upgrade) && entry_of_step(scenario, fault) == i;
    };
    if (std::ranges::any_of(scenario.faults, upgrades_it)) continue;
    return Problem{install_field(i) + ".helm.published",
                   "installs an earlier version, so `chart` would never run; expected a step helm_upgrade"};
  }
  return std::nullopt;
}

}  // namespace skidpad::scenario
