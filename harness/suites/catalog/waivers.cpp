// What excuses the catalog controller.
#include "harness/check/impairments.hpp"
#include "harness/suites/catalog/judges.hpp"
#include "harness/suites/catalog/rollout/events.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::catalog {
namespace {

const ImpairmentKind catalog_hindered{
    "catalog_hindered",
    "The control plane is impaired, or a fault stops the catalog controller or fails its calls, until an instance leads again.",
    [](const JudgedRun& run) { return hindrances_of(run, "catalog"); }};

const ImpairmentKind catalog_clock_wrong{
    "catalog_clock_wrong", "A fault moves the clock of the catalog controller, or of a control plane node.", [](const JudgedRun& run) {
  return during(run, [&run](const FaultInterval& fault) {
    return fault.effects.has(Effect::clock_wrong) &&
           (fault.process == "catalog" || (fault.process.empty() && run.hits_control_plane(fault)));
  });
}};

Impairments find_sole_replacements(const JudgedRun& run) {
  Impairments found;
  std::map<std::string, std::string> revisions;
  for (const ServiceInstances* const seen : run.all<ServiceInstances>()) {
    if ((seen->subject != "kube-apiserver" && seen->subject != "etcd") || seen->instances.size() != 1) continue;
    const std::string& revision = seen->instances.begin()->second.revision;
    const std::string before = std::exchange(revisions[seen->subject], revision);
    if (!before.empty() && before != revision) {
      found.push_back({{seen->since, seen->time}, {}, "the replacement of the only " + seen->subject});
    }
  }
  return found;
}

const ImpairmentKind sole_instance_replaced{
    "sole_instance_replaced", "An upgrade to a template replaces the only API server or etcd member, as its mirror pod shows afterwards.",
    find_sole_replacements};

}  // namespace

std::vector<Waiver> waivers() {
  using namespace guarantee;
  return {
      {.name = "catalog_waits",
       .because = "The catalog controller cannot read or write while a fault affects it or the API.",
       .covers = {{&template_offers_exact, "late"},
                  {&template_upgrades_prompt, "late"},
                  {&template_status_truthful, "outdated"},
                  {&template_upgrades_allowed, "ordered_late"}},
       .impairment = &catalog_hindered,
       .after = {.leases = 1}},
      {.name = "window_misread",
       .because = "The catalog controller knows the time of day only by its own clock.",
       .covers = {{&template_upgrades_allowed, "outside_window"}},
       .impairment = &catalog_clock_wrong,
       .after = {.polls = 1}},
      {.name = "only_api_restarts",
       .because = "Reconciles fail while the only API server or etcd member restarts.",
       .covers = {{&core::guarantee::looks_succeed, "failing"}},
       .impairment = &sole_instance_replaced,
       .before = {.fixed = std::chrono::seconds(20)},
       .after = {.fixed = std::chrono::seconds(5)}},
  };
}

}  // namespace skidpad::suites::catalog
