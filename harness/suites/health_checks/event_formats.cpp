// The events of health checks, for the reference.
#include "harness/suites/health_checks/events.hpp"
#include "harness/suites/health_checks/suite.hpp"

namespace skidpad::suites::health_checks {

std::vector<check::EventFormat> event_formats() {
  using check::event_format;
  return {
      event_format<CheckerSettings>("`health_checker`", "The settings that the scenario gives the health checker, with their defaults."),
      event_format<CheckSeen>(
          "NAMESPACE/CHECK",
          "The spec of a HealthCheck with its defaults, at each change; no fields once it is deleted. The harness counts `scale` itself."),
      event_format<CheckStatus>("NAMESPACE/CHECK", "Its status without the members, at each change."),
      event_format<MemberSeen>("NAMESPACE/CHECK/MEMBER",
                               "A pod or node that the check selects, at each change; no fields once it is gone. `instance` and `killed` "
                               "are container IDs. `marked`: as recovering. `may_recover`: another controller may be working on it."),
      event_format<MemberStatus>("NAMESPACE/CHECK/MEMBER", "What the check's status says of it, at each change."),
      event_format<ProbeAnswer>("a member, or a node",
                                "The harness' own probe of the member, or of the node's agent, has a new `result`: `ok`, `error`, "
                                "`refused`, `timeout`, or none if it is out of reach. `only`: the workload says that it serves only its "
                                "`own_host`, or only `other_hosts`. The previous result last held `since_ms` ago."),
      event_format<HostSeen>("a node", "What decides whether it may report, at each change."),
      event_format<AuditLineSeen>("NAMESPACE/CHECK",
                                  "An Event about a step of a replacement, `age_ms` after it. Agents write theirs when the API is back."),
      event_format<AnnotationsSeen>("NAMESPACE/POD",
                                    "An annotation of the pod that is invalid, and one that no HealthCheck reflects, at each change."),
      event_format<BadSpecTried>(
          "a field of the spec",
          "The harness tried to create a HealthCheck with this invalid value. `outcome` is `refused`, `accepted` or `unknown`."),
  };
}

}  // namespace skidpad::suites::health_checks
