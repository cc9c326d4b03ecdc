// The kinds of events that this suite records, for the reference.
#include "harness/suites/catalog/events.hpp"
#include "harness/suites/catalog/suite.hpp"

namespace skidpad::suites::catalog {

std::vector<check::EventFormat> event_formats() {
  using check::event_format;
  return {
      event_format<CatalogServed>("Catalog", "The Catalog was created. The time of day is in UTC."),
      event_format<TemplatePublished>("template version", "`bad_field` makes it invalid. `no_release`: its Kubernetes release is not available."),
      event_format<TemplateRequest>("fault ID", "What the administrator changed. `revision` orders the events of different watches."),
      event_format<TemplateStatus>("ClusterTemplate", "`wanted` and `action` are from its spec; the rest is its status. `refused` is by version."),
      event_format<ReleaseOrder>("ClusterVersion", "`by_catalog`: the catalog controller wrote `desired`. `busy`: an upgrade is pending or in progress."),
  };
}

}  // namespace skidpad::suites::catalog
