// When each waiver of the catalog controller excuses a violation.
#include "harness/suites/catalog/judges.hpp"
#include "harness/suites/catalog/rollout/events.hpp"
#include "harness/suites/core/judges.hpp"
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
  run.add(spot.at, "cluster",
          TemplateStatus{.state = "Upgrading", .version = active.version, .target = version_for(new_release), .previous = active.version});
}
const Offence outside_window{&template_upgrades_allowed, "outside_window", write_outside_window};

void write_failed_reconciles(Timeline& run, const Spot& spot) {
  run.sample(spot.span(10s).begin, "controller_reconcile_total", 0, {{"result", "error"}});
  run.sample(spot.span(10s).end, "controller_reconcile_total", 4, {{"result", "error"}});
}
const Offence failed_reconciles{&core::guarantee::looks_succeed, "failing", write_failed_reconciles};

void replace_only_api_server(Timeline& run) {
  run.add(0s, "kube-apiserver", ServiceInstances{.instances = {{"1", {.revision = "old"}}}});
  run.add(onset + 10s, "kube-apiserver", ServiceInstances{.instances = {{"2", {.revision = "new"}}}, .since = onset});
}

const Cases cases{
    {.waiver = "only_api_restarts", .impairment = replace_only_api_server, .offence = failed_reconciles, .from = -20s, .until = 15s},
    {.waiver = "catalog_waits",
     .impairment = fault_for(1min, "stop_process", {"control-plane-1"}, "catalog"),
     .offence = late_offer,
     .until = 1min + 15s},
    {.waiver = "window_misread",
     .impairment = fault_for(1min, "process_clock_jump", {"control-plane-1"}, "catalog"),
     .offence = outside_window,
     .until = 1min + 10s},
};

}  // namespace
}  // namespace skidpad::suites::waiver_cases::of_catalog
