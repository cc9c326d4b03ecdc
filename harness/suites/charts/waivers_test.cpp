// When a waiver of charts excuses a violation.
#include <gtest/gtest.h>

#include "harness/suites/charts/judges.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::waiver_cases::of_charts {
namespace {

void write_second_attempt(Timeline& run, const Spot& spot) {
  const Interval first = spot.span(1s);
  run.add(first.end, "step",
          history::HelmRan{.verb = "upgrade", .took = first.length(), .exited = true, .repeated = true, .why = "a hook failed"});
  run.add(first.end + 1min, "step", history::HelmRan{.verb = "upgrade", .exited = true});
}

void write_upgrade(Timeline& run) {
  run.add(onset, "install[0]", history::HelmRan{.verb = "install", .chart = "shop 1.3.0", .exited = true});
  run.add(onset + 70s, "step", history::HelmRan{.verb = "upgrade", .chart = "shop 1.4.0", .took = 10s, .exited = true});
}

void write_missing_backend(Timeline& run, const Spot& spot) {
  run.record.header.expectations.guarantees.emplace_back("references_resolved");
  run.add(spot.at, "step", history::ReferencesSeen{.missing = {{{"Ingress/shop/web"}, "Service/shop/web"}}});
  run.add(run.end - 1s, "after", history::ReferencesSeen{});
}

TEST(AlreadyPublished, ExcusesAfterARollbackOnlyWhatWasMissingAtFirst) {
  for (const std::string needed : {"Service/shop/web", "Secret/shop/web"}) {
    Timeline run;
    write_upgrade(run);
    run.record.header.expectations.guarantees.emplace_back("references_resolved");
    run.add(onset + 1s, "step", history::ReferencesSeen{.missing = {{{"Ingress/shop/web"}, "Service/shop/web"}}});
    run.add(onset + 2min, "back", history::HelmRan{.verb = "rollback", .chart = "shop 1.3.0", .exited = true});
    run.add(onset + 3min, "after", history::ReferencesSeen{.missing = {{{"Ingress/shop/web"}, needed}}});
    const history::RunRecord record = run.finished();
    const check::Guarantee result = check::judge(charts::guarantee::references_resolved, check::JudgedRun(record), check::waivers());
    EXPECT_EQ(result.verdict, needed.starts_with("Service/") ? check::Verdict::pass : check::Verdict::fail) << result.reason;
  }
}

const Cases cases{{.waiver = "already_published",
                   .impairment = write_upgrade,
                   .offence = {&charts::guarantee::references_resolved, "from_the_start", write_missing_backend},
                   .until = 1min},
                  {.waiver = "helm_interrupted",
                   .impairment = fault_for(1min, "power_off", {"worker-1"}),
                   .offence = {&charts::guarantee::helm_succeeds, "first_attempt", write_second_attempt},
                   .until = 1min}};

}  // namespace
}  // namespace skidpad::suites::waiver_cases::of_charts
