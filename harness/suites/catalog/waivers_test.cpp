// When each waiver of the catalog controller excuses a violation.
#include "harness/suites/catalog/judges.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::waiver_cases::of_catalog {
namespace {

using namespace catalog;
using namespace catalog::guarantee;

const std::string old_release = "v1.32.0", new_release = "v1.33.0";
const TemplateStatus active{.state = "Active", .version = version_for(old_release)};

void write_catalog(Timeline& run) {
  run.add(0s, "catalog", CatalogServed{.poll = 10s});
  run.add(0s, version_for(old_release), TemplatePublished{});
  run.add(0s, "cluster", ReleaseOrder{.desired = old_release, .running = old_release});
  run.add(0s, "cluster", active);
}

void write_late_offer(Timeline& run, const Spot& spot) {
  write_catalog(run);
  TemplateStatus offering = active;
  offering.offers = {version_for(new_release)};
  run.add(spot.over(35s).begin, version_for(new_release), TemplatePublished{});
  run.add(spot.over(35s).end, "cluster", offering);
}
const Offence late_offer{&template_offers_exact, "late", write_late_offer};

/// The window opens at noon, and the run begins at midnight.
void write_outside_window(Timeline& run, const Spot& spot) {
  write_catalog(run);
  run.add(1s, "request", TemplateRequest{.automatic = true, .window_start = 12h, .window_length = 1h});
  run.add(1s, version_for(new_release), TemplatePublished{});
  run.add(spot.at, "cluster", TemplateStatus{.state = "Upgrading", .version = active.version, .target = version_for(new_release), .previous = active.version});
}
const Offence outside_window{&template_upgrades_allowed, "outside_window", write_outside_window};

const Cases cases{
    {.waiver = "catalog_waits", .impairment = fault_for(1min, "stop_process", {"control-plane-1"}, "catalog"), .offence = late_offer, .until = 1min + 15s},
    {.waiver = "window_misread", .impairment = fault_for(1min, "process_clock_jump", {"control-plane-1"}, "catalog"), .offence = outside_window, .until = 1min + 10s},
};

}  // namespace
}  // namespace skidpad::suites::waiver_cases::of_catalog
