#include "harness/suites/scaling/suite.hpp"

#include "harness/check/impairments.hpp"
#include "harness/scenario/running/watcher.hpp"
#include "harness/suites/scaling/judges.hpp"

namespace skidpad::suites::scaling {
namespace {

const ImpairmentKind scaler_hindered{
    "scaler_hindered",
    "The control plane is impaired, or a fault stops the health checker or fails its calls, until an instance leads again.",
    [](const JudgedRun& run) { return hindrances_of(run, "health_checker"); }};

std::vector<EventFormat> event_formats() {
  return {
      event_format<ScaledWorkload>("Kind/namespace/name",
                                   "A workload and its ScalePolicy. `by_others`: the controller did not set these replicas. `locked` and "
                                   "`ready` are the policy's conditions."),
      event_format<ScaledPod>(
          "namespace/name",
          "A pod of such a workload. `healthy`: Ready, and healthy by its HealthChecks. `rank`: its second of creation, or its ordinal."),
      event_format<OpenHosts>("`cluster`", "The nodes that are Ready and not cordoned, while there is a ScalePolicy."),
      event_format<ServiceAnswers>("Service", "Which pods answered a round of requests from the client pod, and which were Ready."),
  };
}

}  // namespace

const Suite& suite() {
  static const Suite described{
      .name = "scaling",
      .guarantees = {&guarantee::scaled_by_policy, &guarantee::load_balanced},
      .waivers = {{.name = "scaling_waits",
                   .because = "The health checker cannot scale a workload while a fault affects it or the API.",
                   .covers = {{&guarantee::scaled_by_policy, "late"}},
                   .impairment = &scaler_hindered,
                   .after = {.leases = 1}}},
      .event_formats = event_formats,
      .watcher = watcher_for,
  };
  return described;
}

}  // namespace skidpad::suites::scaling
