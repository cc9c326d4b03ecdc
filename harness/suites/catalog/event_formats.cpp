// The kinds of events that this suite records, for the reference.
#include "harness/suites/catalog/rollout/events.hpp"
#include "harness/suites/catalog/suite.hpp"

namespace skidpad::suites::catalog {

std::vector<check::EventFormat> event_formats() {
  using check::event_format;
  return {
      event_format<CatalogServed>("Catalog", "The Catalog was created. The time of day is in UTC."),
      event_format<TemplatePublished>("template version",
                                      "`bad_field` makes it invalid. `no_release`: its Kubernetes release is not available."),
      event_format<TemplateRequest>("fault ID", "What the administrator changed. `revision` orders the events of different watches."),
      event_format<TemplateStatus>("ClusterTemplate",
                                   "`wanted` and `action` are from its spec; the rest is its status. `refused` is by version."),
      event_format<ReleaseOrder>("ClusterVersion",
                                 "`by_catalog`: the catalog controller wrote `desired`. `busy`: an upgrade is pending or in progress."),
      event_format<RolloutPlanned>("next template version",
                                   "The upgrade strategy of each service. `scale` is the smaller of both versions. `per_node`: an instance "
                                   "is replaced on its node."),
      event_format<RolloutState>(
          "ClusterTemplate",
          "Its status in a cluster that was made from a template, and how often the administrator has asked to go forward or back."),
      event_format<ServiceInstances>(
          "component or service",
          "By UID. `probe` and `enforced` are of its HealthCheck. The change came between `since_ms` and the event."),
      event_format<RolloutEnd>("template version", "How the cluster differed from it when the status said that it runs."),
  };
}

}  // namespace skidpad::suites::catalog
