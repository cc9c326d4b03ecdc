#include "harness/suites/charts/suite.hpp"

#include "harness/check/impairments.hpp"
#include "harness/scenario/charts/chart_steps.hpp"
#include "harness/scenario/charts/chart_watcher.hpp"
#include "harness/suites/charts/judges.hpp"

namespace skidpad::suites::charts {
namespace {

std::vector<EventFormat> event_formats() {
  return {
      event_format<history::HelmRan>("entry of `install`, or step",
                                     "A command of Helm's is over. `why` is its error, and `named` the objects in that. "
                                     "`reason` may be `immutable_field` or `repeated_hook`. With `repeated`, another attempt follows."),
      event_format<history::PasswordsCompared>("step", "The `fate` of each generated value in an upgrade: `kept`, `changed` or `deleted`."),
      event_format<history::ClaimsCompared>("step", "The `fate` of each claim in an upgrade or rollback: `kept`, `deleted` or `unused`."),
      event_format<history::ReleaseLeft>("step", "What remains after `helm uninstall`. Those in `kept` remain on purpose."),
      event_format<history::ReferencesSeen>("step, or `after`",
                                            "Each object that `needs` another one, which does not exist or lacks that `part`."),
      event_format<history::BudgetsSeen>("`before`",
                                         "Each installed budget, with the `pods` that a drain would evict and the disruptions `allowed`."),
      event_format<history::ReplicasSeen>("`before`", "The node of each Ready pod of each workload."),
  };
}

const ImpairmentKind fault_in_force{"fault_in_force", "Any fault that is no step is in force.", [](const JudgedRun& run) {
  return during(run, [](const FaultInterval& fault) { return !fault.is_step(); });
}};

Impairments find_earlier_version(const JudgedRun& run) {
  using history::HelmRan;
  const auto commands = run.all<HelmRan>();
  const auto name_of = [](const HelmRan* ran) { return ran->chart.substr(0, ran->chart.rfind(' ')); };
  Impairments found;
  for (const HelmRan* const first : commands) {
    const auto replaces_it = [&](const HelmRan* ran) {
      return ran->verb == "upgrade" && name_of(ran) == name_of(first) && ran->chart != first->chart;
    };
    if (first->verb != "install" || std::ranges::none_of(commands, replaces_it)) continue;
    for (const HelmRan* const ran : commands) {
      if (ran->chart != first->chart || !ran->why.empty()) continue;
      const auto next = std::ranges::find_if(commands, [&](const HelmRan* other) { return other->time > ran->time && replaces_it(other); });
      found.push_back({.time = {ran->time, next == commands.end() ? run.end : (*next)->time - (*next)->took}, .cause = first->chart});
    }
  }
  return found;
}

const ImpairmentKind earlier_version{"earlier_version", "A release has the version of its chart that a step upgrades from.",
                                     find_earlier_version};

std::unique_ptr<scenario::Watcher> make_watcher(scenario::RunContext& run) { return std::make_unique<scenario::ChartWatcher>(run); }

}  // namespace

const Suite& suite() {
  using namespace guarantee;
  using namespace fault::types;
  static const Suite described{
      .name = "charts",
      .guarantees = {&helm_succeeds, &immutable_fields_kept, &hooks_repeatable, &passwords_kept, &claims_kept, &uninstall_complete,
                     &drains_allowed, &replicas_spread, &references_resolved},
      .waivers = {{.name = "helm_interrupted",
                   .because = "A fault can end a hook's pod or one of Helm's calls. The second attempt must succeed.",
                   .covers = {{&helm_succeeds, "first_attempt"}},
                   .impairment = &fault_in_force},
                  {.name = "already_published",
                   .because = "What the earlier version of a chart has always lacked must not stop the version that fixes it.",
                   .covers = {{&references_resolved, "from_the_start"}},
                   .impairment = &earlier_version}},
      .event_formats = event_formats,
      .watcher = make_watcher,
      .faults = {helm_upgrade, helm_rollback, helm_test, helm_uninstall},
  };
  return described;
}

}  // namespace skidpad::suites::charts
